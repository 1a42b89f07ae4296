export {
  type Access,
  type AccessMap,
  accessOf,
  accessTo,
  aclEnabled,
  grantsOf,
  isPrivileged,
  stronger,
} from "./acl.ts";
export { authorizeChange } from "./acl-change.ts";
export { readableCib, type View, viewOf } from "./acl-view.ts";
export { addressOf, type FollowedAddress, isAddress, isAnnouncedBy } from "./addresses.ts";
export { applyStop, applyStopsIn, isApplyStop } from "./apply-stop.ts";
export * from "./bundle-parts.ts";
export { ChangeBudget } from "./change-budget.ts";
export { claimOf } from "./claims.ts";
export { sameElement } from "./compare.ts";
export { CANNOT_TEST, type ConfigTest, type UnitCommand } from "./config-tests.ts";
export { isDatabaseType, isStorageType, primitivesWithData } from "./data.ts";
export * from "./dates/mod.ts";
export { type DiffOptions, diffCib, loosenVersion } from "./diff.ts";
export { cibDigest, diskDigest, spelledDiskDigest } from "./digest.ts";
export { configurationCopy } from "./editor.ts";
export { type CibFailure, CibFailures } from "./failure.ts";
export { fullDiskIn } from "./full-disk.ts";
export { isLiveGuestConnection } from "./guest-connection.ts";
export * from "./health-settings.ts";
export { freeId, idIndex, sanitizeId } from "./ids.ts";
export { familyOf, holdersOf, inherited, namesOf, usualParameters } from "./inheritance.ts";
export { parseIntervalMs, parseTimeMs } from "./interval.ts";
export * from "./job-bans.ts";
export {
  isJobAttribute,
  type JobReport,
  jobAttribute,
  parseJobReport,
  printJobReport,
} from "./job-reports.ts";
export {
  type Asker,
  JOB_RECORD,
  type Job,
  jobRecordsIn,
  jobsIn,
  otherJob,
  ownerOf,
} from "./jobs.ts";
export {
  AGENTS_HBA_LINE,
  type KnownAgent,
  knownAgent,
  knownFamily,
  knownUnit,
} from "./known-agents.ts";
export { LEASE_MS, LONGEST_LEASE_MS, leaseEndMs, leaseUntil } from "./lease.ts";
export { longParameters, mayHoldTooLong, refuseLongParameters } from "./long-parameters.ts";
export { memberRuleInput } from "./member-rules.ts";
export * from "./mistakes/mod.ts";
export { pathList } from "./mistakes/settings.ts";
export { hasOnlyDisabledMonitors, monitorsOf } from "./monitors.ts";
export { needsIn, resourcesIn } from "./needs.ts";
export { recordedNodeName } from "./node-name.ts";
export {
  activeBeforeHistoryLoss,
  callIdOf,
  DISCARDED_ATTRIBUTE,
  DISCARDED_DETAILS,
  discardedIn,
  historiesOf,
  isEmptied,
  isLastOperation,
  isPending,
  isUnbegun,
  isUndemoted,
  isUnprobed,
  LAST_SEEN,
  lastOperation,
  lastSeenOn,
  MAY_RUN,
  markFollowed,
  NOTICE_MARKS,
  OWN_PROBE,
  RECOVERED_FROM,
  statesOf,
  stepDownOf,
  transientPairsOf,
  UNDEMOTED,
  UNPROBED,
  WAS_PROMOTED,
  wasPromoted,
} from "./node-states.ts";
export { type ApplyOptions, applyCibRequest, type CibCheck } from "./operation.ts";
export * from "./options/mod.ts";
export { endsTemporaryChange, isPassingChange, isTemporary } from "./passing.ts";
export { patchCib } from "./patch.ts";
export { type Place, placesOf } from "./places.ts";
export {
  guardsData,
  isMeasured,
  isMoveOrBan,
  lastClient,
  ROLLING_SET,
  rollingValue,
  TEMPORARY_CLIENT,
  writerOf,
} from "./program-state.ts";
export {
  parseReachAttribute,
  type ReachTarget,
  reachAttribute,
  reachTargetsOf,
} from "./reach-targets.ts";
export { connectsToRemote, isGuest } from "./remote-connection.ts";
export {
  type CibOperation,
  type CibOutcome,
  type CibRequest,
  type CibStamp,
  formatLastWritten,
} from "./request.ts";
export { enabledTogether, isDisabledItself, managedTogether } from "./resource-family.ts";
export * from "./rules/mod.ts";
export * from "./schema/mod.ts";
export { isSection } from "./sections.ts";
export { type Service, serviceNamed, servicesOf } from "./services.ts";
export * from "./upgrade/mod.ts";
export { type CibVersion, cibVersion, compareVersions, formatVersion } from "./version.ts";
export { promisedWatchdogs, promisePairs, WATCHDOG_PROMISE } from "./watchdog-promise.ts";
export { isWithheldPromotion, withheldPromotionsIn, withholdPromotion } from "./withheld.ts";
