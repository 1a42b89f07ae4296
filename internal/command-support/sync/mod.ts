/** Both ends of `muster sync`. */
export { type OwnSettings, ownSettings } from "./own.ts";
export { type Ask, changesOn, type NodeChanges } from "./plan.ts";
export { signed } from "./proof.ts";
export { receive } from "./receive.ts";
