/** Files of nodes, written by hand. */
import type { ClusterEvent } from "../../../../internal/foundations/events/mod.ts";
import {
  type NodeRecords,
  type Timeline,
  timelineFactsOf,
  timelineOf,
} from "../../../../internal/reports/timeline/mod.ts";

/** Ten seconds before a new year. */
export const BEGIN_MS = Date.UTC(2026, 11, 31, 23, 59, 50);
export const NOW_MS = BEGIN_MS + 600_000;

/** Seconds after the beginning, and the text. */
export type Said = [number, string];

export function logLine(localMs: number, text: string): string {
  const date = new Date(localMs);
  const stamp = `${date.toUTCString().slice(8, 11)} ${date.toISOString().slice(8, 23).replace("T", " ")}`;
  if (text.startsWith("[")) return `${stamp.slice(0, -4)} [7] host corosync notice  ${text}`;
  return `${stamp} host muster-engine [9] notice: ${text}`;
}

export function records(node: string, said: Said[], { offset = 0, aheadS = 0 } = {}): NodeRecords {
  return {
    node,
    cib: null,
    history: [],
    inputs: [],
    log: said.map(([s, text]) => logLine(BEGIN_MS + (s + offset + aheadS) * 1000, text)),
    clock: { nowMs: NOW_MS + aheadS * 1000, zone: [{ sinceMs: 0, offset }] },
  };
}

/** Seconds after the beginning, and the event. */
export type Story = [number, ClusterEvent][];

/** The event store of one engine. All resources are plain primitives. */
export function stored(node: string, story: Story): NodeRecords {
  const events = story.map(([s, event]) => ({
    atMs: BEGIN_MS + s * 1000,
    upMs: s * 1000,
    pid: 1,
    event,
  }));
  const ids = new Set(
    story.flatMap(([, event]) => (event.kind === "operation" ? event.resource : [])),
  );
  const resources = [...ids].map((id) => `<primitive id="${id}"/>`).join("");
  const cib = `<cib epoch="1"><configuration><resources>${resources}</resources></configuration></cib>`;
  return { ...records(node, []), cib, events };
}

export function operation(s: number, key: string, node: string, end = "ended: OK"): Said {
  return [s, `Operation ${key} on ${node} [${s}] ${end}`];
}

export function timeline(...parts: NodeRecords[]): Timeline {
  return timelineOf(timelineFactsOf(parts, NOW_MS));
}

/** `db 3-7`: away from the third second to the seventh. */
export function absences({ outages }: Timeline): string[] {
  const s = (ms: number | null): string => (ms === null ? "" : String((ms - BEGIN_MS) / 1000));
  return outages.flatMap((outage) =>
    outage.absences.map(({ service, fromMs, toMs }) => `${service} ${s(fromMs)}-${s(toMs)}`),
  );
}
