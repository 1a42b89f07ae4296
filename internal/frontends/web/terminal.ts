import { styleText } from "node:util";
import { printable } from "../../foundations/base/mod.ts";
import {
  type Finding,
  type Overview,
  type ResourceState,
  rowOf,
  type ServiceState,
} from "../../reports/status/mod.ts";
import { downtimeText, stamp } from "../../reports/timeline/mod.ts";
import { commandLine } from "./command-line.ts";
import { fillIn } from "./frame.ts";
import {
  causeFirst,
  counts,
  headline,
  idleState,
  inOrder,
  jobPhrase,
  machines,
  type State,
  TONES,
  type Tone,
} from "./summary.ts";

const COLORS = {
  ok: "green",
  busy: "cyan",
  warning: "yellow",
  critical: "red",
  notice: "dim",
} as const;
const GAP = 2;
const MOST_INCIDENTS = 10;
const MOST_DOWNTIMES = 3;

type Cell = { text: string; tone?: Tone };
export type Table = "services" | "resources";
export interface Screen {
  columns: number;
  rows: number;
  color: boolean;
  /** Seconds east of UTC at a moment, which is in seconds since 1970. Without it, times are in UTC. */
  localOffset?: (epochSeconds: number) => number;
}

/** The page's first screen as lines. Its table has the services, the resources on each node, or both. */
export function terminalLines(
  overview: Overview,
  screen: Screen,
  tables: Table[] = ["resources"],
): string[] {
  const { name, seenFrom, verdict, findings, resources } = overview;
  const [ofResources, ...tallies] = counts(overview);
  const shown = causeFirst(findings).slice(0, Math.max(1, screen.rows / 8));
  const lines: Cell[][] = [
    [{ text: `${name || "muster"}, seen from ${seenFrom}`, tone: "notice" }],
    [{ text: headline(overview), tone: verdict }],
    [
      {
        text: [
          (ofResources && tables[0] === "services" ? serviceCount(overview) : ofResources) ?? [],
          tallies,
        ]
          .flat()
          .join(", "),
      },
    ],
    [],
    ...shown.flatMap(findingLines),
    ...more(findings.length - shown.length),
  ];
  const recent = recentLines(overview, screen);
  if (recent.length > 0) lines.push(...(findings.length > 0 ? [[]] : []), ...recent);
  if (overview.engine === "running") {
    if (findings.length > 0 || recent.length > 0) lines.push([]);
    if (tables.includes("services"))
      lines.push(...serviceTable(overview), ...(tables.length > 1 ? [[]] : []));
    const room = Math.max(1, screen.rows - lines.length - 3);
    if (tables.includes("resources"))
      lines.push(
        ...placement(overview, inOrder(resources, overview, room).slice(0, room), screen.columns),
        ...more(resources.length - room),
      );
  }
  const paint = ({ text, tone }: Cell): string =>
    screen.color && tone
      ? styleText(COLORS[tone], printable(text), { validateStream: false })
      : printable(text);
  return lines.slice(0, screen.rows).map((cells) => cells.map(paint).join("").trimEnd());
}

function more(count: number): Cell[][] {
  return count > 0
    ? [[{ text: `and ${count} more ('muster top --once' prints all)`, tone: "notice" }]]
    : [];
}

function findingLines(found: Finding): Cell[][] {
  const { subject, severity, text, detail, next, fix } = found;
  const pointsToPage = rowOf(found)?.cause === "untold";
  return [
    [{ text: `* ${text}`, tone: severity }, { text: detail && ` (${detail})` }],
    [{ text: `  ${pointsToPage ? commandLine(["resource", "explain", subject]) : next}` }],
    ...(fix === "" ? [] : [[{ text: `  ${fix}` }]]),
  ];
}

function recentLines(
  { recent = [], recentLacks }: Overview,
  { rows, localOffset }: Screen,
): Cell[][] {
  if (recent.length === 0) return [];
  const count = recent.length === 1 ? "1 incident" : `${recent.length} incidents`;
  const shown = recent.slice(0, Math.min(MOST_INCIDENTS, Math.max(1, rows / 16)));
  const lines = shown.flatMap(({ atMs, cause, messages, ...down }) => {
    const absences = down.services ?? down.absences;
    const wasOut = ["no-quorum", "node-reset"].includes(messages?.cause.code ?? "");
    const offset = localOffset?.(Math.floor(atMs / 1000)) ?? 0;
    const downtimes = absences.slice(0, MOST_DOWNTIMES).map(downtimeText);
    if (absences.length > MOST_DOWNTIMES)
      downtimes.push(`and ${absences.length - MOST_DOWNTIMES} more`);
    return [
      `  ${stamp(atMs, { node: "", offset }).slice(11, 16)}  ${cause}`,
      `         ${downtimes.join("; ") || (wasOut ? "this node was out; the others know of any outage" : "no service was down")}`,
    ];
  });
  if (recentLacks)
    lines.push(
      `  No answer from ${recentLacks.join(", ")}, so outages may be missing or too short.`,
    );
  return [
    [
      { text: `Last 24 hours: ${count}`, tone: "warning" },
      { text: " ('muster incident timeline' has the details)", tone: "notice" },
    ],
    ...lines.map((text) => [{ text }]),
  ];
}

