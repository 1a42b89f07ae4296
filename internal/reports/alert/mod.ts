export { alarmOf, unheardIn } from "./alarm.ts";
export { gravestOf, kindOf, mailOf, type Report, reportOf } from "./message.ts";
export { bestAccount, type Unheard } from "./unheard.ts";
export { formatOf } from "./webhook.ts";
export { type Reason, reasonsOf } from "./why.ts";
