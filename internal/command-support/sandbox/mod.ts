/** The folders and processes of a sandbox. */
export { cut, cutAddresses, heal } from "./cut.ts";
export { sandboxHint } from "./hint.ts";
export {
  ARBITRATOR,
  defaultDir,
  loadSandbox,
  MAX_NODES,
  machinesOf,
  nodeName,
  nodeRoot,
  PROGRAMS_DEPTH,
  planSandbox,
  requireDiskSpace,
  requireNode,
  requireSandbox,
  requireTrust,
  type Sandbox,
  SandboxError,
  type SandboxNode,
  writeSandbox,
} from "./layout.ts";
export {
  bootNode,
  cutPower,
  executable,
  isUp,
  nodeEnvironment,
  PROCESSES,
  type ProcessName,
  pidFile,
  STOP_TIMEOUT_MS,
  signalDaemons,
  stopNode,
} from "./node-control.ts";
export { markAsNode, NODE_VARIABLE } from "./node-mark.ts";
export { killNodes, readPidFile, removePidFile, writePidFile } from "./process-table.ts";
