/** Corosync's exit codes, which scripts know; `defect` is ours. */
export const RingExit = {
  /** Put out by another node. The one failure after which corosync.service is not started again. */
  killed: 1,
  logging: 7,
  config: 8,
  socket: 15,
  stateDir: 16,
  alreadyRunning: 18,
  services: 20,
  defect: 70,
} as const;
