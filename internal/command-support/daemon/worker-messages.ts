/** What a daemon and its threads for agents and disks say to each other. */

import type { RunOutcome, ServiceNews, UnitNews } from "../../engine/executor/mod.ts";
import type { Report, Vacancy, Watch } from "../../engine/health/mod.ts";
import type { LogLevel } from "../../foundations/ports/mod.ts";
import type { AgentRun } from "../../host/agents/mod.ts";
import type { CibText, SchedulerInput } from "../../host/engine/mod.ts";

export type AgentOrder =
  | { type: "open"; argv: string[] }
  | { type: "start"; id: number; run: AgentRun }
  | { type: "cancel"; id: number }
  | { type: "watch-services" }
  | { type: "health"; id: number; watch: Watch | Vacancy | null }
  | { type: "close" };

export interface AgentResult {
  id: number;
  outcome: RunOutcome;
}

export type AgentNews =
  | { type: "done"; results: AgentResult[] }
  | { type: "unit"; news: UnitNews }
  | { type: "service"; news: ServiceNews }
  | { type: "log"; level: LogLevel; message: string }
  | { type: "health"; id: number; report: Report }
  | { type: "closed" };

export type DiskJob =
  | { type: "log"; path: string; bytes: Uint8Array; mode: number; largestBytes?: number }
  | { type: "cib"; folder: string; cib: CibText }
  | { type: "file"; path: string; text: string }
  | { type: "probe"; folder: string }
  | { type: "input"; input: SchedulerInput };
