export { type DateOutcome, evaluateDate } from "./date.ts";
export { evaluateRule } from "./evaluate.ts";
export type { RuleInput } from "./input.ts";
export {
  applyNvpairs,
  type NvpairSet,
  nvpairSets,
  unpackNvpairs,
  usualNvpairs,
} from "./nvpairs.ts";
export { resolveReference } from "./reference.ts";
