/** When DLM may take a failed node for fenced. */
import type { FenceHistoryEntry } from "../../internal/engine/node/mod.ts";

/** By this node's wall clock. */
export interface Failure {
  /** When dlm_controld learned of it. */
  failedMs: number;
  /** When the node last joined the ring. */
  joinedMs: number;
  /** How long the ring may take to notice a failure. */
  detectionMs: number;
}

export interface Fencings {
  /** The failed node's history. */
  ofNode: Pick<FenceHistoryEntry, "action" | "state" | "completedMs">[];
  /** Somebody is fencing this node itself. */
  isOwnPending: boolean;
}

/** What the cluster makes of the failed node. */
export type Standing =
  /** It was lost while its engine ran. The DC fences it, maybe after a wait that no history shows. */
  | "unclean"
  /** It is back in the ring, and its DLM may be asking to fence this node. The lower id goes first. */
  | "back-and-first"
  | "other";

/** Both questions resolve to null while the engine does not answer. */
export interface DlmFencing {
  /** A clock that never steps. */
  nowMs(): number;
  sleep(ms: number): Promise<void>;
  fencings(): Promise<Fencings | null>;
  standing(): Promise<Standing | null>;
  /** Resolves to null, or to why it failed. */
  reboot(): Promise<string | null>;
}

/**
 * The cluster fences a lost node by itself, and knows which side of a split must wait. A request of
 * ours would overtake that, so we make one only when no fencing has been due or under way for this long.
 */
const CLUSTER_FIRST_MS = 30_000;
/** How long we wait instead when the other node goes first. */
const OTHER_FIRST_MS = 150_000;
/** dlm_controld asks again after a failure. */
const LONGEST_WAIT_MS = 600_000;
const POLL_MS = 250;

/** Resolves to null once the node has been fenced, or to why it was not. */
export async function fenceForDlm(failure: Failure, cluster: DlmFencing): Promise<string | null> {
  const begunMs = cluster.nowMs();
  let lastActivityMs = begunMs;
  while (cluster.nowMs() - begunMs < LONGEST_WAIT_MS) {
    const fencings = await cluster.fencings();
    const history = fencings?.ofNode.filter(({ action }) => action !== "on") ?? [];
    const ends = history.flatMap(({ state, completedMs }) =>
      state === "success" && completedMs !== null ? [completedMs] : [],
    );
    if (ends.some((endMs) => covers(endMs, failure))) return null;
    if (fencings === null || fencings.isOwnPending || history.some(isPending))
      lastActivityMs = cluster.nowMs();
    const quietMs = cluster.nowMs() - lastActivityMs;
    if (quietMs >= CLUSTER_FIRST_MS) {
      const standing = await cluster.standing();
      if (standing === null || standing === "unclean") lastActivityMs = cluster.nowMs();
      else if (standing === "other" || quietMs >= OTHER_FIRST_MS) return cluster.reboot();
    }
    await cluster.sleep(POLL_MS);
  }
  return "the cluster has not fenced it yet, or pacemakerd is not running here; see 'pcs status'";
}

function isPending({ state }: Fencings["ofNode"][number]): boolean {
  return state === "pending";
}

/** The fencing of a running node ends before the ring misses it. That counts, unless it came back since. */
function covers(endMs: number, { failedMs, joinedMs, detectionMs }: Failure): boolean {
  return endMs >= failedMs || (endMs > joinedMs && endMs >= failedMs - detectionMs);
}
