import { z } from "zod";
import { Fencing, Moment, NodeState, Overview, ResourceState } from "./model.ts";

export const Change = Overview.pick({
  engine: true,
  health: true,
  verdict: true,
  quorate: true,
  dc: true,
  cibVersion: true,
})
  .extend({
    at: Moment,
    nodes: z.array(NodeState).describe("The entries that are new or have changed"),
    resources: z.array(ResourceState).describe("The entries that are new or have changed"),
    fencing: Fencing.shape.history,
    gone: z.object({ nodes: z.array(z.string()), resources: z.array(z.string()) }),
  })
  .meta({ id: "Change" });
export type Change = z.infer<typeof Change>;

/** Null where nothing differs but the ring's timing and the days, which never rest. */
export function changeBetween(before: Overview, after: Overview, at: number): Change | null {
  if (withoutTiming(before) === withoutTiming(after)) return null;
  const { engine, health, verdict, quorate, dc, cibVersion } = after;
  const nodeNames = ({ nodes }: Overview): string[] => nodes.map(({ name }) => name);
  const resourceIds = ({ resources }: Overview): string[] => resources.map(({ id }) => id);
  return {
    at,
    engine,
    health,
    verdict,
    quorate,
    dc,
    cibVersion,
    nodes: onlyIn(after.nodes, before.nodes),
    resources: onlyIn(after.resources, before.resources),
    fencing: onlyIn(after.fencing.history, before.fencing.history),
    gone: {
      nodes: onlyIn(nodeNames(before), nodeNames(after)),
      resources: onlyIn(resourceIds(before), resourceIds(after)),
    },
  };
}

function withoutTiming(overview: Overview): string {
  return JSON.stringify({ ...overview, days: null, ring: { ...overview.ring, timing: null } });
}

function onlyIn<T>(these: T[], others: T[]): T[] {
  const known = new Set(others.map((each) => JSON.stringify(each)));
  return these.filter((each) => !known.has(JSON.stringify(each)));
}
