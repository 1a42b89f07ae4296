/** Delivers the messages of the built-in alert. */
export { deliver, recipientText, sendHeartbeat } from "./deliver.ts";
export { absentMailServer, mailProgram, mailUnits } from "./sendmail.ts";
