export { diagnoseLoss, type Explanation, explainResource, fromPartialView } from "./explain.ts";
export { lifetimeEnd } from "./obstacles.ts";
export { interruptions } from "./side-effects.ts";
export { explanationsText, explanationText } from "./text.ts";
export type { NodeExplanation } from "./verdict.ts";
