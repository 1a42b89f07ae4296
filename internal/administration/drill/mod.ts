export { type Plan, planDrill, runDrill } from "./plan.ts";
export { DrillFailure, type DrillSite } from "./run.ts";
