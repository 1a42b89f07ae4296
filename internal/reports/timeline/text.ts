/** A timeline for the terminal. */
import type { Code, Message } from "../../foundations/messages/mod.ts";
import type { Absence, Outage, Timeline } from "./types.ts";
import { durationText } from "./words.ts";

/** Lines under one label of an outage. */
const MOST_LINES = 5;

/** `2026-12-31 23:59:58.120`. */
export function stamp(ms: number, { offset }: Timeline["clock"]): string {
  return new Date(ms + offset * 1000).toISOString().slice(0, -1).replace("T", " ");
}

/** What somebody who was asleep reads first. `nowMs`: when the files were read. */
export function outageLines(
  { clock, events, outages, remarks }: Timeline,
  nowMs: number,
): string[] {
  const zone = `UTC${clock.offset < 0 ? "-" : "+"}${new Date(Math.abs(clock.offset) * 1000).toISOString().slice(11, 16)}`;
  const since = stamp(events[0]?.atMs ?? nowMs, clock).slice(0, 16);
  return [
    `Times are by the clock of ${clock.node} (${zone}); the records begin ${since}.`,
    ...remarks,
    "",
    outages.length === 0 ? "These records show no outage." : `Outages: ${outages.length}`,
    ...outages.flatMap((outage) => ["", ...told(outage, clock, nowMs)]),
  ];
}

function told(outage: Outage, clock: Timeline["clock"], nowMs: number): string[] {
  return [
    `  ${stamp(outage.atMs, clock).slice(0, 19)}`,
    ...labelled("Cause", [outage.cause]),
    ...labelled(
      "Down",
      awayLines(outage.services?.length ? outage.services : outage.absences, clock, nowMs),
    ),
    ...labelled(
      "Then",
      shortened(outage.response, (index) => weightOf(index, outage.messages.response)),
    ),
    ...labelled(
      "To do",
      outage.remedy.length > 0 ? shortened(outage.remedy) : ["nothing, if this was intended"],
    ),
  ];
}

/** What is still away comes first, and all of it is named. */
function awayLines(absences: Absence[], clock: Timeline["clock"], nowMs: number): string[] {
  const text = (absence: Absence): string => absenceText(absence, clock, nowMs);
  const isOver = ({ toMs, deletedMs }: Absence): boolean =>
    toMs !== null || deletedMs !== undefined;
  const open = absences.filter((absence) => !isOver(absence) && !absence.mayRun);
  const others = open.length > MOST_LINES ? open.splice(MOST_LINES - 1) : [];
  const names = others.map(({ service }) => service).join(", ");
  return [
    ...open.map(text),
    ...(others.length > 0 ? [`also STILL DOWN: ${names}`] : []),
    ...absences.filter(({ mayRun }) => mayRun).map(text),
    ...shortened(absences.filter(isOver).map(text)),
  ];
}

/** Of many lines, the last and those of most weight; of equal ones the first. */
function shortened(lines: string[], weight: (index: number) => number = () => 0): string[] {
  const hidden = lines.length - MOST_LINES + 1;
  if (hidden <= 1) return lines;
  const kept = [...lines.slice(0, -1).keys()]
    .sort((a, b) => weight(b) - weight(a))
    .slice(0, MOST_LINES - 2);
  return [...lines.filter((_, i) => kept.includes(i)), `(${hidden} more)`, lines.at(-1)!];
}

const FAILED_FENCINGS: Code[] = ["fencing-failed", "no-device", "devices-disabled"];
const DANGERS: Code[] = ["removed-node", "one-started-unfenced", "several-started-unfenced"];
const DELAYS: Code[] = [
  ...FAILED_FENCINGS,
  "failure",
  "unfencing-failed",
  "cluster-in-maintenance",
  "node-in-maintenance",
  "maintenance-change",
];

/** What went wrong, and a fencing, tell more than what was decided. */
function weightOf(index: number, steps: Message[]): number {
  const { code } = steps[index]!;
  if (DANGERS.includes(code)) return 2;
  // Of several tries, the first and its repair tell more than the last.
  const firstFencing = steps.findIndex((each) =>
    ["fencing-succeeded", ...FAILED_FENCINGS].includes(each.code),
  );
  return Number(index === firstFencing || DELAYS.includes(code));
}

function labelled(label: string, lines: string[]): string[] {
  return lines.map((line, i) => `    ${(i === 0 ? `${label}:` : "").padEnd(7)}${line}`);
}

function absenceText(absence: Absence, clock: Timeline["clock"], nowMs: number): string {
  const { service, fromMs, toMs, before, after, times } = absence;
  const [from, to] = [fromMs, toMs ?? nowMs].map((ms) => stamp(ms, clock).slice(11, 21));
  const long = `${times > 1 ? `${times} times in` : "for"} ${durationText((toMs ?? nowMs) - fromMs)}`;
  if (absence.mayRun)
    return `${service} MAY STILL RUN on ${before}: the cluster has been unable to stop it since ${from}`;
  const was = absence.neverRan ? "failed to start" : "was";
  if (absence.deletedMs !== undefined)
    return `${service} since ${from} (${was} on ${before}); DELETED at ${stamp(absence.deletedMs, clock).slice(11, 21)}`;
  if (toMs === null)
    return `${service} ${long} and STILL DOWN, since ${from} (${was} on ${before})`;
  if (absence.endUnseen)
    return `${service} ${long} or more, from ${from} (${was} on ${before}); this node did not see it come back`;
  const more = absence.startUnseen ? " or more" : "";
  return `${service} ${long}${more}, ${from} to ${to} (${before === after ? `on ${before}` : `${before} -> ${after}`})`;
}

export function eventLines({ clock, events }: Timeline): string[] {
  return events.map(({ atMs, node, text }) => `  ${stamp(atMs, clock)} ${node.padEnd(8)} ${text}`);
}
