/** The daily commands: each makes an order, the gate judges its preview, and one runner carries it out. */
export { requireService } from "./names.ts";
export { type DailySite, NotStarted, type Order } from "./order.ts";
export type { Outcome } from "./outcome.ts";
export { type Preview, previewOrder } from "./preview.ts";
export { carryOut } from "./run.ts";
export { type Copier, type SyncWish, syncOrder } from "./sync.ts";
export { DAILY_COMMANDS } from "./table.ts";
export { undoOrder } from "./undo.ts";
