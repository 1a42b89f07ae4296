/** The incidents that one look of the built-in alert has to tell. */

import type { Look } from "../../internal/engine/node/mod.ts";
import { say } from "../../internal/foundations/messages/mod.ts";
import { bestAccount, type Unheard, unheardIn } from "../../internal/reports/alert/mod.ts";
import { isOnline, Overview } from "../../internal/reports/status/mod.ts";
import { type Incident, lastRunOf, withSentences } from "../../internal/reports/timeline/mod.ts";

/** The whole look has 30 s. */
const ASK_MS = 10_000;
/** The period of the first look begins shortly before the engine's start. */
const START_SLACK_MS = 5_000;

const records = (): Promise<typeof import("../../internal/operations/incident/mod.ts")> =>
  import("../../internal/operations/incident/mod.ts");

export async function incidentsToTell(
  overview: Overview,
  env: NodeJS.ProcessEnv,
  look: Look,
): Promise<{ incidents: Incident[]; unheard: Unheard | undefined }> {
  const [sinceMs, untilMs] = [Number(env["MUSTER_ALERT_SINCE"]), Number(env["MUSTER_ALERT_UNTIL"])];
  const reads = sinceMs < untilMs && !look.withoutFiles;
  const open =
    unheardIn(look.memory) ??
    (reads && !look.memory ? await atStart(overview, sinceMs) : undefined);
  const own = reads
    ? await (await records()).readIncidents(overview.seenFrom, sinceMs, untilMs)
    : null;
  const told = own?.length ? own : namedFaults(env, sinceMs);
  if (open === undefined || look.withoutFiles) return { incidents: told, unheard: open };
  const { incidents, unheard } = bestAccount(open, await accounts(open, overview), untilMs);
  // An account of the reset begins earlier than this node's period, and reaches until now.
  return { incidents: incidents.length > 0 ? incidents : told, unheard };
}

/** Nobody has been heard yet if this is the first look since this engine's start. */
async function atStart(
  { seenFrom, nodes }: Overview,
  sinceMs: number,
): Promise<Unheard | undefined> {
  const logged = await (await records()).readLogs(seenFrom, sinceMs);
  const run = logged && lastRunOf(logged.facts);
  if (!run?.endedMs || run.nextMs < sinceMs - START_SLACK_MS) return undefined;
  const members = nodes.filter(({ type }) => type === "member").map(({ name }) => name);
  return { nodes: members, afterMs: run.endedMs, startedMs: run.nextMs };
}

/** Of the unheard nodes that are up and answer. */
async function accounts(
  { nodes: unheard, afterMs }: Unheard,
  { nodes, seenFrom }: Overview,
): Promise<Map<string, Incident[]>> {
  const { askNode } = await import("../../internal/command-support/peers/mod.ts");
  const { lastIncidents } = await records();
  const answers = new Map<string, Incident[]>();
  const up = nodes.filter(isOnline);
  await Promise.all(
    unheard.map(async (node) => {
      if (node === seenFrom) answers.set(node, await lastIncidents(node, 0));
      if (node === seenFrom || !up.some(({ name }) => name === node)) return;
      const answer = await askNode(node, "lastIncidents", { node, afterMs }, ASK_MS);
      if (answer.ok)
        answers.set(node, (Overview.shape.recent.safeParse(answer.value).data ?? []) as Incident[]);
      else if (answer.error.cause !== "unreachable") answers.set(node, []);
    }),
  );
  return answers;
}

/** On a full or hung disk, only the engine's own list of faults is left. */
function namedFaults(env: NodeJS.ProcessEnv, atMs: number): Incident[] {
  const [cause, ...events] = (env["MUSTER_ALERT_FAULTS"] ?? "")
    .split("\n")
    .filter(Boolean)
    .map((text) => say("english", { text }));
  return cause === undefined
    ? []
    : [withSentences({ atMs, absences: [], messages: { cause, events, remedy: [] } })];
}
