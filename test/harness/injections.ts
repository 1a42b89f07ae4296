import type { Injections } from "../../internal/reports/crm-output/mod.ts";

/** Nothing is injected: to be changed where a test injects something. */
export const NO_INJECTIONS: Injections = {
  quorum: null,
  watchdog: null,
  nodesUp: [],
  nodesDown: [],
  nodesFail: [],
  ticketsGrant: [],
  ticketsRevoke: [],
  ticketsStandby: [],
  ticketsActivate: [],
  operations: [],
};
