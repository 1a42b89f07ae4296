import { expect, test } from "bun:test";
import { cibOf, running, service } from "../clusters.ts";

test("without validation a node's type is read in any case, and the node can leave", () => {
  const resources = service("s");
  const cib = cibOf({ resources })
    .replace("pacemaker-4.0", "none")
    .replace('<node id="2"', '<node type="Member" id="2"');
  const cluster = running({ resources, cib });
  expect(cluster.world.where("s")).toEqual(["node2"]);
  cluster.machine("node2").shutDown();
  expect(cluster.runUntil(() => cluster.machine("node2").engine === null, 10_000)).toBe(true);
});
