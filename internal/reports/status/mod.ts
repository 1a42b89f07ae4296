export {
  acknowledgedIn,
  acknowledgementOf,
  acknowledgements,
  setAcknowledgement,
} from "./acknowledged.ts";
export { Availability, AvailabilityRequest, type History, RecordRequest } from "./availability.ts";
export { unseenNodes } from "./bad-night.ts";
export { ofChecks } from "./check-findings.ts";
export type * from "./configuration.ts";
export { Change, changeBetween } from "./events.ts";
export { factsOf, noFacts } from "./facts.ts";
export { fenceTargets } from "./fence-targets.ts";
export { finding, findingId, gravestFirst, isOfCheck, messagesOf, sentencesOf } from "./finding.ts";
export { brokenLinks, judge } from "./findings.ts";
export { type CheckedKind, FINDINGS, type FindingRow, isUnexplained, rowOf } from "./kinds.ts";
export { addressesOnLink, endsOf, loseNetwork, stranded } from "./link-addresses.ts";
export { runsOnWhenCutOff, spareLinks } from "./link-cut.ts";
export { metric, type Sample } from "./metric-text.ts";
export * from "./model.ts";
export { narrowedTo } from "./narrowed.ts";
export { failuresSince, failureText } from "./new-failures.ts";
export { failuresOf, historyOf, pendingOperations, selectHistory } from "./operations.ts";
export { Gate, type OrderResult } from "./orders.ts";
export { Outages } from "./outages.ts";
export { judgePartialView, withinSight } from "./partial-view.ts";
export { primariesOf, type StartOrder, startOrderOf } from "./prerequisites.ts";
export * from "./problem.ts";
export { withDueStarts } from "./progress.ts";
export * from "./questions.ts";
export { reachMessage } from "./reach.ts";
export { replicasBehind } from "./replication.ts";
export { nounOf } from "./resource-findings.ts";
export { isEquipment, isSteady, monitorAddition, serves } from "./resources.ts";
export { curedIn, resourcesDown } from "./resources-down.ts";
export { withNodeNames } from "./ring-names.ts";
export {
  judgedParts,
  nodesOf,
  partsOf,
  serviceState,
  stoppedBy,
  takesNoWrites,
} from "./services.ts";
export { MachineQuestion, PortQuestion } from "./setup-questions.ts";
export { predictSplit } from "./split.ts";
export { leavesUnknown, partOf, VERDICT_CODES, verdictOf } from "./verdict.ts";
