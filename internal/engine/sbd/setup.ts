/** Whether the timeouts of SBD, the ring and the cluster fit each other, and which ones would. */
import type { Timeouts } from "./format.ts";
import {
  deliveryWaitMs,
  type QuorumTiming,
  quorumTrust,
  resetWithinMs,
  timeoutsProblem,
} from "./timeouts.ts";

/** A cluster that uses SBD. Times without a unit are seconds. */
export interface SbdSetup extends QuorumTiming {
  /** From the disks' header; null without disks. */
  disks: Timeouts | null;
  /** The watchdog timeout in force. */
  watchdog: number;
  tokenMs: number;
  /** `two_node`: both sides of a split have quorum. */
  twoNode: boolean;
  /** How long the fence device for the disks may take: its own timeout, or stonith-timeout. */
  fencingTimeoutMs: number;
  /** The longest delay of that device. */
  fencingDelayMs: number;
  /** stonith-watchdog-timeout; negative means twice the watchdog timeout. */
  watchdogWaitMs: number;
}

export interface SetupProblem {
  kind: "never-starts" | "resets-both" | "fenced-too-early" | "never-fences" | "advice";
  text: string;
}

/** In seconds. */
export interface Proposal {
  watchdog: number;
  /** Null without disks. */
  msgwait: number | null;
  fencingTimeout: number;
  watchdogWait: number;
  startDelay: number;
}

/** Pacemaker's default for stonith-timeout; a shorter one is never proposed. */
const USUAL_FENCING_TIMEOUT = 60;
/** For starting the agent, and for slow disks. */
const AGENT_SECONDS = 15;

const seconds = (ms: number): number => Math.ceil(ms / 1000);

/** How long a fencing takes from the moment it is carried out. */
function fencingMs(setup: SbdSetup): number {
  const { disks, watchdog, watchdogWaitMs } = setup;
  if (disks !== null) return deliveryWaitMs(disks, quorumTrust(1000 * watchdog, setup).quorumLagMs);
  return Math.max(watchdogWaitMs, 2000 * watchdog, resetWithinMs(1000 * watchdog, setup));
}

/** The values that go with the watchdog timeout in force, and the timeout that the ring suggests. */
export function proposeTimeouts(setup: SbdSetup): Proposal {
  const { disks, watchdog, tokenMs, consensusMs, deviceSyncMs, fencingDelayMs } = setup;
  const fencing = seconds(fencingMs(setup));
  const proposed = Math.max(
    watchdog,
    seconds(tokenMs) + 1,
    disks === null ? 0 : seconds(deviceSyncMs),
  );
  return {
    watchdog: proposed,
    msgwait: disks === null ? null : Math.max(disks.msgwait, 2 * proposed),
    fencingTimeout: Math.max(USUAL_FENCING_TIMEOUT, Math.ceil(1.2 * fencing) + AGENT_SECONDS),
    watchdogWait: disks === null ? fencing : 0,
    // A machine that boots quickly is to come back only after its fencing has ended.
    startDelay: seconds(tokenMs + consensusMs + fencingDelayMs) + fencing,
  };
}

export function* setupProblems(setup: SbdSetup): Generator<SetupProblem> {
  const { disks, watchdog, watchdogWaitMs, twoNode, tokenMs } = setup;
  const proposal = proposeTimeouts(setup);
  if (watchdog === 0) {
    yield { kind: "never-starts", text: "SBD does not start with a watchdog timeout of 0" };
    return;
  }
  if (watchdogWaitMs > 0 && watchdogWaitMs < 1000 * watchdog) {
    const text =
      `stonith-watchdog-timeout (${watchdogWaitMs / 1000} s) is shorter than the watchdog timeout ` +
      `(${watchdog} s), so no node starts. Set it to ${proposal.watchdogWait}`;
    yield { kind: "never-starts", text };
  }
  if (twoNode && (disks === null || watchdogWaitMs !== 0)) {
    const remedy =
      disks === null
        ? "Add a disk, a quorum device or a third node, or turn on auto_tie_breaker"
        : "Set stonith-watchdog-timeout to 0, so that the disks decide";
    const text = `With two_node, the watchdog resets a node as soon as it loses the other one. ${remedy}`;
    yield { kind: "resets-both", text };
  }
  if (disks !== null) yield* diskProblems(setup, disks, proposal);
  if (tokenMs >= 1000 * watchdog) {
    const text =
      `The watchdog (${watchdog} s) resets a node for a pause that corosync would tolerate ` +
      `(token ${tokenMs / 1000} s). A watchdog timeout of ${proposal.watchdog} s fits that token`;
    yield { kind: "advice", text };
  }
}

function* diskProblems(
  setup: SbdSetup,
  disks: Timeouts,
  proposal: Proposal,
): Generator<SetupProblem> {
  const { watchdog, fencingTimeoutMs, deviceSyncMs } = setup;
  const problem = timeoutsProblem(disks);
  if (problem !== null) yield { kind: "fenced-too-early", text: `On the SBD disks, ${problem}` };
  if (fencingTimeoutMs <= fencingMs(setup)) {
    const text =
      `A poison pill takes ${seconds(fencingMs(setup))} s, but a fencing times out after ` +
      `${fencingTimeoutMs / 1000} s, so none can succeed. Set stonith-timeout to ${proposal.fencingTimeout}`;
    yield { kind: "never-fences", text };
  }
  if (!quorumTrust(1000 * watchdog, setup).replacesDisks) {
    const text =
      `The quorum device's sync_timeout (${deviceSyncMs / 1000} s) is longer than the watchdog ` +
      `timeout (${watchdog} s), so a node that loses its disks is reset even while it has quorum`;
    yield { kind: "advice", text };
  }
}
