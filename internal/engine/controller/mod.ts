export { clusterProperty, nodeEntry, propertyChange, schedulerInput } from "./bootstrap.ts";
export { cleanupOf, offlineErasure, offlineFailures } from "./cleanup.ts";
export { type DcState, DesignatedController } from "./dc.ts";
export type * from "./dc-types.ts";
export { type Candidate, electDc } from "./election.ts";
export { mayArrive, stopsWithoutQuorum } from "./emptying.ts";
export {
  type GraphAction,
  type GraphResource,
  readAction,
  readGraph,
  startsAddress,
} from "./graph.ts";
export { HAND_OVER_MS, stopsByItself } from "./hand-over.ts";
export {
  historyEntries,
  type OperationRecord,
  operationKey,
  type RecordedMetadata,
} from "./history.ts";
export {
  isUnderWay,
  leftRunning,
  NOTHING_FOUND,
  showsRunning,
  showsStopped,
} from "./left-running.ts";
export {
  findNodeState,
  historyUpdate,
  lrmResource,
  mayRunChange,
  type NodeName,
  nodeStatePath,
  nodeStateUpdate,
  recordedAgent,
  transientAttributesPath,
} from "./node-state.ts";
export { overwrittenMembers, restoredStates, staleAttributes } from "./overwritten.ts";
export {
  isExcused,
  isZero,
  leftWithServices,
  neverStartedState,
  recalledChanges,
  removalChanges,
} from "./presence.ts";
export { isLeaving } from "./remote-shutdown.ts";
export { renumberChanges } from "./renumber.ts";
export {
  forgetUnlocked,
  keepLocks,
  keepsLock,
  ShutdownLocks,
} from "./shutdown-lock.ts";
export { activeIn, soleResources } from "./sole-resources.ts";
export { canRunNothing, turnsBehind, turnsToWait } from "./split.ts";
export { throttledLimit } from "./throttle.ts";
export { Transition } from "./transition.ts";
export { parseTransitionKey } from "./transition-key.ts";
