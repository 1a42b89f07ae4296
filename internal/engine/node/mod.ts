export { BUILT_IN_ALERT, builtInRecipients, type Recipient } from "./alerts/config.ts";
export type { Look, LookAnswer } from "./alerts/look.ts";
export { type MailServer, mailAddress, mailServer, webAddress } from "./alerts/recipient.ts";
export { Complaints } from "./complaints.ts";
export { beginLife, LIFE_NOTE } from "./crash-loop.ts";
export { nodeEndpoints } from "./endpoints.ts";
export type { Baseline } from "./group/baseline.ts";
export { ticketStates } from "./group/condition-events.ts";
export { type Lineage, lineageSchema, NO_LINEAGE } from "./group/lineage.ts";
export { IDLE_NOTE } from "./idle-note.ts";
export { ownName } from "./names.ts";
export { Node } from "./node.ts";
export {
  Remoted,
  type RemotedEffect,
  type RemotedEvent,
  type RemotedOptions,
} from "./remote/remoted.ts";
export { emptyingObstacle, GRACE_SHARE } from "./remote/self-emptying.ts";
export type { RemoteProtocol } from "./remote/session.ts";
export { readSbdAttribute, SBD_ATTRIBUTE } from "./sbd-attribute.ts";
export { START_STATE } from "./start-state.ts";
export { Timers } from "./timers.ts";
export { admit } from "./tools/admit.ts";
export { needsRing } from "./tools/calls.ts";
export * from "./tools/local.ts";
export { type Found, runSearch, type Search } from "./tools/search.ts";
export type { NodeEffect, NodeEvent, NodeOptions, Peer, StoredCib } from "./types.ts";
export { watcherOptions } from "./watchdog/feeder.ts";
