/** Reads the command line of `muster init`, and asks at a terminal for what it lacks. */

import { isIP } from "node:net";
import { parseArgs } from "node:util";
import { UsageError } from "../../internal/command-support/program/mod.ts";
import { machineOf } from "../../internal/command-support/setup/mod.ts";
import type { Fencing, Wishes } from "../../internal/init/mod.ts";
import { devicesProblem } from "../../internal/sbd/mod.ts";

export const USAGE = `Usage: muster init NODE[=ADDRESS[,ADDRESS]]... [OPTIONS]

Makes a cluster, with fencing, of machines that have muster and the same password for hacluster.
Run it as root on one of them. It examines all machines before it changes anything, never
overwrites a cluster, and finishes an interrupted run. See 'muster help install'.

  --name NAME             the cluster's name (by default, after the first node)
  --arbitrator HOST       a third machine that gives a pair its third vote
  --disk PATH             fence through this empty shared disk; up to three times
  --fence 'AGENT NAME=VALUE...'
                          fence through this device; once for each device
  --watchdog PATH         another watchdog than /dev/watchdog
  --prove-watchdogs       let each watchdog RESET its machine once, this one too, and time that
  --no-fencing            for tests only: services can then run twice
  --password-file FILE    hacluster's password; without it, from the terminal or standard input
  --dry-run               examine the machines and print the pcs commands
  --yes                   do not ask at a terminal

Without --disk or --fence, the nodes fence by watchdog, which needs three nodes or an arbitrator.
`;

/** Node's parser, because citty keeps only one value of a repeated option. */
const OPTIONS = {
  name: { type: "string" },
  arbitrator: { type: "string" },
  disk: { type: "string", multiple: true },
  fence: { type: "string", multiple: true },
  watchdog: { type: "string" },
  "prove-watchdogs": { type: "boolean" },
  "no-fencing": { type: "boolean" },
  "password-file": { type: "string" },
  "dry-run": { type: "boolean" },
  yes: { type: "boolean" },
} as const;

type Parsed = ReturnType<typeof parseArgs<{ options: typeof OPTIONS; allowPositionals: true }>>;
type Options = Parsed["values"];

const PAIR_QUESTION = `A pair needs one of these to fence: the name of a third machine as arbitrator, the path of a
shared disk, or a fence agent with its parameters: `;

export function readWishes(
  args: string[],
  ask: (prompt: string) => string | null,
): { wishes: Wishes; options: Options } {
  const { values: options, positionals } = parse(args);
  const names =
    positionals.length > 0 ? positionals : (ask("The names of all nodes: ")?.match(/\S+/g) ?? []);
  if (names.length === 0) throw new UsageError("name the nodes; see --help");
  const nodes = names.map(machineOf);
  if (nodes.length === 2 && !options.arbitrator && fencingOf(options).kind === "watchdog") {
    const answer = ask(PAIR_QUESTION)?.trim() ?? "";
    if (answer.startsWith("/")) options.disk = [answer];
    else if (answer.startsWith("fence_")) options.fence = [answer];
    else options.arbitrator = answer;
  }
  // One arbitrator can serve several clusters only if their names differ.
  const {
    name = `${nodes[0]!.name.split(".")[0]}-cluster`,
    arbitrator = "",
    watchdog = null,
  } = options;
  if (!/^\w[\w-]*$/.test(name)) throw new UsageError("--name takes letters, digits, - and _");
  if (watchdog?.startsWith("/") === false)
    throw new UsageError("--watchdog takes an absolute path");
  const provesWatchdogs = options["prove-watchdogs"] === true;
  if (provesWatchdogs && fencingOf(options).kind !== "watchdog")
    throw new UsageError("--prove-watchdogs is for fencing by watchdog alone");
  const third = isIP(arbitrator)
    ? { name: arbitrator, addresses: [arbitrator] }
    : arbitrator
      ? machineOf(arbitrator)
      : null;
  return {
    options,
    wishes: {
      name,
      nodes,
      arbitrator: third,
      fencing: fencingOf(options),
      watchdog,
      provesWatchdogs,
    },
  };
}

function parse(args: string[]): Parsed {
  try {
    return parseArgs({ args, options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new UsageError(
      `${(error as Error).message.split(/\.\s/)[0]!.replace(/^./, (first) => first.toLowerCase())}; see --help`,
    );
  }
}

function fencingOf({ disk, fence, "no-fencing": none }: Options): Fencing {
  if ([disk, fence, none].filter(Boolean).length > 1)
    throw new UsageError("choose one of --disk, --fence and --no-fencing");
  if (fence) return { kind: "devices", devices: fence.map(deviceOf) };
  if (!disk) return { kind: none ? "none" : "watchdog" };
  const problem = disk.every((path) => path.startsWith("/"))
    ? devicesProblem(disk)
    : "it takes an absolute path";
  if (problem) throw new UsageError(`--disk: ${problem}`);
  return { kind: "disks", disks: disk };
}

/** A value with spaces stands in double quotes. */
function deviceOf(text: string): string[] {
  const [agent = "", ...parameters] = (text.match(/[\w-]+="[^"]*"(?!\S)|\S+/g) ?? []).map((word) =>
    word.replace(/^([\w-]+=)"(.*)"$/, "$1$2"),
  );
  if (!/^fence_[\w-]+$/.test(agent) || !parameters.every((word) => /^\w[\w-]*=/.test(word)))
    throw new UsageError(
      "--fence takes an agent and its parameters in quotes, as in 'fence_virsh ip=192.0.2.9 username=root'",
    );
  return [agent, ...parameters];
}
