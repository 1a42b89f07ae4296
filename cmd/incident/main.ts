import {
  form,
  type Given,
  JSON_OPTION,
  out,
  ownCommand,
  printJson,
} from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import { say } from "../../internal/foundations/messages/mod.ts";
import { recordInPassing } from "../../internal/operations/availability/mod.ts";
import {
  allParts,
  engineName,
  IncidentError,
  ownPart,
  partJson,
  readIncident,
  recentParts,
  saveIncident,
} from "../../internal/operations/incident/mod.ts";
import { lastLines } from "../../internal/operations/service-output/mod.ts";
import { RecordedOutages } from "../../internal/reports/availability/mod.ts";
import {
  changeHistory,
  eventLines,
  outageLines,
  stamp,
  timelineFactsOf,
  timelineOf,
} from "../../internal/reports/timeline/mod.ts";
import { replay } from "./replay.ts";

/** Every verb accepts all of these, as it always has. Each explains those that it uses. */
const ACCEPTED = {
  brief: { type: "boolean" },
  json: { type: "boolean" },
  hours: { type: "string" },
  period: { type: "string" },
} as const;

const BRIEF = { brief: { type: "boolean", description: "only the outages" } } as const;

type Options = Given<typeof ACCEPTED>;

export const main = ownCommand({
  about: "In a sandbox, 'muster sandbox incident FILE' saves what all its nodes know.",
  forms: {
    timeline: form({
      about:
        "Shows which service was down, when and why, from the files of all nodes that answer; then every event.",
      options: {
        ...ACCEPTED,
        ...BRIEF,
        hours: { type: "string", valueHint: "N", description: "how far back (24)" },
        ...JSON_OPTION,
      },
      document: async () => (await import("../../internal/reports/status/mod.ts")).Timeline,
      run: showTimeline,
    }),
    changes: form({
      about:
        "Shows who changed the configuration, corosync.conf or a key, with the checkpoint from before.",
      options: {
        ...ACCEPTED,
        hours: { type: "string", valueHint: "N", description: "how far back (all)" },
        ...JSON_OPTION,
      },
      document: (z) => {
        const [text, some] = [z.string(), z.string().nullable()];
        const change = { atMs: z.number(), of: text, author: some, checkpoint: some, text };
        return z.object({ changes: z.array(z.object(change)) });
      },
      run: showChanges,
    }),
    save: form({
      args: "FILE",
      ignoresSurplus: true,
      about: `Packs configuration history, scheduler inputs, and membership and operation events of this node and
of all others that answer (through pcsd). It says which kinds of secrets it removed, and which older files it left
out to limit the size.`,
      options: { ...ACCEPTED, ...JSON_OPTION },
      run: async ({ _: [path] }) => print(await saveIncident(path!, allParts(await ownPart()))),
    }),
    replay: form({
      args: "FILE",
      ignoresSurplus: true,
      about: `Shows the outages and the timeline, decides every transition again with its reasons, and compares it
with what was done.`,
      options: { ...ACCEPTED, ...BRIEF, ...JSON_OPTION },
      document: async (z) => {
        const { Timeline } = await import("../../internal/reports/status/mod.ts");
        return Timeline.extend({
          missing: z.array(z.object({ node: z.string(), why: z.string() })),
        });
      },
      run: (given) => showReplay(given._[0]!, given),
    }),
    part: form({
      args: "[NAME]",
      ignoresSurplus: true,
      about: "Prints this node's own part, as JSON. This is what pcsd gives to the others.",
      options: {
        ...ACCEPTED,
        period: {
          type: "string",
          valueHint: "A-B",
          description: "only the documents of this time, in milliseconds since 1970",
        },
      },
      run: ({ _: [name], period }) => showPart(name, period),
    }),
  },
  examples: {
    "muster incident timeline --brief": "see the outages of the last 24 hours",
    "muster incident save night.incident": "keep all that the nodes know",
  },
  exitCodes: { 0: "done", 1: "a replayed transition differs, an error, or a wrong command line" },
  usageCode: 1,
  refusal: (error) => (error instanceof IncidentError ? error.message : null),
});

function print(lines: string[]): void {
  out(`${lines.map((line) => printable(line)).join("\n")}\n`);
}

function hoursAgo(hours: string): number {
  if (!(Number(hours) > 0))
    throw new IncidentError(`--hours needs a number above 0, not '${hours}'`);
  return Date.now() - Number(hours) * 3_600_000;
}

async function showChanges({ json, hours }: Options): Promise<void> {
  const sinceMs = hours === undefined ? 0 : hoursAgo(hours);
  const facts = timelineFactsOf(
    [{ ...(await ownPart(undefined, sinceMs)), inputs: [] }],
    Date.now(),
  );
  const changes = changeHistory(facts).filter(({ atMs }) => atMs >= sinceMs);
  if (json) return printJson({ changes });
  const lines = changes.map(
    ({ atMs, text, checkpoint }) =>
      `${stamp(atMs, facts.clock).slice(0, 19)}  ${text}${checkpoint === null ? "" : ` [before: checkpoint ${checkpoint}]`}`,
  );
  print(lines.length > 0 ? lines : ["This node has no record of a change in this period."]);
}

async function showTimeline({ brief, json, hours = "24" }: Options): Promise<void> {
  const [sinceMs, nowMs] = [hoursAgo(hours), Date.now()];
  const { own, parts, missing } = await recentParts(sinceMs);
  const facts = timelineFactsOf(parts, nowMs);
  facts.clock.offset = own.clock?.zone[0]?.offset ?? facts.clock.offset;
  facts.remarks.push(
    ...missing.map(({ node, why }) => say("no-part", { node, why })),
    ...(own.leftOut ?? []).map((text) => say("left-out", { what: say("english", { text }) })),
  );
  if ((await engineName()) === null) facts.remarks.push(say("not-running-here"));
  const timeline = timelineOf(facts, sinceMs);
  if (timeline.outages.length > 0) {
    // An outage that is listed can have begun before the period.
    const fromMs = Math.min(...timeline.outages.map(({ atMs }) => atMs)) - 60_000;
    const { lanes } = await recordInPassing({ fromMs, toMs: nowMs }, nowMs);
    const record = new RecordedOutages(lanes, own.cib);
    for (const outage of timeline.outages) outage.services = record.ofServices(outage.absences);
  }
  if (json) return printJson(timeline);
  print(outageLines(timeline, nowMs));
  const failures = facts.operations
    .filter(({ phase, atMs }) => phase === "failed" && atMs >= sinceMs)
    .map(({ resource, node, task, atMs }) => ({
      resource,
      node,
      action: task,
      at: atMs,
      durationMs: 0,
    }));
  out(await lastLines(failures));
  if (!brief) print(["", "Timeline", ...eventLines(timeline)]);
}

async function showReplay(path: string, { brief, json }: Options): Promise<number> {
  const incident = await readIncident(path);
  const { lines, timeline, same } = replay(incident, brief);
  if (json) printJson({ ...timeline, missing: incident.missing });
  else print(lines);
  return same ? 0 : 1;
}

async function showPart(name: string | undefined, period: string | undefined): Promise<void> {
  if (period !== undefined && !/^\d+-\d+$/.test(period))
    throw new IncidentError(`--period needs two numbers, as in 1000-2000, not '${period}'`);
  const [fromMs, toMs] = period?.split("-").map(Number) ?? [];
  for (const piece of partJson(await ownPart(name, fromMs, toMs))) out(piece);
  out("\n");
}
