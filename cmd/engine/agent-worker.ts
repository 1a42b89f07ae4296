/** Runs agents for the engine: finding and starting a program waits for the disk that it is on. */

import { builtinAgents } from "../../agents/mod.ts";
import type {
  AgentNews,
  AgentOrder,
  AgentResult,
} from "../../internal/command-support/daemon/mod.ts";
import type { Cancel, Log } from "../../internal/foundations/ports/mod.ts";
import type { AgentHost, AgentRun } from "../../internal/host/agents/mod.ts";
import {
  createAgentHost,
  protectFromOomKiller,
  ResultBatches,
} from "../../internal/host/agents/mod.ts";
import { keepHeapSmall } from "../../internal/host/daemon/mod.ts";
import { HealthWatcher } from "../../internal/host/health/mod.ts";
import { clock, rootPrefix } from "../../internal/host/os/mod.ts";
import { systemdUnits } from "../../internal/host/systemd/mod.ts";

declare const self: Worker;

keepHeapSmall();

const batches = new ResultBatches<AgentResult>(clock, (results) =>
  self.postMessage({ type: "done", results } satisfies AgentNews),
);
/** Nothing overtakes a result that waits, since it may be about what that agent has done. */
const tell = (news: AgentNews): void => {
  batches.flush();
  self.postMessage(news);
};
const log: Log = { write: (level, message) => tell({ type: "log", level, message }) };
const runs = new Map<number, Cancel>();
const health = new HealthWatcher((id, report) => tell({ type: "health", id, report }));
let agents: AgentHost;

self.onmessage = ({ data: order }: MessageEvent<AgentOrder>) => {
  switch (order.type) {
    case "open":
      // Built-in agents are started as the program was, not as this worker was.
      process.argv = order.argv;
      // A sandbox must not be protected at the cost of the machine's real work.
      if (rootPrefix() === "") protectFromOomKiller();
      agents = createAgentHost(builtinAgents, systemdUnits(log), log);
      agents.watchUnits?.((news) => tell({ type: "unit", news }));
      return;
    case "watch-services":
      agents.watchServices?.((news) => tell({ type: "service", news }));
      return;
    case "start":
      start(order.id, order.run);
      return;
    case "cancel":
      runs.get(order.id)?.();
      return;
    case "health":
      health.set(order.id, order.watch);
      return;
    case "close":
      health.close();
      void agents.close().then(() => tell({ type: "closed" }));
      return;
  }
};

function start(id: number, run: AgentRun): void {
  batches.started(id);
  const cancel = agents.start(run, (outcome) => {
    runs.delete(id);
    batches.ended(id, { id, outcome });
  });
  runs.set(id, cancel);
}
