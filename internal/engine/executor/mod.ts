/**
 * What an operation means: queues, timers, environments and exit codes for every class of agent.
 *
 *   const executor = new Executor(options);
 *   const effects = executor.step(event, now);
 */
export {
  agentEnvironment,
  agentName,
  EXIT_REASON_PREFIX,
  exitReasonOf,
  FOUND_VACANT,
  nativeAction,
  parameterVariables,
} from "./environment.ts";
export { Executor } from "./executor.ts";
export { killAfterMsOf, restartsOnFailure } from "./health-failures.ts";
export {
  awaitsOrigin,
  changesState,
  isAddedByCluster,
  isConnection,
  isService,
  isTrigger,
  keepsItsTime,
  unitName,
} from "./job.ts";
export { declaredAction, needsMetadata, parseAgentMetadata } from "./metadata.ts";
export { lsbResult, ocfResult } from "./outcome.ts";
export type { HealthFailure } from "./types.ts";
export * from "./types.ts";
