import { resolve } from "node:path";
import type { ArgsDef, ParsedArgs } from "citty";
import { unhidden } from "../../internal/base/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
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
import { down } from "./down.ts";
import { pageLink } from "./page.ts";
import { supervise } from "./supervise.ts";
import { up } from "./up.ts";

const USAGE = `muster sandbox: a whole cluster on this machine, without root

Usage: muster sandbox COMMAND

  up [--nodes N] [--net 1-254] [--port PORT] make a cluster of N nodes (3) and start it, or start it again;
                                             PORT is the UDP port between the nodes (5405)
     [--qdevice]                             with a quorum device; its machine is the NODE 'arbitrator'
  exec NODE -- COMMAND...                    run a command on a node: exec node1 -- pcs status
  status                                     the nodes, their processes and cuts
  page                                       print a new one-time link to the cluster's page
  kill NODE [ring|engine]                    power off without warning, or kill one process
  boot NODE                                  power on
  stop NODE                                  orderly shutdown
  pause NODE, resume NODE                    freeze the node's daemons, and let them continue
  cut NODE [PEER...]                         cut the network to all other nodes, or to some
  heal                                       restore the network between all nodes
  incident FILE                              save what all nodes know (see 'muster incident')
  down                                       end everything and remove all files

  --dir DIR     the sandbox's folder (default: MUSTER_SANDBOX, else a folder of yours in /tmp)
`;

const dir = { dir: { type: "string", description: "folder of the sandbox" } } as const;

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

type Command = (words: string[]) => Promise<void>;

function command<const T extends ArgsDef>(definition: {
  args: T;
  run(given: { args: ParsedArgs<T> }): Promise<void> | void;
}): Command {
  return async (words) => definition.run({ args: parseWords(words, definition.args) });
}

const commands: Record<string, Command> = {
  up: command({
    args: {
      ...dir,
      nodes: { type: "string" },
      net: { type: "string" },
      port: { type: "string" },
      qdevice: { type: "boolean" },
    },
    async run({ args }) {
      const nodes = wholeNumber(args.nodes, "nodes", 1, MAX_NODES);
      const net = wholeNumber(args.net, "net", 1, 254);
      const port = wholeNumber(args.port, "port", 1024, 65535);
      await up(folder(args), { nodes, net, port, qdevice: args.qdevice }, say);
    },
  }),
  status: command({
    args: dir,
    run: ({ args }) => printStatus(requireSandbox(folder(args))),
  }),
  page: command({
    args: dir,
    run: async ({ args }) => say(await pageLink(requireSandbox(folder(args)))),
  }),
  heal: command({
    args: dir,
    run: ({ args }) => heal(requireSandbox(folder(args))),
  }),
  incident: command({
    args: { ...dir, file: { type: "positional", required: true } },
    run: ({ args }) => incident(requireSandbox(folder(args)), args.file),
  }),
  down: command({
    args: dir,
    run({ args }) {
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
  boot: onNode(async (sandbox, name) => {
    const node = requireNode(sandbox, name);
    if (isUp(sandbox, node)) throw new SandboxError(`${name} is running already`);
    requireDiskSpace(sandbox.dir);
    bootNode(sandbox, node);
    say(`${name} is powered on`);
  }),
  stop: onNode(async (sandbox, name) => {
    await stopNode(sandbox, requireNode(sandbox, name));
    say(`${name} has shut down`);
  }),
  pause: onNode(async (sandbox, name) => {
    signalDaemons(sandbox, requireNode(sandbox, name), "SIGSTOP");
    say(`${name} is paused`);
  }),
  resume: onNode(async (sandbox, name) => {
    signalDaemons(sandbox, requireNode(sandbox, name), "SIGCONT");
    say(`${name} is resumed`);
  }),
  kill: onNode(async (sandbox, name, rest) => {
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
  }),
  cut: onNode(async (sandbox, name, rest) => {
    const peers = rest.length > 0 ? rest.map((n) => requireNode(sandbox, n)) : machinesOf(sandbox);
    cut(sandbox, requireNode(sandbox, name), peers);
    say(`${name} is cut off from ${rest.length > 0 ? rest.join(", ") : "all others"}`);
  }),
};

async function incident(sandbox: Sandbox, path: string): Promise<void> {
  const { saveIncident } = await import("../../internal/command-support/incident/mod.ts");
  const { partsOf } = await import("../../internal/command-support/incident/mod.ts");
  for (const line of await saveIncident(path, partsOf(sandbox))) say(line);
}

/** A command whose first word names a node. */
function onNode(
  action: (sandbox: Sandbox, node: string, rest: string[]) => Promise<void>,
): Command {
  return command({
    args: { ...dir, node: { type: "positional", required: true } },
    run: ({ args }) =>
      action(requireSandbox(folder(args)), args.node, (args._ as string[]).slice(1)),
  });
}

function printStatus(sandbox: Sandbox): void {
  for (const node of machinesOf(sandbox)) {
    const root = nodeRoot(sandbox, node);
    const running = PROCESSES.flatMap((name) => {
      const mark = readPidFile(pidFile(root, name));
      return mark === null ? [] : [`${name} ${mark.pid}`];
    });
    const cuts = cutAddresses(sandbox, node);
    const cutText = cuts.length > 0 ? `  cut off from ${cuts.join(", ")}` : "";
    const state = running.length > 0 ? `up    ${running.join(", ")}` : "off";
    say(`${node.name.padEnd(8)} ${node.address.padEnd(14)} ${state}${cutText}`);
  }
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

export async function main(argv: string[]): Promise<number> {
  const [verb, ...rest] = argv;
  if (verb === undefined || verb === "--help" || verb === "-h" || verb === "help") {
    out(USAGE);
    return verb === undefined ? 1 : 0;
  }
  try {
    if (verb === "exec") return await exec(rest);
    if (verb === "serve-page") {
      const { servePage } = await import("./page-server.ts");
      return await servePage(requireSandbox(defaultDir(), PROGRAMS_DEPTH));
    }
    if (verb === "supervise") {
      const sandbox = requireSandbox(defaultDir(), PROGRAMS_DEPTH);
      return await supervise(sandbox, requireNode(sandbox, rest[0] ?? ""));
    }
    const chosen = Object.hasOwn(commands, verb) ? commands[verb] : undefined;
    if (chosen === undefined) throw new SandboxError(`'${verb}' is not a command; see --help`);
    if (asksForHelp(rest)) out(USAGE);
    else await chosen(rest);
    return 0;
  } catch (error) {
    const message = refusal(error as NodeJS.ErrnoException);
    if (message === null) throw error;
    errOut(`muster sandbox: ${message}\n`);
    return 1;
  }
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
  if (["SandboxError", "IncidentError", "UsageError"].includes(name)) return message;
  const fault = DISK_FAULTS[code];
  if (fault === undefined) return null;
  return `cannot write ${path ?? "the sandbox"}: ${fault}; name another folder with --dir`;
}
