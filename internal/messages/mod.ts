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
  withReason,
} from "./message.ts";
export { chinese } from "./translate.ts";
