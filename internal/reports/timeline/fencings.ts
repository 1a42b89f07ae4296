/** Who asked for the fencing of a node, and how it ended. */

import type { Line } from "./line.ts";
import { is, nodeOf } from "./line.ts";

/** The node that this line shows to be fenced successfully. */
export function fencedNode(line: Line): string | undefined {
  return is(line, "fencing-ended") && line.event.succeeded && line.event.action !== "on"
    ? line.event.node
    : undefined;
}

export interface Fencing {
  atMs: number;
  client: string;
  succeeded: boolean;
}

/** The fencing of a node that had begun and not ended at `report`, which is one of `lines`. */
export function fencingUnderWay(node: string, report: Line, lines: Line[]): Fencing | null {
  const index = lines.indexOf(report);
  const concerns = (line: Line): boolean =>
    is(line, "fencing-requested", "fencing-ended") &&
    line.event.node === node &&
    line.event.action !== "on";
  // A node that was out has not heard of the end.
  const last = lines
    .slice(0, index)
    .findLast((line) => concerns(line) || nodeOf(line, "engine-started") === report.node);
  if (!is(last, "fencing-requested")) return null;
  const end = lines
    .slice(index)
    .filter(concerns)
    .find((line) => is(line, "fencing-ended"));
  return { atMs: last.atMs, client: last.event.client, succeeded: end?.event.succeeded === true };
}
