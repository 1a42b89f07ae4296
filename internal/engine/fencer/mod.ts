/**
 * Fencing: devices, topology, requests between nodes, delays and history.
 *
 *   const fencer = new Fencer(options);
 *   const effects = fencer.step(event, now);
 */

export { HUMAN } from "../../foundations/events/mod.ts";
export { type FenceConfiguration, readConfiguration } from "./configuration.ts";
export {
  actionTimeoutMs,
  agentInput,
  asksOneHost,
  hasHost,
  hostCheck,
  inStaticList,
  isBoardAgent,
  onlyBlocksDisks,
  onlyObserves,
  parseHostList,
  portOf,
} from "./device-parameters.ts";
export { type AgentRun, estimateFencingMs } from "./estimate.ts";
export { Fencer } from "./fencer.ts";
export { delaysDiffer, devicesOf, EXCHANGES, meanDelayMs, turnMs } from "./head-start.ts";
export { fenceMessage } from "./messages.ts";
export { STATUS_CANCELLED } from "./operation.ts";
export {
  canBeFenced,
  canFenceWith,
  livesOnDisks,
  othersCanFence,
  outOfReach,
  plansWith,
  watchdogLimitMs,
} from "./reach.ts";
export * from "./types.ts";
export {
  checkedWatchdogs,
  fencesItself,
  mayFeedWatchdog,
  SBD_DISK_COUNT,
  safeWaitMs,
  supposedWatchdog,
  WATCHDOG_CHECKED,
  WATCHDOG_DEVICE,
} from "./watchdog.ts";
