/** What every command needs: its words, input and output, the user's files, the terminal, and the report of a crash. */
export { author } from "./author.ts";
export { CLOCK, thisRunner, withClock } from "./clock.ts";
export { closeCommand } from "./closing.ts";
export {
  type Command,
  type CommandMain,
  commandNamed,
  runCommand,
  useCommands,
} from "./command-table.ts";
export { reportDefect, reportUncaught } from "./crash.ts";
export * from "./declaration.ts";
export { fileErrorText, numberedFileError } from "./file-errors.ts";
export { optionRows, optionsBeside, paragraphsOf, sharedOptions, synopsisOf } from "./help-text.ts";
export {
  callerVariable,
  capturing,
  endBySignal,
  errOut,
  isCaptured,
  out,
  readStdin,
  readStdinBytes,
} from "./io.ts";
export { complainAs, ownCommand } from "./own-command.ts";
export {
  argumentPlaces,
  asksForHelp,
  type Given,
  type Options,
  optionSpelled,
  parseWords,
  UsageError,
} from "./parse-words.ts";
export { addToResult, noteError, printJson } from "./result.ts";
export { ask, askLogin, atTerminal, confirm, sayOnInterrupt } from "./terminal.ts";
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
