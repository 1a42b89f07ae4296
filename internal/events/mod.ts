export { messageOf, record, recorded } from "./log-line.ts";
export {
  allOf,
  asMessage,
  type Code,
  clauses,
  distinct,
  english,
  hasCode,
  joined,
  type Message,
  mentions,
  messageKey,
  nameList,
  say,
  someOf,
  withFreeText,
} from "./message.ts";
export { faultOf, fencingMessage, HUMAN, isProbe, operationMessage } from "./outcomes.ts";
export {
  type ClusterEvent,
  type EventOf,
  knownEvents,
  parseEvents,
  type StoredEvent,
} from "./schema.ts";
export { chinese } from "./translate.ts";
