/** Both ends of `muster sync`. */
export { SyncNodes } from "./nodes.ts";
export { type OwnSettings, ownSettings, SyncError } from "./own.ts";
export { type Ask, changesOn, type NodeChanges, withoutPersonal } from "./plan.ts";
export { signed } from "./proof.ts";
export { receive } from "./receive.ts";
export { wasSynced } from "./synced.ts";
