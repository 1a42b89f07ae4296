/**
 * What the watcher and the cluster's daemon (the engine, or the remote daemon) tell each other. Each
 * keeps one record up to date in /run. Times are on the machine's monotonic clock.
 */
import { z } from "zod";

export const ClusterReport = z.object({
  /**
   * `well`: the node may run services without reading its disks. `unwell`: it may not. `fenced`: the
   * cluster counts on its reset. `left`: the daemon has stopped in order.
   */
  state: z.enum(["well", "unwell", "fenced", "left"]),
  /** When the state was last known to hold. */
  atMs: z.number(),
  /** Peers count this node as fenced just by waiting, so healthy disks do not keep it alive. */
  required: z.boolean(),
  /** Of a remote node: the cluster's configuration says so too. Only its next daemon reads this. */
  promised: z.boolean().exactOptional(),
  /** `well` keeps the node alive without its disks. */
  replacesDisks: z.boolean(),
  /** How much later than its peers a node may learn that it has lost quorum. */
  quorumLagMs: z.number(),
  /** Why a node that is `unwell` cannot live on without quorum. */
  doubt: z.string().exactOptional(),
  /** A node that is `fenced` still runs services, although its peers have stopped waiting. */
  overdue: z.boolean().exactOptional(),
});
export type ClusterReport = z.output<typeof ClusterReport>;

export const DiskStatus = z.object({
  path: z.string(),
  state: z.enum(["ok", "slow", "lost"]).describe("This node cannot use a lost disk"),
  latencyMs: z
    .number()
    .nullable()
    .describe("Latency of the last read of this node's slot; null if the disk is lost"),
  problem: z.string().nullable().describe("Why the disk is lost"),
});
export type DiskStatus = z.output<typeof DiskStatus>;

export const WatcherStatus = z.object({
  node: z.string(),
  /** While `watching`, the watchdog is armed, even if the watcher has died since. */
  phase: z.enum(["starting", "watching"]),
  updatedMs: z.number(),
  /** Null if none is used. */
  watchdog: z.string().nullable(),
  timeouts: z.object({
    watchdog: z.number(),
    allocate: z.number(),
    loop: z.number(),
    msgwait: z.number(),
  }),
  /** The timeout that the device took, which may differ from the one asked for. */
  deviceTimeoutMs: z.number(),
  /** The machine is reset one watchdog timeout after this moment, unless it is renewed. */
  fedMs: z.number(),
  longestGapMs: z.number(),
  /** What the watchdog is fed on; null while it is not fed. */
  basis: z.enum(["disks", "cluster"]).nullable(),
  disks: z.array(DiskStatus),
});
export type WatcherStatus = z.output<typeof WatcherStatus>;

/** A live watcher renews its status every second. */
const STATUS_VALID_MS = 5_000;

export function isWatching(status: WatcherStatus | null, nowMs: number): status is WatcherStatus {
  return status?.phase === "watching" && nowMs - status.updatedMs <= STATUS_VALID_MS;
}

export function diskStateText({ state, latencyMs, problem }: DiskStatus): string {
  return state === "lost" ? `lost (it ${problem})` : `${state}, ${latencyMs} ms`;
}
