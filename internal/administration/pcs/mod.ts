// The checks and helpers that `muster apply` shares with the verbs.

export { admitReader } from "./acl/reader.ts";
export {
  checkDeprecated,
  checkFenceAction,
  checkKnown,
  checkRequired,
  checkUnique,
} from "./agent/checks.ts";
export { agentTypes, loadAgent, standardProviders } from "./agent/load.ts";
export {
  type AgentMetadata,
  type AgentParameter,
  isPromotable,
  isStonithAgent,
  providesUnfencing,
  uniqueGroups,
  validatesItself,
} from "./agent/model.ts";
export { fullName, parseAgentName } from "./agent/name.ts";
export { authfileOf, BOOTH_FOLDER, isBoothFileName, parseBoothConf } from "./booth/config-file.ts";
export { hardness, scoreValue, timeInterval } from "./checks/mod.ts";
export { exportAttributes, primaryRole } from "./cib/attributes.ts";
export { checkId, IdProvider, type IdSource } from "./cib/ids.ts";
export { discardedConfiguration, savedConfigurations } from "./config/checkpoint.ts";
export { runOnCopy } from "./dry-run/on-copy.ts";
export type { Prediction } from "./dry-run/predict.ts";
export { predict, predictionText } from "./dry-run/predict.ts";
export { type Supposition, whatIf } from "./dry-run/what-if.ts";
export { type PcsContext, quietContext } from "./frame/context.ts";
export type {
  AgentCatalog,
  AgentRun,
  ArchiveEntry,
  CibStore,
  EngineStandIn,
  FolderEntry,
  PcsEnvironment,
  ServiceVerb,
  Simulation,
  TextStore,
  ToolResult,
} from "./frame/environment.ts";
export { GetoptError, parseLine } from "./frame/getopt.ts";
export { localNow, localText } from "./frame/local-time.ts";
export { formatReport, type Report, Reporter } from "./frame/report.ts";
export type { Noun } from "./frame/route.ts";
export {
  type Invocation,
  type Output,
  predictPcs,
  readCommandLine,
  runAsVerb,
  runPcs,
} from "./frame/run.ts";
export { usageEntries } from "./frame/usage.ts";
export { touchedResources, waitCommand } from "./frame/waiting.ts";
export { completionAnswer, completionAt } from "./help/completion.ts";
export { PCS_OPTIONS } from "./help/global-options.ts";
export type { NameKind } from "./help/placeholders.ts";
export type { KnownHost, NodeAccess } from "./nodes/access.ts";
export { explainFailure } from "./nodes/access.ts";
export { memberNames } from "./nodes/members.ts";
export { moveNode } from "./nodes/move.ts";
export { restoreNode } from "./nodes/restore.ts";
export { nouns } from "./nouns/table.ts";
export { parseAnyRelease } from "./older/rewrite.ts";
export { propertyMetadata, READ_ONLY } from "./property/metadata.ts";
export { checkProperties } from "./property/set.ts";
export { missingQuorum } from "./quorum/missing.ts";
export { namedVotes, quorumText } from "./quorum/votes.ts";
export {
  defaultInterval,
  defaultOperations,
  ON_FAIL,
  spreadIntervals,
} from "./resource/operations.ts";
export { stateOf } from "./resource/state.ts";
export { isResource } from "./resource/tree.ts";
export { type AllowedExpressions, checkRule, ruleSyntaxReport } from "./rule/check.ts";
export { parseRule } from "./rule/parse.ts";
export { appendRule } from "./rule/store.ts";
export { ruleToText } from "./rule/text.ts";
export { lostFencing } from "./stonith/lost-fencing.ts";
export { printSbdConfig } from "./stonith/sbd-config.ts";
