export { alarmOf } from "./alarm.ts";
export { kindOf, mailOf, type Report, reportOf } from "./message.ts";
export { formatOf } from "./webhook.ts";
export { needsReason, type Reason, reasonsOf } from "./why.ts";
