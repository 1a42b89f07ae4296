/** How SBD's timeouts depend on each other. */
import type { Timeouts } from "./format.ts";

export const DEFAULT_TIMEOUTS: Timeouts = { watchdog: 5, allocate: 2, loop: 1, msgwait: 10 };
/** Seconds that one request to a disk may take, unless `-I` says otherwise. */
export const DEFAULT_IO_TIMEOUT = 3;
/** Seconds between the moment at which a fenced node is down for sure and the end of the wait. */
const MARGIN = 1;
/** Seconds that a read of the mailbox is allowed even where msgwait is tight. */
const SHORTEST_READ = 1;

/** A message is delivered once it is on more than half of the disks. */
export function disksToWrite(disks: number): number {
  return Math.floor(disks / 2) + 1;
}

/** A node that reads this many disks finds every delivered message: 1 of 1, 1 of 2, 2 of 3. */
export function disksToRead(disks: number): number {
  return disks - disksToWrite(disks) + 1;
}

export function loopSeconds({ loop }: Pick<Timeouts, "loop">): number {
  return Math.max(1, loop);
}

/** With a shorter msgwait, a node that cannot read its pill may outlive the sender's wait. */
export function shortestMsgwait(timeouts: Pick<Timeouts, "watchdog" | "loop">): number {
  return timeouts.watchdog + loopSeconds(timeouts) + SHORTEST_READ + MARGIN;
}

/** The timeouts for a new disk: msgwait follows the others unless it is given. */
export function completeTimeouts(given: Partial<Timeouts>): Timeouts {
  const timeouts = { ...DEFAULT_TIMEOUTS, ...given };
  const { watchdog } = timeouts;
  const unhurried = watchdog + loopSeconds(timeouts) + DEFAULT_IO_TIMEOUT + MARGIN;
  const msgwait = given.msgwait ?? Math.max(DEFAULT_TIMEOUTS.msgwait, 2 * watchdog, unhurried);
  return { ...timeouts, msgwait };
}

/** Why a disk must not be made with these timeouts; null if they fit. */
export function timeoutsProblem(timeouts: Timeouts): string | null {
  const { msgwait, ...others } = timeouts;
  if (others.watchdog === 0) return "the watchdog timeout must be at least 1 s";
  if (msgwait >= shortestMsgwait(timeouts)) return null;
  return (
    `msgwait (${msgwait} s) is too short for the watchdog timeout (${others.watchdog} s): a node ` +
    `would count as fenced while it still runs. Use ${completeTimeouts(others).msgwait} s, ` +
    `and at least ${shortestMsgwait(timeouts)} s`
  );
}

/**
 * For how long after it began a read of an empty mailbox lets the watchdog be fed. This time and the
 * watchdog's timeout together end before {@link deliveryWaitMs} does.
 */
export function readValidMs(timeouts: Timeouts, ioTimeout: number): number {
  const waited = Math.max(timeouts.msgwait, shortestMsgwait(timeouts));
  return 1000 * Math.min(loopSeconds(timeouts) + ioTimeout, waited - timeouts.watchdog - MARGIN);
}

/**
 * How long the sender of a pill waits before the receiver counts as down: msgwait, unless that is too
 * short. A receiver without disks lives on its quorum, and hears of its loss up to `quorumLagMs` late.
 */
export function deliveryWaitMs(timeouts: Timeouts, quorumLagMs: number): number {
  const byDisks = 1000 * Math.max(timeouts.msgwait, shortestMsgwait(timeouts));
  return Math.max(byDisks, quorumLagMs + 1000 * (timeouts.watchdog + MARGIN));
}

/** Why a watchdog device that took a timeout of `seconds` cannot serve these disks; null if it can. */
export function deviceProblem(timeouts: Timeouts, seconds: number): string | null {
  const neededMs = 1000 * shortestMsgwait({ ...timeouts, watchdog: seconds });
  if (neededMs <= deliveryWaitMs(timeouts, 0)) return null;
  return (
    `The watchdog uses ${seconds} s instead of the requested ${timeouts.watchdog} s, so a node that hangs ` +
    `would count as fenced before its reset (msgwait is ${timeouts.msgwait} s). Use another ` +
    `watchdog, or stop the cluster and run 'pcs stonith sbd device setup' with watchdog-timeout=${seconds}`
  );
}

export function sameTimeouts(a: Timeouts, b: Timeouts): boolean {
  return (
    a.watchdog === b.watchdog &&
    a.allocate === b.allocate &&
    a.loop === b.loop &&
    a.msgwait === b.msgwait
  );
}

/** What decides how late a node learns that it has lost quorum. */
export interface QuorumTiming {
  /** The votes of all nodes and of the quorum device. */
  votes: number;
  consensusMs: number;
  /** The quorum device's sync_timeout; 0 without one. */
  deviceSyncMs: number;
}

/**
 * The longest time from a node's loss until its watchdog has reset it. A node that loses only some of its peers
 * is out of their ring one `consensus` before it knows, and feeds its watchdog meanwhile, as it does while it
 * waits for a quorum device.
 */
export function resetWithinMs(
  watchdogMs: number,
  { consensusMs, deviceSyncMs }: Omit<QuorumTiming, "votes">,
): number {
  return consensusMs + deviceSyncMs + watchdogMs + 1000 * MARGIN;
}

/**
 * For how long after its token last came round a node may run services. That covers the forming of a new ring
 * and the arbitrator's decision. Together with the watchdog's timeout, it covers a second loss meanwhile, or a
 * one-way loss, after which the nodes need up to three rounds of `consensus` to agree on who is out.
 */
export function leaseMs(
  watchdogMs: number,
  { tokenMs, consensusMs, deviceSyncMs }: Omit<QuorumTiming, "votes"> & { tokenMs: number },
): number {
  const formingMs = tokenMs + consensusMs;
  const spareMs = 2000 * MARGIN;
  const slowestMs = 2 * formingMs + consensusMs + deviceSyncMs;
  return Math.max(spareMs, formingMs + deviceSyncMs, slowestMs + spareMs - watchdogMs);
}

/**
 * Whether a node may outlive its disks on its quorum, and how much longer every sender of a pill then
 * has to allow for. A quorum device that is slower than the watchdog would delay each fencing too much.
 */
export function quorumTrust(
  watchdogMs: number,
  { votes, consensusMs, deviceSyncMs }: QuorumTiming,
): { replacesDisks: boolean; quorumLagMs: number } {
  if (deviceSyncMs > watchdogMs) return { replacesDisks: false, quorumLagMs: 0 };
  // Only among more than two can a node be out of its peers' ring before it knows.
  return { replacesDisks: true, quorumLagMs: votes > 2 ? consensusMs + deviceSyncMs : 0 };
}

/** The first disk's timeouts in the output of `sbd dump`; null if it has none. */
export function timeoutsInDump(dump: string): Timeouts | null {
  const [watchdog, allocate, loop, msgwait] = [...dump.matchAll(/^Timeout .*: (\d+)$/gm)].map(
    ([, n]) => Number(n),
  );
  return msgwait === undefined
    ? null
    : { watchdog: watchdog!, allocate: allocate!, loop: loop!, msgwait };
}
