/** The paragraphs with which a report ends: what the services printed before they failed. */

import { now, readCib } from "../../command-support/cluster/mod.ts";
import { unpackStatus, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { printable, shell } from "../../foundations/base/mod.ts";
import { primitivesNamed } from "../../reports/forecast/mod.ts";
import { failuresOf, type Operation, type ServiceOutput } from "../../reports/status/mod.ts";
import { engineName } from "../incident/mod.ts";
import { askOutput, isAdministrator, lineText } from "./ask.ts";

const MOST_FAILURES = 3;
const MOST_LINES = 12;
/** Older lines would be mistaken for the cause. */
const BEFORE_MS = 600_000;

type Failure = Pick<Operation, "resource" | "node" | "action" | "at" | "durationMs">;

/** Of the latest of these failures. Empty for all but root and hacluster. */
export async function lastLines(failures: readonly Failure[]): Promise<string> {
  if (failures.length === 0 || !isAdministrator()) return "";
  const [self, working] = await Promise.all([engineName(), readState()]);
  const newestFirst = failures.toSorted((a, b) => b.at - a.at);
  const firstOfEach = (key: (failure: Failure) => string): Failure[] =>
    [...Map.groupBy(newestFirst, key).values()].map((same) => same[0]!);
  // Each resource gets a place before any gets a second.
  const all = [
    ...new Set([
      ...firstOfEach(({ resource }) => resource),
      ...firstOfEach(({ resource, node }) => `${resource} ${node}`),
    ]),
  ];
  const told = await Promise.all(
    all.slice(0, MOST_FAILURES).map(async (failure) => {
      const isOnline = working?.nodesByName.get(failure.node)?.online !== false;
      return { failure, output: await outputBefore(failure, self, isOnline) };
    }),
  );
  // A service that fails for the same reason on every node prints the same, but for times, ids and the node's name.
  const varying = new RegExp(
    [...told.map(({ failure }) => RegExp.escape(failure.node)), "\\d+"].join("|"),
    "g",
  );
  const same = Map.groupBy(told, ({ failure: { resource }, output: { lines, problems } }) => {
    const texts = lines.map(({ text }) => text.replace(varying, ""));
    return JSON.stringify([resource, [...new Set(texts)].sort(), problems]);
  });
  const paragraphs = [...same.values()].map((each) =>
    paragraph(
      each[0]!.failure,
      each[0]!.output,
      each.slice(1).map(({ failure }) => failure.node),
    ),
  );
  const next = all[MOST_FAILURES];
  if (next !== undefined)
    paragraphs.push(["", `There are more failures; see '${shell`muster logs ${next.resource}`}'.`]);
  return paragraphs
    .flat()
    .map((line) => `${printable(line)}\n`)
    .join("");
}

/** The same for the failures that the CIB has now: of one resource, group or clone, or of all. */
export async function lastLinesOf(id: string | null): Promise<string> {
  const working = await readState();
  if (working === null) return "";
  const ids = id === null ? null : primitivesNamed(working, id).map(({ xml }) => xml.id);
  return lastLines(failuresOf(working).filter(({ resource }) => ids?.includes(resource) ?? true));
}

async function readState(): Promise<WorkingSet | null> {
  const cib = await readCib();
  return cib.ok ? unpackStatus(cib.value, now()) : null;
}

async function outputBefore(
  { resource, node, at, durationMs }: Failure,
  self: string | null,
  isOnline: boolean,
): Promise<ServiceOutput> {
  const period = { fromMs: Math.max(0, at - BEFORE_MS), toMs: at + durationMs, untilFailure: true };
  // A report during an outage must not wait for the lost node.
  return isOnline
    ? askOutput({ resource, node, count: MOST_LINES, ...period }, self)
    : { lines: [], problems: ["the node is offline"] };
}

function paragraph(
  { resource, node, action }: Failure,
  { lines, problems }: ServiceOutput,
  alsoOn: string[],
): string[] {
  if (lines.length + problems.length === 0) return [];
  return [
    "",
    `Last lines of ${resource} on ${node}, where its ${action} failed ('${shell`muster logs ${resource}`}' shows more):`,
    ...lines.map(({ atMs, text }) => `  ${lineText(atMs, text)}`),
    ...problems.map((problem) => `  Cannot be read: ${problem}`),
    ...(alsoOn.length > 0 ? [`  It is the same on ${alsoOn.join(" and ")}.`] : []),
  ];
}
