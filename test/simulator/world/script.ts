import { WATCHDOG_KINDS, type Watchdogs } from "./watchdogs/init.ts";
import { ZONES } from "./zones.ts";

/** A line of the script that is not understood, with its number. */
export class ScriptError extends Error {}

/** Something done to a cluster at a moment, undone after `forMs` if that is given. */
export interface Step {
  atMs: number;
  /** The command, and its arguments. */
  words: readonly string[];
  forMs: number | null;
}

export interface Script {
  seed: number;
  /** A fenced machine is powered on again after this long; null: never. */
  rebootMs: number | null;
  twoNode: boolean;
  /** The algorithm of a quorum device. */
  qdevice?: string | undefined;
  /** Who wins an even split: `lowest`, `highest` or a node id. */
  tieBreaker?: string | undefined;
  /** The ring as it ships, packet by packet. */
  packets: boolean;
  /** Timeout of each machine's watchdog device; null: they have none. */
  watchdogMs: number | null;
  /** The cluster is that of `muster init`, with such watchdogs. */
  init?: Watchdogs | undefined;
  /** How many SBD disks the machines share; absent: they have no SBD. */
  disks?: number;
  /** Power devices are asked about silent members. */
  powerCheck?: boolean;
  /** A name of {@link ZONES}. */
  zone: string;
  endMs: number;
  steps: Step[];
}

/**
 * `seed N`, `reboot MS`, `two-node`, `qdevice ALGORITHM`, `packets`, `watchdog MS`, `disks N`,
 * `init WATCHDOGS`, `tie-breaker RULE`, `power-check`, `zone NAME`, then
 * `at MS: COMMAND [for MS]` in order, and `at MS: end`.
 */
export function parseScript(text: string, commands: ReadonlySet<string>): Script {
  const script: Script = {
    seed: 1,
    rebootMs: null,
    twoNode: false,
    watchdogMs: null,
    zone: "UTC",
    packets: false,
    endMs: 0,
    steps: [],
  };
  for (const [index, raw] of text.split("\n").entries()) {
    const words = raw
      .replace(/(^|\s)#.*$/, "")
      .trim()
      .split(/\s+/);
    const [first, second] = words;
    if (first === "") continue;
    if (first === "seed") script.seed = Number(second);
    else if (first === "reboot") script.rebootMs = Number(second);
    else if (first === "two-node") script.twoNode = true;
    else if (first === "qdevice") script.qdevice = second;
    else if (first === "tie-breaker") script.tieBreaker = second;
    else if (first === "packets") script.packets = true;
    else if (first === "watchdog") script.watchdogMs = Number(second);
    else if (first === "init") script.init = watchdogsOf(second);
    else if (first === "disks") script.disks = Number(second);
    else if (first === "power-check") script.powerCheck = true;
    else if (first === "zone") script.zone = second ?? "";
    else parseStep(script, words, commands, index + 1);
  }
  if (script.endMs === 0) throw new ScriptError("no end");
  if (!Object.hasOwn(ZONES, script.zone)) {
    throw new ScriptError(`no zone ${script.zone}; there are ${Object.keys(ZONES).join(", ")}`);
  }
  return script;
}

function watchdogsOf(word: string | undefined): Watchdogs {
  const kind = WATCHDOG_KINDS.find((each) => each === word);
  if (kind === undefined) throw new ScriptError(`init takes one of: ${WATCHDOG_KINDS.join(" ")}`);
  return kind;
}

function parseStep(
  script: Script,
  line: string[],
  commands: ReadonlySet<string>,
  number: number,
): void {
  const [at, when = "", ...rest] = line;
  const atMs = Number(when.replace(/:$/, ""));
  const last = script.steps.at(-1)?.atMs ?? 0;
  if (at !== "at" || !(atMs >= last)) {
    throw new ScriptError(`line ${number}: at MS: COMMAND, in order`);
  }
  const timed = rest.at(-2) === "for" && /^\d+$/.test(rest.at(-1)!);
  const words = timed ? rest.slice(0, -2) : rest;
  const [command = ""] = words;
  if (command === "end") script.endMs = atMs;
  else if (!commands.has(command)) throw new ScriptError(`line ${number}: no command ${command}`);
  else script.steps.push({ atMs, words, forMs: timed ? Number(rest.at(-1)) : null });
}

export function printStep({ atMs, words, forMs }: Step): string {
  return `at ${atMs}: ${words.join(" ")}${forMs === null ? "" : ` for ${forMs}`}`;
}

/** The text that {@link parseScript} reads. */
export function printScript(script: Script): string {
  const head = [`seed ${script.seed}`];
  if (script.rebootMs !== null) head.push(`reboot ${script.rebootMs}`);
  if (script.twoNode) head.push("two-node");
  if (script.qdevice !== undefined) head.push(`qdevice ${script.qdevice}`);
  if (script.tieBreaker !== undefined) head.push(`tie-breaker ${script.tieBreaker}`);
  if (script.packets) head.push("packets");
  if (script.watchdogMs !== null) head.push(`watchdog ${script.watchdogMs}`);
  if (script.init !== undefined) head.push(`init ${script.init}`);
  if (script.disks !== undefined) head.push(`disks ${script.disks}`);
  if (script.powerCheck === true) head.push("power-check");
  if (script.zone !== "UTC") head.push(`zone ${script.zone}`);
  return [...head, ...script.steps.map(printStep), `at ${script.endMs}: end`, ""].join("\n");
}
