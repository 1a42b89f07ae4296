/** What this node's logs alone tell. That is quick, since no scheduler input is read. */
import { withFreeText } from "../../foundations/messages/mod.ts";
import {
  type Facts,
  type Incident,
  incidentsOf,
  lastRunOf,
  timelineFactsOf,
  withSentences,
} from "../../reports/timeline/mod.ts";
import { collectBackTo, fromTime } from "./collect.ts";
import { IncidentError, type Part } from "./file.ts";

const MOST_LOG_BYTES = 2 * 1024 * 1024;

/** The alert reports a fault within a minute, so an earlier one was reported before the engine ended. */
const UNREPORTED_MS = 70_000;
const REBOOT_MS = 600_000;
const DAY_MS = 86_400_000;

export interface Logged {
  part: Part;
  facts: Facts;
}

/** Null if the engine has recorded nothing, or the caller may not read that. */
export async function readLogs(node: string, sinceMs: number): Promise<Logged | null> {
  try {
    const part = { ...(await collectBackTo(sinceMs, MOST_LOG_BYTES)), node, inputs: [] };
    const facts = timelineFactsOf([{ ...part, history: [] }], Date.now());
    const hasRecords = facts.lines.some(
      ({ ofRing, event }) => !ofRing && event?.kind !== "file-changed",
    );
    return hasRecords
      ? { part: { ...part, history: fromTime(part.history, sinceMs) }, facts }
      : null;
  } catch (error) {
    if (error instanceof IncidentError) return null;
    throw error;
  }
}

/** The incidents of a period, oldest first and without secrets. Null as for {@link readLogs}. */
export async function readIncidents(
  node: string,
  sinceMs: number,
  untilMs?: number,
): Promise<Incident[] | null> {
  const logged = await readLogs(node, sinceMs);
  return logged && incidentsIn(logged, sinceMs, untilMs);
}

/** The same, of logs that have been read. */
export async function incidentsIn(
  logged: Logged,
  sinceMs: number,
  untilMs?: number,
): Promise<Incident[]> {
  const incidents = incidentsOf(logged.facts, sinceMs, untilMs);
  if (incidents.length === 0) return [];
  // An agent's reason for a failure may quote a password.
  const texts: string[] = [];
  withFreeText(incidents, (text) => String(texts.push(text)));
  if (texts.length === 0) return incidents;
  const { packPart } = await import("./pack.ts");
  const { log: clean } = await packPart({ ...logged.part, events: [], log: texts });
  return withFreeText(incidents, () => clean.shift()!).map(withSentences);
}

/** If this node's last engine was cut off after `afterMs`: the incidents that it may not have reported, and those since. */
export async function lastIncidents(node: string, afterMs: number): Promise<Incident[]> {
  const logged = await readLogs(node, Date.now() - DAY_MS);
  const run = logged && lastRunOf(logged.facts);
  if (!run?.wasCutOff || run.endedMs < afterMs - UNREPORTED_MS) return [];
  // An idle engine records nothing, so its last records may be of an incident that was reported long ago.
  const sinceMs = Math.max(run.endedMs - UNREPORTED_MS, run.nextMs - REBOOT_MS);
  return (await readIncidents(node, sinceMs)) ?? [];
}
