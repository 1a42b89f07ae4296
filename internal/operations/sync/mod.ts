/** Both ends of `muster sync`. */
export { type AskNode, begin, copierOf, type Transfer, transferOf } from "./copier.ts";
export { type Decision, decide } from "./doubts.ts";
export { offerFirstSyncs } from "./first.ts";
export { SyncNodes } from "./nodes.ts";
export { type OwnSettings, ownSettings, SyncError } from "./own.ts";
export { changesOn, type NodeChanges, type Sender } from "./plan.ts";
export { signed } from "./proof.ts";
export { listingOf, receive } from "./receive.ts";
export { unitsToRestart } from "./restarts.ts";
export { takeBack } from "./take-back.ts";
export { backLines, changeLines, placesLine } from "./text.ts";
