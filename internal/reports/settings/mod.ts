/** A service's settings: which files they are, which differ between the nodes, and what `muster sync` does about it. */
export { type Accepted, accept } from "./accept.ts";
export { agreesOn, hasContent, nextBase, type Receiver, stateOf, succeeding } from "./base.ts";
export { expiresSoon } from "./certificates.ts";
export {
  type Acknowledged,
  changesFor,
  isSameAccess,
  type Planned,
  type Spared,
} from "./changes.ts";
export { type Collected, collect, covers, type Sources } from "./collect.ts";
export { environmentFilesOf, unitCommandOf } from "./command-line.ts";
export { COPY, type Difference, differencesOf, ReportedSettings, reportedOf } from "./compare.ts";
export {
  exactDigest,
  identityPattern,
  keepingAgentsLine,
  type Summary,
  shortDigest,
  summaryOf,
} from "./content.ts";
export { fitnessOf, lastStarts, type Start, type Trials } from "./fitness.ts";
export {
  ancestryOf,
  isDeployed,
  looksLikeSetting,
  packagedPathsOf,
  pathsNamedIn,
  plainPath,
  sourceOf,
  usualPathsOf,
} from "./paths.ts";
export type { Files, Stat } from "./places.ts";
export { fateOfIdentity, shownLines } from "./preview.ts";
export {
  type Access,
  type Base,
  type Change,
  type Listed,
  Listing,
  type Note,
  type Offer,
  type Preview,
  Previews,
  SignedRequest,
  type Sync,
  SyncRequest,
  type SyncStep,
  Trial,
  WayBack,
} from "./protocol.ts";
