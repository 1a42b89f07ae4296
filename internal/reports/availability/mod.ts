/** How available each service was: every node's own observations, their merger, and the figures. */
export { csvOf } from "./csv.ts";
export { observe, type Witness } from "./observe.ts";
export { RecordedOutages } from "./recorded-outages.ts";
export {
  figuresOf,
  outagesIn,
  percentText,
  reportOf,
  type Share,
  shareOf,
  stripOf,
} from "./report.ts";
export { Position } from "./scene.ts";
export {
  clip,
  isDown,
  type Lane,
  type Lanes,
  laneKey,
  merge,
  namesIn,
  rounded,
  type Span,
  settled,
} from "./spans.ts";
export {
  byMonth,
  MONTHS_KEPT,
  MonthName,
  parseLanes,
  periodOfMonth,
  printLanes,
} from "./stored.ts";
export { DOUBT_MS } from "./watches.ts";
