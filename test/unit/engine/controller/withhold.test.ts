/** Step 3 of "Why transitions may overlap": what is left out of a graph while one set is busy. */
import { expect, test } from "bun:test";
import type { Graph, Synapse, TiedSet } from "../../../../internal/engine/controller/graph.ts";
import { busyWith, withheldFrom } from "../../../../internal/engine/controller/withhold.ts";

/** Each action is written as `RESOURCE OPERATION`, with the places of the actions that it waits for. */
function withheldWhileBusy(busy: string, ...actions: [string, ...number[]][]): string[] {
  const sets = new Map<string, TiedSet>();
  const synapses = actions.map(([text, ...inputs], id) => {
    const [resource = "", operation] = text.split(" ");
    if (!sets.has(resource)) sets.set(resource, { members: [resource], follows: [] });
    const action = { id, kind: "rsc_op", operation, node: "node2", router: null, parameters: {} };
    return { id, actions: [action], inputs, set: sets.get(resource) } as unknown as Synapse;
  });
  const withheld = withheldFrom(
    { synapses, hasTiedSets: true } as Graph,
    busyWith(synapses.filter(({ set }) => set === sets.get(busy))),
    { name: "node1", isDueToLeave: false },
  );
  return actions.filter((_, id) => withheld.has(synapses[id]!)).map(([text]) => text);
}

test("what waits for a withheld action is withheld too, through any number of sets", () => {
  expect(
    withheldWhileBusy("disk", ["disk start"], ["db start", 0], ["web start", 1], ["mail start"]),
  ).toEqual(["disk start", "db start", "web start"]);
});

test("a set is withheld whole, so that nothing is stopped whose start has to wait", () => {
  expect(
    withheldWhileBusy("disk", ["disk start"], ["db stop"], ["db start", 0, 1], ["mail stop"]),
  ).toEqual(["disk start", "db stop", "db start"]);
});
