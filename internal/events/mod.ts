export { messageOf, record, recorded } from "./log-line.ts";
export { faultOf, fencingMessage, HUMAN, isProbe, operationMessage } from "./outcomes.ts";
export {
  type ClusterEvent,
  type EventOf,
  knownEvents,
  parseEvents,
  type StoredEvent,
} from "./schema.ts";
