/** What services have printed. It can hold secrets, so it stays on its node until somebody with the right asks. */
export { askOutput, isAdministrator, lineText } from "./ask.ts";
export { lastLines, lastLinesOf } from "./last-lines.ts";
export { agentLines, ownOutput } from "./own.ts";
