/** A service's settings: which files they are, which differ between the nodes, and what `muster sync` does about it. */
export { type Accepted, accept } from "./accept.ts";
export { changesFor, type Planned, type Spared } from "./changes.ts";
export { type Collected, collect, type Sources } from "./collect.ts";
export { type Difference, differencesOf, ReportedSettings, reportedOf } from "./compare.ts";
export { exactDigest, identityPattern, type Summary, summaryOf } from "./content.ts";
export {
  ancestryOf,
  looksLikeSetting,
  packagedPathsOf,
  pathsNamedIn,
  plainPath,
  sourceOf,
  usualPathsOf,
} from "./paths.ts";
export type { Files, Stat } from "./places.ts";
export { holdsIdentity, shownLines } from "./preview.ts";
export {
  type Access,
  type Change,
  Listing,
  type Offer,
  type Preview,
  Previews,
  SignedRequest,
  SyncRequest,
  type SyncStep,
} from "./protocol.ts";
