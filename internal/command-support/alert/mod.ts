/** Delivers the messages of the built-in alert. */
export { deliver, mailProgram, recipientText, sendHeartbeat } from "./deliver.ts";
