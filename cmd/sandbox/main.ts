import { resolve } from "node:path";
import {
  addToResult,
  errOut,
  type Form,
  form,
  out,
  ownCommand,
  REPORT_OPTIONS,
} from "../../internal/command-support/program/mod.ts";
import {
  bootNode,
  cut,
  cutAddresses,
  cutPower,
  defaultDir,
  heal,
  isUp,
  MAX_NODES,
  machinesOf,
  nodeEnvironment,
  nodeRoot,
  PROCESSES,
  PROGRAMS_DEPTH,
  type ProcessName,
  pidFile,
  readPidFile,
  requireDiskSpace,
  requireNode,
  requireSandbox,
  type Sandbox,
  SandboxError,
  signalDaemons,
  stopNode,
} from "../../internal/command-support/sandbox/mod.ts";
import { unhidden } from "../../internal/foundations/base/mod.ts";
import { down } from "./down.ts";
import { pageLink } from "./page.ts";
import { supervise } from "./supervise.ts";
import { up } from "./up.ts";

const DIR = {
  dir: {
    type: "string",
    valueHint: "DIR",
    description: "the sandbox's folder (default: MUSTER_SANDBOX, else a folder of yours in /tmp)",
  },
} as const;

const OPTIONS = { ...DIR, ...REPORT_OPTIONS } as const;

function folder(args: { dir?: string | undefined }): string {
  return args.dir === undefined ? defaultDir() : resolve(args.dir);
}

function wholeNumber(
  text: string | undefined,
  name: string,
  least: number,
  most: number,
): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (Number.isInteger(value) && value >= least && value <= most) return value;
  throw new SandboxError(`--${name} is a number from ${least} to ${most}, not '${text}'`);
}

function say(line: string): void {
  out(`${line}\n`);
}

const forms: Record<string, Form> = {
  up: form({
    about: "Makes a cluster and starts it, or starts it again.",
    options: {
      nodes: { type: "string", valueHint: "N", description: "how many nodes (3)" },
      net: {
        type: "string",
        valueHint: "1-254",
        description: "the second number of its addresses",
      },
      port: {
        type: "string",
        valueHint: "PORT",
        description: "the UDP port between the nodes (5405)",
      },
      qdevice: {
        type: "boolean",
        description: "with a quorum device; its machine is the NODE 'arbitrator'",
      },
      "stay-off": { type: "boolean", description: "a fenced node stays off until 'boot'" },
      ...OPTIONS,
    },
    ignoresSurplus: true,
    async run(args) {
      const nodes = wholeNumber(args.nodes, "nodes", 1, MAX_NODES);
      const net = wholeNumber(args.net, "net", 1, 254);
      const port = wholeNumber(args.port, "port", 1024, 65535);
      const kind = { qdevice: args.qdevice, staysOff: args["stay-off"] };
      await up(folder(args), { nodes, net, port, ...kind }, say);
    },
  }),
  exec: form({
    args: "NODE [--] COMMAND...",
    about: "Runs a command on a node, and ends with its exit code. --dir must stand before NODE.",
    options: DIR,
    isRaw: true,
    run: ({ _: words }) => exec(words),
  }),
  status: {
    ...onSandbox("", "Shows the nodes, their processes and cuts.", printStatus),
    result: (z) => {
      const node = z.object({
        name: z.string(),
        address: z.string(),
        processes: z.record(z.string(), z.number()),
        cutFrom: z.array(z.string()),
      });
      return z.object({ nodes: z.array(node) });
    },
  },
  page: onSandbox("", "Prints a new one-time link to the cluster's page.", async (sandbox) =>
    say(await pageLink(sandbox)),
  ),
  heal: onSandbox("", "Restores the network between all nodes.", heal),
  incident: onSandbox("FILE", "Saves what all nodes know (see 'muster incident').", incident),
  down: form({
    about: "Ends everything, and removes all files.",
    options: OPTIONS,
    ignoresSurplus: true,
    run(args) {
      const stray = args._[0];
      if (stray !== undefined) {
        throw new SandboxError(
          `down removes a whole sandbox and takes no '${stray}': name its folder with --dir, or shut one node down with 'stop'`,
        );
      }
      const where = folder(args);
      say(
        down(where) ? `removed the sandbox in ${where}` : `no sandbox in ${where}: nothing to do`,
      );
    },
  }),
  boot: onSandbox("NODE", "Powers a node on.", async (sandbox, name) => {
    const node = requireNode(sandbox, name);
    if (isUp(sandbox, node)) throw new SandboxError(`${name} is running already`);
    requireDiskSpace(sandbox.dir);
    bootNode(sandbox, node);
    say(`${name} is powered on`);
  }),
  stop: onSandbox("NODE", "Shuts a node down in order.", async (sandbox, name) => {
    await stopNode(sandbox, requireNode(sandbox, name));
    say(`${name} has shut down`);
  }),
  pause: onSandbox("NODE", "Freezes the node's daemons.", async (sandbox, name) => {
    signalDaemons(sandbox, requireNode(sandbox, name), "SIGSTOP");
    say(`${name} is paused`);
  }),
  resume: onSandbox("NODE", "Lets them continue.", async (sandbox, name) => {
    signalDaemons(sandbox, requireNode(sandbox, name), "SIGCONT");
    say(`${name} is resumed`);
  }),
  kill: onSandbox(
    "NODE [ring|engine]",
    "Powers a node off without warning, or kills one process.",
    async (sandbox, name, rest) => {
      const node = requireNode(sandbox, name);
      const what = rest[0];
      if (what === undefined) {
        return say(`${name} is powered off (${cutPower(sandbox, node)} processes)`);
      }
      if (!(PROCESSES as readonly string[]).includes(what)) {
        throw new SandboxError(
          `'${what}' is not a process of a node; use one of: ${PROCESSES.join(", ")}`,
        );
      }
      const mark = readPidFile(pidFile(nodeRoot(sandbox, node), what as ProcessName));
      if (mark === null) throw new SandboxError(`${what} does not run on ${name}`);
      process.kill(mark.pid, "SIGKILL");
      say(`killed ${what} (pid ${mark.pid}) on ${name}`);
    },
  ),
  cut: onSandbox(
    "NODE [PEER...]",
    "Cuts the network to all other nodes, or to some.",
    async (sandbox, name, rest) => {
      const peers =
        rest.length > 0 ? rest.map((n) => requireNode(sandbox, n)) : machinesOf(sandbox);
      cut(sandbox, requireNode(sandbox, name), peers);
      say(`${name} is cut off from ${rest.length > 0 ? rest.join(", ") : "all others"}`);
    },
  ),
  "serve-page": form({
    about: "Serves the page.",
    isHidden: true,
    run: async () =>
      (await import("./page-server.ts")).servePage(requireSandbox(defaultDir(), PROGRAMS_DEPTH)),
  }),
  supervise: form({
    args: "NODE",
    about: "Keeps the daemons of a node running.",
    isHidden: true,
    run({ _: [name] }) {
      const sandbox = requireSandbox(defaultDir(), PROGRAMS_DEPTH);
      return supervise(sandbox, requireNode(sandbox, name!));
    },
  }),
};

