/** The watcher's settings, from the variables of /etc/default/sbd. */
import { err, ok, parseBoolean, parseDurationMs, type Result } from "../../foundations/base/mod.ts";
import type { FeedingFacts } from "./feeding.ts";
import { LONGEST_NAME, type Pill } from "./format.ts";
import { DEFAULT_IO_TIMEOUT, DEFAULT_TIMEOUTS } from "./timeouts.ts";

export const MOST_DISKS = 3;
export const DEFAULT_WATCHDOG = "/dev/watchdog";
const DEFAULT_START_TIMEOUT = 120;

export type SbdVariables = Readonly<Record<string, string | undefined>>;

/** All times are in seconds. */
export interface WatcherSettings {
  node: string;
  disks: string[];
  /** Null: no device, the watcher alone resets the machine. */
  watchdog: string | null;
  /** Counts only without disks: their header has its own. */
  watchdogTimeout: number;
  /** Option -T: the administrator answers for the timeout that the device has. */
  keepDeviceTimeout: boolean;
  needs: FeedingFacts["needs"];
  /** Refuses to start while a pill is in the mailbox. */
  cleanStart: boolean;
  /** `auto`: msgwait, or twice the watchdog timeout without disks. */
  startDelay: number | "auto";
  startTimeout: number;
  ioTimeout: number;
  /** A check of the mailbox that takes longer is reported; 0: never; null: by the watchdog timeout. */
  slowAfter: number | null;
  timeoutAction: Pill;
  /** Writes cached data to the disks before the machine goes down. */
  flush: boolean;
}

/** The paths of SBD_DEVICE, or of a fence agent's parameter. */
export function splitDevices(text: string | undefined): string[] {
  return (text ?? "")
    .split(";")
    .map((path) => path.trim())
    .filter((path) => path !== "");
}

/** The device that SBD_WATCHDOG_DEV names; null for none. */
export function namedWatchdog(path: string | undefined): string | null {
  return path === undefined || path === "" || path === "/dev/null" ? null : path;
}

export function devicesProblem(paths: readonly string[]): string | null {
  if (paths.length > MOST_DISKS) return "You can specify up to 3 devices via the -d option.";
  const relative = paths.find((path) => !path.startsWith("/"));
  if (relative !== undefined) return `Invalid device: ${relative}`;
  const twice = paths.find((path, at) => paths.indexOf(path) !== at);
  return twice === undefined ? null : `Device ${twice} is named twice.`;
}

export function nodeNameProblem(name: string): string | null {
  if (name !== "" && Buffer.byteLength(name) <= LONGEST_NAME) return null;
  return `A node's name on an SBD disk has 1 to ${LONGEST_NAME} bytes, so '${name}' cannot be used.`;
}

export function readSettings(variables: SbdVariables, node: string): Result<WatcherSettings> {
  const text = (name: string, fallback: string): string => variables[name] || fallback;
  const invalid = (name: string, allowed: string): Result<never> =>
    err(`${name} is '${variables[name]}': use ${allowed}`);
  const timeoutMs = parseDurationMs(text("SBD_WATCHDOG_TIMEOUT", `${DEFAULT_TIMEOUTS.watchdog}`));
  if (timeoutMs === null || timeoutMs < 0) return invalid("SBD_WATCHDOG_TIMEOUT", "seconds");
  const trustsCluster = parseBoolean(text("SBD_PACEMAKER", "yes"));
  if (trustsCluster === null) return invalid("SBD_PACEMAKER", "yes or no");
  const usesWatchdog = parseBoolean(text("SBD_WATCHDOG", "yes"));
  if (usesWatchdog === null) return invalid("SBD_WATCHDOG", "yes or no");
  const mode = text("SBD_STARTMODE", "always");
  if (!["always", "clean", "0", "1"].includes(mode))
    return invalid("SBD_STARTMODE", "always or clean");
  const startDelay = readDelay(text("SBD_DELAY_START", "no"));
  if (startDelay === null) return invalid("SBD_DELAY_START", "yes, no or seconds");
  const action = readAction(text("SBD_TIMEOUT_ACTION", "reboot"));
  if (action === null)
    return invalid("SBD_TIMEOUT_ACTION", "reboot, off or crashdump, and flush or noflush");
  return ok({
    node,
    disks: splitDevices(variables["SBD_DEVICE"]),
    watchdog: usesWatchdog ? namedWatchdog(text("SBD_WATCHDOG_DEV", DEFAULT_WATCHDOG)) : null,
    watchdogTimeout: Math.ceil(timeoutMs / 1000),
    keepDeviceTimeout: false,
    needs: trustsCluster ? "either" : "disks",
    cleanStart: mode === "clean" || mode === "1",
    startDelay,
    startTimeout: DEFAULT_START_TIMEOUT,
    ioTimeout: DEFAULT_IO_TIMEOUT,
    slowAfter: null,
    ...action,
  });
}

function readDelay(text: string): number | "auto" | null {
  const wanted = parseBoolean(text);
  if (wanted !== null) return wanted ? "auto" : 0;
  const ms = parseDurationMs(text);
  return ms === null || ms < 0 ? null : ms / 1000;
}

function readAction(text: string): Pick<WatcherSettings, "timeoutAction" | "flush"> | null {
  let timeoutAction: Pill = "reset";
  let flush = true;
  for (const word of text.split(",").map((each) => each.trim())) {
    if (word === "flush" || word === "noflush") flush = word === "flush";
    else if (word === "off" || word === "crashdump") timeoutAction = word;
    else if (word !== "reboot") return null;
  }
  return { timeoutAction, flush };
}

/** The fence agents that write poison pills. */
export function isSbdAgent(type: string): boolean {
  return type === "fence_sbd" || type === "external/sbd";
}

/** The defaults file of a node on which SBD is disabled: the engine would arm a watchdog that it names. */
export function withoutDevices(file: string): string {
  return file.replace(/^[ \t]*(export\s+)?SBD_(WATCHDOG_DEV|DEVICE)\s*=/gm, "#$&");
}
