/** What all planned work shares: one snapshot, one gate, one lock and one way to wait. */
export { absenceOf } from "./absence.ts";
export { objections, type Step } from "./gate.ts";
export { mistakeInLost, replicatedServices } from "./going-alone.ts";
export { amend, type Lock, type Runner, type Store, withLock } from "./lock.ts";
export { keptTo, type Movable, movablesOf } from "./movable.ts";
export { doubtsOf, WATCH_MS, Watch } from "./proof.ts";
export { ReachWatch } from "./reach.ts";
export {
  fencedSince,
  firstOf,
  Health,
  harmSince,
  healthOf,
  lostSince,
  newInCheck,
  troubleSince,
} from "./recovery.ts";
export * from "./snapshot.ts";
export * from "./until.ts";
