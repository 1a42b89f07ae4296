/** What every command needs: its words, input and output, the user's files, the terminal, and the report of a crash. */
export { author } from "./author.ts";
export { CLOCK, thisRunner, withClock } from "./clock.ts";
export { type Command, commandNamed, runCommand, useCommands } from "./command-table.ts";
export { IO_ERROR, reportDefect, reportUncaught } from "./crash.ts";
export { fileErrorText, numberedFileError } from "./file-errors.ts";
export {
  callerVariable,
  capturing,
  errOut,
  isCaptured,
  out,
  readStdin,
  readStdinBytes,
} from "./io.ts";
export { asksForHelp, parseWords, UsageError } from "./parse-words.ts";
export { ask, askLogin, atTerminal, sayOnInterrupt } from "./terminal.ts";
export { noteUnsaved, takeUnsaved } from "./unsaved.ts";
export { fileKind, readUserFile, writeUserFile } from "./user-file.ts";
export {
  AGENT_VARIABLES,
  EXIT_CODE_HEADER,
  isWarmQuery,
  type WarmQuery,
  ZONE_VARIABLES,
} from "./warm-queries.ts";
export { noteChangeWithoutQuorum, takeQuorumWarning } from "./without-quorum.ts";
