import { printable } from "../../internal/base/mod.ts";
import {
  allParts,
  engineName,
  IncidentError,
  ownPart,
  partJson,
  readIncident,
  recentPart,
  saveIncident,
} from "../../internal/command-support/incident/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
} from "../../internal/command-support/program/mod.ts";
import { lastLines } from "../../internal/command-support/service-output/mod.ts";
import { say } from "../../internal/messages/mod.ts";
import {
  changeHistory,
  eventLines,
  factsOf,
  outageLines,
  stamp,
  timelineOf,
} from "../../internal/timeline/mod.ts";
import { replay } from "./replay.ts";

const USAGE = `muster incident: what happened, in one file

Usage: muster incident COMMAND

  timeline       which service was down, when and why, from this node's files; then every event
  changes        who changed the configuration, corosync.conf or a key, with the checkpoint from before
  save FILE      packs configuration history, scheduler inputs, and membership and operation events of
                 this node and of all others that answer (through pcsd). It says which kinds of
                 secrets it removed, and which older files it left out to limit the size.
  replay FILE    shows the outages and the timeline, decides every transition again with its reasons,
                 and compares it with what was done. Exit code 1 if a transition differs.
  part [NAME]    this node's own part, as JSON; what pcsd gives to the others

  --brief        timeline, replay: only the outages
  --json         timeline, changes, replay: the same as JSON
  --hours N      timeline: how far back (24); changes: the same (all)
  --period A-B   part: only the documents of this time, in milliseconds since 1970

In a sandbox 'muster sandbox incident FILE' saves what all its nodes know.
`;

const OPTIONS = {
  brief: { type: "boolean" },
  json: { type: "boolean" },
  hours: { type: "string" },
  period: { type: "string" },
} as const;

interface Options {
  brief: boolean | undefined;
  json: boolean | undefined;
  hours: string | undefined;
}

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
  const facts = factsOf([{ ...(await ownPart(undefined, sinceMs)), inputs: [] }], Date.now());
  const changes = changeHistory(facts).filter(({ atMs }) => atMs >= sinceMs);
  if (json) return out(`${JSON.stringify({ changes })}\n`);
  const lines = changes.map(
    ({ atMs, text, checkpoint }) =>
      `${stamp(atMs, facts.clock).slice(0, 19)}  ${text}${checkpoint === null ? "" : ` [before: checkpoint ${checkpoint}]`}`,
  );
  print(lines.length > 0 ? lines : ["This node has no record of a change in this period."]);
}

async function showTimeline({ brief, json, hours = "24" }: Options): Promise<void> {
  const [sinceMs, nowMs] = [hoursAgo(hours), Date.now()];
  const part = await recentPart(sinceMs);
  const facts = factsOf([part], nowMs);
  facts.remarks.push(
    ...(part.leftOut ?? []).map((text) => say("left-out", { what: say("english", { text }) })),
  );
  if ((await engineName()) === null) facts.remarks.push(say("not-running-here"));
  const timeline = timelineOf(facts, sinceMs);
  if (json) return out(`${JSON.stringify(timeline)}\n`);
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
  if (json) out(`${JSON.stringify({ ...timeline, missing: incident.missing })}\n`);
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

async function run(args: string[]): Promise<number> {
  const values = parseWords(asksForHelp(args) ? ["help"] : args, OPTIONS);
  const [verb, word] = values._;
  if (verb === "help") out(USAGE);
  else if (verb === "replay" && word !== undefined) return showReplay(word, values);
  else if (verb === "save" && word !== undefined)
    print(await saveIncident(word, allParts(await ownPart())));
  else if (verb === "timeline" && word === undefined) await showTimeline(values);
  else if (verb === "changes" && word === undefined) await showChanges(values);
  else if (verb === "part") await showPart(word, values.period);
  else {
    errOut(USAGE);
    return 1;
  }
  return 0;
}

export async function main(argv: string[]): Promise<number> {
  try {
    return await run(argv);
  } catch (error) {
    if (!(error instanceof IncidentError)) throw error;
    errOut(`muster incident: ${error.message}\n`);
    return 1;
  }
}
