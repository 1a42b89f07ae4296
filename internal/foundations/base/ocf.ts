/** Exit codes of agents. */
export const Ocf = {
  ok: 0,
  error: 1,
  invalidParam: 2,
  unimplemented: 3,
  insufficientPrivileges: 4,
  notInstalled: 5,
  notConfigured: 6,
  notRunning: 7,
  promoted: 8,
  failedPromoted: 9,
  degraded: 190,
  degradedPromoted: 191,
  none: 193,
} as const;
