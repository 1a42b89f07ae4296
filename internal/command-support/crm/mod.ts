/** What Pacemaker's tools share: their options and output, and the CIB of the engine or of a file. */
export { cibPath, remoteRefusal, shadowPath } from "./cib-choice.ts";
export { changeFile, readCibText } from "./cib-file.ts";
export { readCib, tryOn } from "./cib-on-file.ts";
export { type CibRefusal, type CibSource, openCib } from "./cib-source.ts";
export {
  callCib,
  callEngine,
  exitCodeOf,
  hasPartialView,
  NOT_CONNECTED,
  onlyUnsaved,
  reasonOf,
  standIn,
  temporarily,
} from "./engine.ts";
export { hint } from "./hint.ts";
export {
  flagOption,
  HTML_OPTIONS,
  isGiven,
  lastValue,
  namedOption,
  type OptionSpec,
  OUTPUT_OPTIONS,
  type ParsedOptions,
  parseOptions,
  type ToolInfo,
  textOption,
  usageText,
} from "./options.ts";
export {
  exitCodeText,
  type HtmlWriter,
  printResult,
  ToolOutput,
  Verbatim,
  versionText,
} from "./output.ts";
export { runTool, ToolError, type ToolRun } from "./tool.ts";
export { parseInput, readXmlFile, readXmlStdin, textOrNull, xmlText } from "./xml-input.ts";
