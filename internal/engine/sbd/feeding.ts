import type { ClusterReport } from "./records.ts";
import { disksToRead } from "./timeouts.ts";

/** The cluster's daemon reports at least once a second. */
export const REPORT_VALID_MS = 1_500;

export interface FeedingFacts {
  nowMs: number;
  disks: number;
  /** Disks on which the mailbox was lately seen without a pill. */
  readableDisks: number;
  /** Null if no daemon of the cluster has run since the boot. */
  report: ClusterReport | null;
  /** `either`: disks or cluster suffice. `disks`: SBD_PACEMAKER=no. `both`: option -z. */
  needs: "either" | "disks" | "both";
}

export type Feeding =
  /** The node was entitled to run at `atMs`, and so may live for one watchdog timeout from then. */
  { feed: true; basis: "disks" | "cluster"; atMs: number } | { feed: false; reason: string };

/** Whether the watchdog may be fed now. */
export function decideFeeding(facts: FeedingFacts): Feeding {
  const { nowMs, disks, readableDisks, report, needs } = facts;
  const cluster = byCluster(facts);
  if (disks === 0 || report?.state === "fenced") return cluster;
  if (readableDisks >= disksToRead(disks)) {
    const needsCluster = report !== null && (report.required || needs === "both");
    if (!needsCluster) return { feed: true, basis: "disks", atMs: nowMs };
    return cluster.feed ? { ...cluster, basis: "disks" } : cluster;
  }
  const lost = `${disks - readableDisks} of ${disks} SBD disks lost`;
  const distrusted = report?.state !== "left" && report?.replacesDisks === false;
  if (needs !== "either" || distrusted) return { feed: false, reason: lost };
  return cluster.feed ? cluster : { feed: false, reason: `${lost}, and ${cluster.reason}` };
}

function byCluster({ nowMs, disks, report }: FeedingFacts): Feeding {
  if (report === null && disks > 0) return { feed: false, reason: "the cluster does not run here" };
  if (report === null || report.state === "left")
    return { feed: true, basis: "cluster", atMs: nowMs };
  if (report.overdue)
    return {
      feed: false,
      reason: "this node still ran services after it had been fenced, as a paused machine does",
    };
  if (report.state === "fenced") return { feed: false, reason: "the cluster has fenced this node" };
  if (nowMs - report.atMs > REPORT_VALID_MS)
    return { feed: false, reason: "the cluster daemon has stopped reporting to SBD" };
  if (report.state === "unwell")
    return {
      feed: false,
      reason:
        report.doubt === undefined
          ? "this node has no quorum or is being fenced"
          : `this node cannot confirm its quorum, and ${report.doubt}`,
    };
  return { feed: true, basis: "cluster", atMs: Math.min(nowMs, report.atMs) };
}
