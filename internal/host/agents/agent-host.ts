import type { RunOutcome, ServiceNews, UnitNews } from "../../engine/executor/mod.ts";
import type { Report, Vacancy, Watch } from "../../engine/health/mod.ts";
import type { NodeEffect } from "../../engine/node/mod.ts";
import type { Cancel } from "../../foundations/ports/mod.ts";

/** An agent, a fence agent or a unit job that the node wants run. */
export type AgentRun = Extract<
  NodeEffect,
  { type: "run" | "run-fence" | "run-unit" | "run-alert" }
>;

/** Runs agents. `done` is called exactly once, never before `start` has returned. */
export interface AgentHost {
  start(run: AgentRun, done: (outcome: RunOutcome) => void): Cancel;
  /** Reports the units of resources that crash or start. */
  watchUnits?(onNews: (news: UnitNews) => void): void;
  /** Reports changes of the services' processes and of this machine's addresses. */
  watchServices?(onNews: (news: ServiceNews) => void): void;
  /** Returns the function that begins, changes and ends health checks. */
  watchHealth?(
    onReport: (id: number, report: Report) => void,
  ): (id: number, watch: Watch | Vacancy | null) => void;
  /** The daemon ends. */
  close(): Promise<void>;
}
