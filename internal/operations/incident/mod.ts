/** Collects the events and logs of the nodes, and packs them into an incident file. */
export { collectPart } from "./collect.ts";
export {
  compressed,
  type Incident,
  IncidentError,
  type Missing,
  type Part,
  partJson,
  readIncident,
} from "./file.ts";
export {
  allParts,
  engineName,
  nodeNamedBy,
  otherMembers,
  ownPart,
  type Period,
  peerPart,
  recentPart,
  recentParts,
} from "./gather.ts";
export { packPart } from "./pack.ts";
export { incidentsIn, type Logged, lastIncidents, readIncidents, readLogs } from "./recent.ts";
export { partsOf } from "./sandbox.ts";
export { saveIncident } from "./save.ts";
