/** The quorum device: its protocol, the client on each node, and the arbitrator. Pure. */

export { choosePartition } from "./algorithms.ts";
export * from "./arbitrator.ts";
export * from "./client.ts";
export * from "./connection.ts";
export * from "./protocol.ts";
export { neededSyncMs, PROBE_MS as ARBITRATOR_PROBE_MS } from "./session.ts";
export * from "./status-text.ts";
export * from "./survival.ts";
export * from "./types.ts";
