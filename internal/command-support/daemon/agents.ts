import type { RunOutcome, ServiceNews, UnitNews } from "../../engine/executor/mod.ts";
import type { Report } from "../../engine/health/mod.ts";
import type { AgentHost } from "../../host/agents/mod.ts";
import type { Logging } from "./logging.ts";
import type { AgentNews, AgentOrder } from "./worker-messages.ts";
import { openWorker } from "./workers.ts";

/** The agents of this machine, with those of the executable where none is installed. */
export function machineAgents({ log, agentVariables }: Logging): AgentHost {
  const worker = openWorker("agent");
  const order = (message: AgentOrder): void => worker.postMessage(message);
  const running = new Map<number, (outcome: RunOutcome) => void>();
  const closed = Promise.withResolvers<void>();
  let unitChanged: (news: UnitNews) => void = () => undefined;
  let serviceChanged: (news: ServiceNews) => void = () => undefined;
  let healthChanged: (id: number, report: Report) => void = () => undefined;
  let counter = 0;
  worker.onmessage = ({ data: news }: MessageEvent<AgentNews>) => {
    if (news.type === "log") log.write(news.level, news.message);
    else if (news.type === "unit") unitChanged(news.news);
    else if (news.type === "service") serviceChanged(news.news);
    else if (news.type === "health") healthChanged(news.id, news.report);
    else if (news.type === "closed") closed.resolve();
    else
      for (const { id, outcome } of news.results) {
        running.get(id)?.(outcome);
        running.delete(id);
      }
  };
  // Nobody knows any more what runs: the next engine finds out, as after any crash.
  worker.onerror = ({ message }) => {
    throw new Error(`the thread that runs the agents has crashed: ${message}`);
  };
  order({ type: "open", argv: process.argv });
  return {
    start(run, done) {
      const id = ++counter;
      running.set(id, done);
      const logged = "env" in run ? { ...run, env: { ...agentVariables(), ...run.env } } : run;
      order({ type: "start", id, run: logged });
      return () => order({ type: "cancel", id });
    },
    watchUnits(onChange) {
      unitChanged = onChange;
    },
    watchServices(onChange) {
      serviceChanged = onChange;
      order({ type: "watch-services" });
    },
    watchHealth(onReport) {
      healthChanged = onReport;
      return (id, watch) => order({ type: "health", id, watch });
    },
    close() {
      order({ type: "close" });
      return closed.promise;
    },
  };
}
