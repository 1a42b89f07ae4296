import { diskThread, openWorker } from "../../internal/command-support/daemon/mod.ts";
import type { LocalTime } from "../../internal/foundations/base/mod.ts";
import { localDate, propertiesAt } from "../../internal/foundations/cib/mod.ts";
import { record } from "../../internal/foundations/events/mod.ts";
import type { Log } from "../../internal/foundations/ports/mod.ts";
import { type Element, parseXml, printXml } from "../../internal/foundations/xml/mod.ts";
import { Thread } from "../../internal/host/daemon/mod.ts";
import type { SchedulerPort } from "../../internal/host/engine/mod.ts";
import { bzip2CopyOf, SchedulerInputs } from "../../internal/host/engine/mod.ts";
import { type CrmshHistory, isCrmshInstalled } from "./crmsh-history.ts";
import type { ScheduleDone, ScheduleJob } from "./scheduler-worker.ts";

/**
 * The least time from one run to the next. In a burst of changes each plan is outdated when it is
 * ready: it only takes the processor from the clients, and pushes an older input out of the series.
 */
const SPACING_MS = 20;

type Done = (run: number, graph: Element | null, error: string | null) => void;

export interface ThreadOptions {
  /** Where inputs are kept. */
  folder: string;
  log: Log;
  history?: CrmshHistory;
}

/** The scheduler in its thread. A decision never waits for its input to be on disk. */
export function schedulerThread(
  { folder, log, history }: ThreadOptions,
  done: Done,
): SchedulerPort {
  const scheduler = new Thread<ScheduleJob, ScheduleDone>(() => openWorker("scheduler"));
  const disk = diskThread();
  let withBzip2Copy = false;
  const inputs = new SchedulerInputs(folder, (input) =>
    disk.run({ type: "input", input: { ...input, withBzip2Copy } }).catch(({ message }: Error) => {
      log.write("warning", `Scheduler input ${input.number} could not be saved: ${message}`);
    }),
  );
  let begunMs = -Infinity;
  let wereBarred = new Map<string, unknown>();
  const decide = async (run: number, cib: Element, time: LocalTime): Promise<void> => {
    const job = { cib: printXml(cib), time };
    const properties = propertiesAt(cib, localDate(time));
    const earlyMs = begunMs + SPACING_MS - performance.now();
    if (earlyMs > 0) await Bun.sleep(earlyMs);
    begunMs = performance.now();
    const decided = await scheduler.run(job).catch(died);
    const kind = decided.error === null ? "input" : "error";
    withBzip2Copy = isCrmshInstalled();
    const path = inputs.save(kind, job.cib, time.nowMs, properties.get(`pe-${kind}-series-max`));
    record(log, { kind: "transition-calculated", run, path });
    const copy = withBzip2Copy && path !== null ? bzip2CopyOf(path) : null;
    history?.calculated(run, copy, decided.graph?.includes("<synapse") === true);
    for (const each of decided.twice ?? []) record(log, { kind: "ran-twice", ...each });
    const barred = new Map(decided.barred?.map((each) => [`${each.resource} ${each.node}`, each]));
    for (const [key, event] of barred) if (!wereBarred.has(key)) record(log, event);
    wereBarred = barred;
    for (const alarm of decided.alarms ?? []) log.write("error", alarm);
    deliver(run, decided, done);
  };
  return {
    run: (run, cib, time) => void decide(run, cib, time),
    async look(cib, lookOn, time) {
      const { look, error } = await scheduler.run({ cib: printXml(cib), time, lookOn }).catch(died);
      if (error !== null) log.write("error", `Scheduler failed: ${error}`);
      return look ?? null;
    },
  };
}

function died({ message }: Error): ScheduleDone {
  return { graph: null, error: `the scheduler's thread has crashed: ${message}` };
}

function deliver(run: number, { graph, error }: ScheduleDone, done: Done): void {
  if (graph === null) {
    done(run, null, error);
    return;
  }
  const parsed = parseXml(graph);
  if (parsed.ok) done(run, parsed.value, null);
  else done(run, null, parsed.error.message);
}
