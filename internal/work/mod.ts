/** What all planned work shares: one snapshot, one gate, one lock and one way to wait. */
export { absenceOf } from "./absence.ts";
export { objections, type Step } from "./gate.ts";
export { type Lock, type Runner, type Store, withLock } from "./lock.ts";
export { doubtsOf, WATCH_MS, Watch } from "./proof.ts";
export {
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
