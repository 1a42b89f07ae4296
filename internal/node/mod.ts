export type { Ground } from "./group/ground.ts";
export { ownName } from "./names.ts";
export { Node } from "./node.ts";
export { Remoted, type RemotedEffect, type RemotedEvent } from "./remote/remoted.ts";
export { Timers } from "./timers.ts";
export * from "./tools/local.ts";
export type { NodeEffect, NodeEvent, NodeOptions, Peer } from "./types.ts";
