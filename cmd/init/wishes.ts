/** Reads the command line of `muster init`, and asks at a terminal for what it lacks. */

import { isIP } from "node:net";
import {
  type Fencing,
  USUAL_PAUSE_S,
  type Wishes,
} from "../../internal/administration/init/mod.ts";
import { type Given, JOB_OPTIONS, UsageError } from "../../internal/command-support/program/mod.ts";
import { devicesProblem } from "../../internal/engine/sbd/mod.ts";
import { machineOf, PASSWORD_OPTION } from "../../internal/operations/setup/mod.ts";

export const OPTIONS = {
  name: {
    type: "string",
    valueHint: "NAME",
    description: "the cluster's name (by default, after the first node)",
  },
  arbitrator: {
    type: "string",
    valueHint: "HOST",
    description: "a third machine that gives a pair its third vote",
  },
  disk: {
    type: "string",
    valueHint: "PATH",
    multiple: true,
    description: "fence through this empty shared disk; up to three times",
  },
  fence: {
    type: "string",
    valueHint: "'AGENT NAME=VALUE...'",
    multiple: true,
    description: "fence through this device; once for each device",
  },
  "with-watchdog": {
    type: "boolean",
    description: "with --fence: fence by watchdog when the device fails; advised for guests",
  },
  pause: {
    type: "string",
    valueHint: "SECONDS",
    description: `bear a machine's pause of this length (by default ${USUAL_PAUSE_S}); failovers take longer`,
  },
  watchdog: {
    type: "string",
    valueHint: "PATH",
    description: "another watchdog than /dev/watchdog",
  },
  "prove-watchdogs": {
    type: "boolean",
    description: "let each watchdog RESET its machine once, this one too, and time that",
  },
  stateless: {
    type: "boolean",
    description: "only for services without data: quicker failovers; two nodes need no fencing",
  },
  "no-fencing": { type: "boolean", description: "for tests only: services can then run twice" },
  ...PASSWORD_OPTION,
  ...JOB_OPTIONS,
} as const;

type Options = Given<typeof OPTIONS>;

const PAIR_QUESTION = `A pair needs one of these to fence: the name of a third machine as arbitrator, the path of a
shared disk, or a fence agent with its parameters. If no service will have data, type 'stateless': `;

const WATCHDOG_QUESTION = `A fence device can die with its node, as a host does with its guest, and then nothing fails over.
The watchdog can stand behind the device. With data on a shared disk, read 'muster help clouds' first.
Fence by watchdog when the device fails? [y/N] `;
const LONGEST_PAUSE_S = 120;

export function readWishes(given: Options, ask: (prompt: string) => string | null): Wishes {
  const options = { ...given };
  const names =
    options._.length > 0 ? options._ : (ask("The names of all nodes: ")?.match(/\S+/g) ?? []);
  if (names.length === 0) throw new UsageError("name the nodes; see --help");
  const nodes = names.map(machineOf);
  if (nodes.length === 2 && !options.arbitrator && fencingOf(options).kind === "watchdog") {
    const answer = ask(PAIR_QUESTION)?.trim() ?? "";
    if (answer.startsWith("/")) options.disk = [answer];
    else if (answer.startsWith("fence_")) options.fence = [answer];
    else if (answer === "stateless") options.stateless = true;
    else options.arbitrator = answer;
  }
  const hasThirdVote = nodes.length > 2 || Boolean(options.arbitrator);
  if (options.fence && hasThirdVote && options["with-watchdog"] === undefined)
    options["with-watchdog"] = /^y(es)?$/i.test(ask(WATCHDOG_QUESTION)?.trim() ?? "");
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
    throw new UsageError("--prove-watchdogs is for fencing by watchdog");
  const third = isIP(arbitrator)
    ? { name: arbitrator, addresses: [arbitrator] }
    : arbitrator
      ? machineOf(arbitrator)
      : null;
  const fencing = fencingOf(options);
  const wishes = {
    name,
    nodes,
    arbitrator: third,
    fencing,
    watchdog,
    provesWatchdogs,
    ...pauseOf(options),
  };
  return fencing.kind === "stateless" && hasThirdVote
    ? { ...wishes, fencing: { kind: "watchdog" }, isStateless: true }
    : wishes;
}

function pauseOf({ pause, stateless }: Options): Pick<Wishes, "pauseS"> {
  if (pause === undefined) return {};
  const pauseS = Math.ceil(Number(pause));
  if (!(pauseS >= USUAL_PAUSE_S && pauseS <= LONGEST_PAUSE_S))
    throw new UsageError(`--pause takes ${USUAL_PAUSE_S} to ${LONGEST_PAUSE_S} seconds`);
  if (stateless)
    throw new UsageError(
      "--stateless gives a silent node up quickly, so it does not go with --pause",
    );
  return { pauseS };
}

function fencingOf(options: Options): Fencing {
  const { disk, fence, stateless, "no-fencing": none, "with-watchdog": isBacked } = options;
  if (isBacked && !fence)
    throw new UsageError("--with-watchdog needs a device, which --fence names");
  if ([disk, fence, stateless, none].filter(Boolean).length > 1)
    throw new UsageError("choose one of --disk, --fence, --stateless and --no-fencing");
  if (stateless) return { kind: "stateless" };
  if (fence) return { kind: isBacked ? "watchdog" : "devices", devices: fence.map(deviceOf) };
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