export const main = ownCommand({
  about: "A sandbox is a whole cluster on this machine. It needs no root.",
  forms,
  examples: {
    "muster sandbox up": "start three nodes",
    "muster sandbox exec node1 -- pcs status": "look at them",
  },
  exitCodes: {
    0: "done",
    1: "an error, or a wrong command line",
    127: "the command of exec was not found",
  },
  usageCode: 1,
  refusal,
});

async function incident(sandbox: Sandbox, path: string): Promise<void> {
  const { saveIncident } = await import("../../internal/operations/incident/mod.ts");
  const { partsOf } = await import("../../internal/operations/incident/mod.ts");
  for (const line of await saveIncident(path, partsOf(sandbox))) say(line);
}

/** A verb that needs a sandbox. `action` gets the first argument, and the others. */
function onSandbox(
  args: string,
  about: string,
  action: (sandbox: Sandbox, first: string, rest: string[]) => Promise<void> | void,
): Form {
  return form({
    args,
    about,
    options: OPTIONS,
    ignoresSurplus: true,
    run: (given) => action(requireSandbox(folder(given)), given._[0] ?? "", given._.slice(1)),
  });
}

function printStatus(sandbox: Sandbox): void {
  const nodes = machinesOf(sandbox).map((node) => {
    const pids = PROCESSES.flatMap((name) => {
      const mark = readPidFile(pidFile(nodeRoot(sandbox, node), name));
      return mark === null ? [] : [[name, mark.pid] as const];
    });
    const cutFrom = cutAddresses(sandbox, node);
    const cutText = cutFrom.length > 0 ? `  cut off from ${cutFrom.join(", ")}` : "";
    const state =
      pids.length > 0 ? `up    ${pids.map((each) => each.join(" ")).join(", ")}` : "off";
    say(`${node.name.padEnd(8)} ${node.address.padEnd(14)} ${state}${cutText}`);
    return { name: node.name, address: node.address, processes: Object.fromEntries(pids), cutFrom };
  });
  addToResult({ nodes });
}

/** `exec` passes everything after the node's name on, so it stands outside the option parser. */
async function exec(argv: string[]): Promise<number> {
  const words = argv.slice();
  let where = defaultDir();
  if (words[0] === "--dir") where = resolve(words.splice(0, 2)[1] ?? "");
  else if (words[0]?.startsWith("--dir=")) where = resolve(words.shift()!.slice("--dir=".length));
  const name = words.shift();
  if (words[0] === "--") words.shift();
  if (name === undefined || words.length === 0) {
    throw new SandboxError("exec needs a node and a command: exec node1 -- pcs status");
  }
  const sandbox = requireSandbox(where);
  const node = requireNode(sandbox, name);
  const env = { ...unhidden(process.env), ...nodeEnvironment(sandbox, node) };
  const found = Bun.which(words[0]!, { PATH: env["PATH"]! });
  if (found === null) {
    errOut(`muster sandbox: command '${words[0]}' is not found\n`);
    return 127;
  }
  const child = Bun.spawn([found, ...words.slice(1)], {
    argv0: words[0]!,
    env,
    stdin: "inherit",
    stdout: "inherit",
    stderr: "inherit",
  });
  // 128 and the number of a signal, as a shell has it.
  return child.exited;
}

const DISK_FAULTS: Record<string, string> = {
  EROFS: "the disk is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "your quota is used up",
  EACCES: "permission is denied",
  ENOTDIR: "a part of the path is not a folder",
  EEXIST: "a file of that name already exists",
};

/** What the user can act on; null for a fault of ours. */
function refusal({ name, message, code = "", path }: NodeJS.ErrnoException): string | null {
  if (["SandboxError", "IncidentError"].includes(name)) return message;
  const fault = DISK_FAULTS[code];
  if (fault === undefined) return null;
  return `cannot write ${path ?? "the sandbox"}: ${fault}; name another folder with --dir`;
}
