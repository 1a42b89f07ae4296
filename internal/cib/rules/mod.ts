export { addDurationElement, type DateOutcome, datePasses, evaluateDate } from "./date.ts";
export { evaluateRule, evaluateRules } from "./evaluate.ts";
export type { RuleInput } from "./input.ts";
export {
  applyNvpairs,
  type NvpairSet,
  nvpairSets,
  unpackNvpairs,
  usualNvpairs,
} from "./nvpairs.ts";
export { resolveReference } from "./reference.ts";
