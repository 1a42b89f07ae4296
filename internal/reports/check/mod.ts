/** Would a failover work? Each check is one small unit in a table (`table.ts`). */

export { withTriedAdvice } from "./advice.ts";
export { assumptionsOf } from "./assumptions.ts";
export { BROKER_CHECKS, isErasedBroker } from "./broker.ts";
export { newFindings } from "./change.ts";
export { acknowledgedFiles, SERVICE_FILE_CHECKS } from "./checks/service-files.ts";
export { type Cluster, type ClusterInput, clusterOf, isLoopback, withSurvey } from "./cluster.ts";
export { DATA_CHECKS, type DataWatch, dataWatchesOf } from "./data.ts";
export {
  isRemoteMount,
  localFolders,
  parseMounts,
  type SeenProcess,
  stateFoldersIn,
} from "./data-folders.ts";
export type { SingleFailure } from "./failures.ts";
export { BOOT_PATHS, bootRivals, type Need, needKey } from "./needs.ts";
export { type OlderExample, withOlderExamples } from "./older-examples.ts";
export { dependentResources, type NodePlan, planFor, type Validation } from "./plan.ts";
export { gist } from "./refusals.ts";
export {
  type AgentState,
  AgentStates,
  type DeviceAnswer,
  NodeReport,
  type Starter,
  type Survey,
  sbdTimeoutsOf,
} from "./report.ts";
export { runChecks } from "./run.ts";
export { sbdFenceDevices, sbdSetupOf } from "./sbd.ts";
export { type ResourceFiles, type SettingsPlan, settingsPlanOf } from "./service-files.ts";
export { startedCluster } from "./started.ts";
export { STORAGE_CHECKS } from "./storage-settings.ts";
export { aboutOf, CHECKS, checkCluster, checkFailures } from "./table.ts";
export { TAKE_OVER_CHECKS } from "./take-over.ts";
export { findingLine, findingLines, listed, seconds } from "./text.ts";
export { type Facts, type MachineFacts, NO_MACHINE } from "./types.ts";
export { withUnanswered } from "./unanswered.ts";
export { isAmongUnits, type SettingsTest, settingsTestsOf, unitsOfAgent } from "./units.ts";