function serviceCount({ services, quorate }: Overview): string {
  if (!quorate && services.every(({ state }) => state !== "running"))
    return "no service runs here, and the other nodes cannot be seen";
  const wanted = services.filter(({ state }) => state !== "stopped");
  const serving = wanted.filter(({ state }) => state === "running");
  return `${serving.length} of ${wanted.length} services serve`;
}

function serviceTable({ services, resources, quorate }: Overview): Cell[][] {
  const rows = services.map((service): Cell[] => {
    const { name, state, servesOn, addresses, managed } = service;
    const on: Cell =
      state === "running"
        ? { text: servesOn.join(", "), tone: "ok" }
        : state === "down"
          ? { text: quorate ? "DOWN" : "NOT HERE", tone: "critical" }
          : { text: state, tone: "notice" };
    const isSpread = new Set(addresses.map(({ nodes }) => `${nodes}`)).size > 1;
    const shown = addresses.map(({ id, ip, nodes }) =>
      isSpread ? `${ip ?? id} (${nodes.join(", ") || "stopped"})` : (ip ?? id),
    );
    const timer = resources.find(({ id, jobs }) => jobs && service.resources.includes(id));
    const remark: Cell = managed
      ? ((timer && jobCell(timer)) ?? { text: "" })
      : { text: "not managed", tone: "notice" };
    return [{ text: name }, on, { text: shown.join(", ") }, { text: copiesText(service) }, remark];
  });
  const head = ["service", "on", "address", "copies", ""].map((text) => ({ text }));
  return rows.length === 0 ? [] : aligned([head, ...rows]);
}

function copiesText({ copies, promoted, state }: ServiceState): string {
  if (copies === undefined || state === "stopped") return "";
  const { running, configured, inSync } = copies;
  if (inSync === undefined) return `${running} of ${configured}`;
  const standbys = Math.max(0, running - promoted.length);
  const count = `${standbys} standby${standbys === 1 ? "" : "s"}`;
  return inSync === 0
    ? count
    : inSync === standbys
      ? `${count} in sync`
      : `${count}, ${inSync} in sync`;
}

function widthsOf(table: Cell[][]): number[] {
  return table[0]!.map((_, i) => GAP + Math.max(...table.map((row) => row[i]?.text.length ?? 0)));
}

function aligned(table: Cell[][]): Cell[][] {
  const widths = widthsOf(table);
  return table.map((row) =>
    row.map((cell, i) => ({ ...cell, text: cell.text.padEnd(widths[i]!) })),
  );
}

function stateCell(state: State | null | undefined, node?: string): Cell {
  return state ? { text: node ? `${node} ${state}  ` : state, tone: TONES[state] } : { text: "" };
}

function jobCell({ jobs: [job] = [] }: ResourceState): Cell | undefined {
  return job && { text: fillIn(jobPhrase(job), job.unit), tone: "notice" };
}

/** A column for each node; a list where the screen is too narrow for that. */
function placement(overview: Overview, resources: ResourceState[], columns: number): Cell[][] {
  const nodes = machines(overview);
  const table: Cell[][] = [
    [{ text: "" }, ...nodes.map(({ name }) => ({ text: name })), { text: "" }],
    [{ text: "" }, ...nodes.map(({ state }) => stateCell(state))],
    ...resources.map((each) => [
      { text: each.id },
      ...nodes.map(({ name }) =>
        stateCell(each.instances.find(({ node }) => node === name)?.state),
      ),
      jobCell(each) ?? stateCell(idleState(each)),
    ]),
  ];
  const widths = widthsOf(table);
  if (widths.reduce((a, b) => a + b) <= columns) return aligned(table);
  return resources.map((each) => [
    { text: each.id.padEnd(widths[0]!) },
    stateCell(idleState(each)),
    ...each.instances.map(({ node, state }) => stateCell(state, node)),
    jobCell(each) ?? { text: "" },
  ]);
}
