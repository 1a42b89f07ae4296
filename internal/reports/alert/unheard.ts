/**
 * The engines keep what is still to be reported in memory, so that is lost when all of them end. The first DC
 * afterwards may have been away during the outage. It therefore asks each node once about the end of its last run.
 */
import { z } from "zod";
import type { Incident } from "../timeline/mod.ts";

/** A node that has not answered by then is no longer asked. */
const ASKING_MS = 3_600_000;

export const Unheard = z.object({
  nodes: z.array(z.string()),
  /** The DC's last record before its start. It knows of every run that had ended by then. */
  afterMs: z.number(),
  startedMs: z.number(),
});
export type Unheard = z.infer<typeof Unheard>;

/** `answers` are by node. All witnesses describe the same event, so the fullest account is told, and no other. */
export function bestAccount(
  unheard: Unheard,
  answers: ReadonlyMap<string, Incident[]>,
  nowMs: number,
): { incidents: Incident[]; unheard: Unheard | undefined } {
  const downMs = (all: Incident[]): number =>
    all
      .flatMap(({ absences }) => absences)
      .reduce((sum, { fromMs, toMs }) => sum + (toMs ?? nowMs) - fromMs, 0);
  const [incidents = []] = [...answers.values()]
    .filter((all) => all.length > 0)
    .sort((a, b) => downMs(b) - downMs(a));
  const nodes = unheard.nodes.filter((node) => !answers.has(node));
  const isOver =
    incidents.length > 0 || nodes.length === 0 || Math.abs(nowMs - unheard.startedMs) > ASKING_MS;
  return { incidents, unheard: isOver ? undefined : { ...unheard, nodes } };
}
