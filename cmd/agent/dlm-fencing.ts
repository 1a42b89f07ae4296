/** When DLM may take a failed node for fenced. */
import type { FenceHistoryEntry } from "../../internal/node/mod.ts";

/** By this node's wall clock. */
export interface Failure {
  /** When dlm_controld learned of it. */
  failedMs: number;
  /** When the node last joined the ring. */
  joinedMs: number;
  /** How long the ring may take to notice a failure. */
  detectionMs: number;
}

export interface DlmFencing {
  /** A clock that never steps. */
  nowMs(): number;
  sleep(ms: number): Promise<void>;
  /** The node's fencing history; null when the engine does not answer. */
  history(): Promise<Pick<FenceHistoryEntry, "action" | "state" | "completedMs">[] | null>;
  /** Resolves to null, or to why it failed. */
  reboot(): Promise<string | null>;
}

/**
 * The cluster fences a lost node by itself, and knows which side of a split must wait. A request of
 * ours would overtake that, so we make one only when no fencing has been under way for this long.
 */
const CLUSTER_FIRST_MS = 30_000;
/** dlm_controld asks again after a failure. */
const LONGEST_WAIT_MS = 600_000;
const POLL_MS = 250;

/** Resolves to null once the node has been fenced, or to why it was not. */
export async function fenceForDlm(failure: Failure, cluster: DlmFencing): Promise<string | null> {
  const begunMs = cluster.nowMs();
  let lastActivityMs = begunMs;
  while (cluster.nowMs() - begunMs < LONGEST_WAIT_MS) {
    const history = (await cluster.history())?.filter(({ action }) => action !== "on") ?? [];
    const ends = history.flatMap(({ state, completedMs }) =>
      state === "success" && completedMs !== null ? [completedMs] : [],
    );
    if (ends.some((endMs) => covers(endMs, failure))) return null;
    if (history.some(({ state }) => state === "pending")) lastActivityMs = cluster.nowMs();
    if (cluster.nowMs() - lastActivityMs >= CLUSTER_FIRST_MS) return cluster.reboot();
    await cluster.sleep(POLL_MS);
  }
  return "the cluster's fencing of this node has not ended";
}

/** The fencing of a running node ends before the ring misses it. That counts, unless it came back since. */
function covers(endMs: number, { failedMs, joinedMs, detectionMs }: Failure): boolean {
  return endMs >= failedMs || (endMs > joinedMs && endMs >= failedMs - detectionMs);
}
