export { clearCommand } from "./clear-command.ts";
export { clusterStatusXml, type StatusReport, writeClusterStatus } from "./cluster-status.ts";
export {
  diagnoseLoss,
  type Explanation,
  explainResource,
  fromPartialView,
} from "./explain/explain.ts";
export { lifetimeEnd } from "./explain/obstacles.ts";
export { interruptions, type Losses, newLosses } from "./explain/side-effects.ts";
export { explanationText } from "./explain/text.ts";
export type { NodeExplanation } from "./explain/verdict.ts";
export { awaitedAttributes, healthyValue } from "./forecast/agent-attributes.ts";
export { ClusterCopy, type CopyOptions } from "./forecast/cluster-copy.ts";
export { awaitsFencing, membersCanFence, reachWarnings } from "./forecast/fencing.ts";
export { forecastOf } from "./forecast/forecast.ts";
export { type NodeServices, servicesOn } from "./forecast/node-services.ts";
export { transientPair } from "./forecast/node-states.ts";
export { setNodePair } from "./forecast/pairs.ts";
export { lineage, lostSince, placementOf, primitivesNamed } from "./forecast/placement.ts";
export type { MissingQuorum, PartitionVotes } from "./forecast/quorum.ts";
export { type Supposition, suppose } from "./forecast/suppose.ts";
export { forecastParagraphs, paragraph } from "./forecast/text.ts";
export { type KnownSbdTimeouts, type Timers, timersOf } from "./forecast/timing.ts";
export type { Forecast, ForecastOutage, ForecastStep, Placement } from "./forecast/types.ts";
export { walkGraph } from "./forecast/walk.ts";
export { costsData, type ForecastWarning, warning, warningMessage } from "./forecast/warnings.ts";
export { SECTIONS, type Section, type ShowOptions } from "./options.ts";
export { type HtmlOptions, htmlPage } from "./output/html-page.ts";
export { HtmlSink } from "./output/html-sink.ts";
export type { Rich, Sink, Span } from "./output/sink.ts";
export { TextSink } from "./output/text-sink.ts";
export { DRBD_IN_SYNC, replicasOf } from "./replication.ts";
export { writeResource } from "./resource/collective.ts";
export { countInstances, type InstanceCounts } from "./resource/count.ts";
export { findResource } from "./resource/find.ts";
export { agentName, primitiveLine } from "./resource/primitive.ts";
export {
  currentNode,
  displayedRole,
  isDisabled,
  isMaskedProbe,
  nodesOf,
  printableId,
} from "./resource/state.ts";
export { resourcesXml, resourceXml } from "./resource/xml.ts";
export { attributesXml, connectivityFaults } from "./section/attributes.ts";
export { failCount } from "./section/fail-count.ts";
export { fenceEventText, fenceEventXml } from "./section/fencing.ts";
export type { FenceEvent, HistorySelection } from "./section/fencing-history.ts";
export { historyXml } from "./section/history.ts";
export { nodeHealth, nodesXml } from "./section/nodes.ts";
export { maintenanceNotice, type SummaryFacts } from "./section/summary.ts";
export { primitivesMeant, servicesLost } from "./services-lost.ts";
export { eventText, eventXml, type SimulatedEvent } from "./simulate/events.ts";
export { type SimulationResult, simulateTransition } from "./simulate/execute.ts";
export { hasInjections, type InjectionLog, type Injections, inject } from "./simulate/inject.ts";
export { AmbiguousNode, UnknownNode } from "./simulate/status-writer.ts";
export { type TimeTexts, timeTexts } from "./times.ts";
export { type PlannedChange, plannedChanges } from "./transition/decide.ts";
export {
  type NodeChange,
  nodeChanges,
  type TransitionItem,
  transitionItems,
  transitionXml,
  writeTransition,
} from "./transition/summary.ts";
