export { awaitedAttributes, awaitedSetter, healthyValue } from "./agent-attributes.ts";
export { type CheckReport, checkReportsOf, reachIn } from "./check-reports.ts";
export { ClusterCopy, type CopyOptions } from "./cluster-copy.ts";
export { doCommitsWait } from "./commits.ts";
export { hasLease, resetCause, switchRestartResets } from "./emptying.ts";
export { awaitsFencing, isLost, membersCanFence, reachWarnings } from "./fencing.ts";
export { forecastOf } from "./forecast.ts";
export { forcedBootstrap } from "./galera.ts";
export { type HoldUp, holdUpMessage, holdUps } from "./held-up.ts";
export { type NodeResources, resourcesOn } from "./node-resources.ts";
export { transientPair } from "./node-states.ts";
export { findOrderLoop, type OrderLoop, ordersBetween } from "./order-loop.ts";
export { pairsOf, setNodePair, setPair } from "./pairs.ts";
export {
  lineage,
  liveNodes,
  placementOf,
  primitivesNamed,
  resourceName,
  stoppedSince,
} from "./placement.ts";
export {
  DATABASE_REMARKS,
  goesOnAlone,
  HINDRANCES,
  listensOn,
} from "./postgresql.ts";
export type { MissingQuorum, PartitionVotes } from "./quorum.ts";
export { DRBD_IN_SYNC, replicasOf, replicationWarnings } from "./replication.ts";
export { primitivesMeant, resourcesLost } from "./resources-lost.ts";
export { doubledBy, forgottenResources } from "./shutdowns.ts";
export { type Supposition, suppose } from "./suppose.ts";
export { forecastParagraphs, paragraph } from "./text.ts";
export { type KnownSbdTimeouts, type Timers, timersOf } from "./timing.ts";
export { isAtRest, touchedSince } from "./touched.ts";
export type { Forecast, ForecastOutage, ForecastStep, Placement } from "./types.ts";
export { taskOf, walkGraph } from "./walk.ts";
export { costsData, type ForecastWarning, warning, warningMessage } from "./warnings.ts";
