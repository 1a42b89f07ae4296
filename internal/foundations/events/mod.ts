export { messageOf, record, recorded } from "./log-line.ts";
export { MISSES, type Miss, meaningOf, missMessage } from "./misses.ts";
export { faultOf, fencingMessage, HUMAN, isProbe, operationMessage } from "./outcomes.ts";
export { hasPacemakerWording, ownTextOf, PacemakerLines, withOwnText } from "./pacemaker-lines.ts";
export {
  type ClusterEvent,
  type EventOf,
  knownEvents,
  parseEvents,
  type StoredEvent,
} from "./schema.ts";
