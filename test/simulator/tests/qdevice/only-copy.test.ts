/** In a split of a pair, a node that could not take over the promoted role lets its peer win. */
import { describe, expect, test } from "bun:test";
import { fenced, pairs, running, type Setting, settle } from "../clusters.ts";

const clone = (id: string, agent: string): string =>
  `<clone id="${id}-clone">${pairs("meta_attributes", `${id}-meta`, { promotable: "true" })}
  <primitive id="${id}" class="ocf" ${agent}/></clone>`;
const OURS = clone("db", 'provider="muster" type="postgresql"');
const OTHER = clone("db", 'provider="linbit" type="drbd"');
const SECOND = clone("second", 'provider="linbit" type="drbd"');

type Attributes = Record<string, string>;

describe.each<[string, Partial<Setting>]>([
  ["with an arbitrator", { qdevice: "ffsplit", packets: true }],
  ["without one", { twoNode: true }],
])("%s", (_, quorum) => {
  test.each<[string, string, Attributes, string]>([
    ["catches up", OURS, { "master-db": "900", "db-lag": "behind 0" }, "node1"],
    ["is not connected", OURS, { "master-db": "1000", "db-lag": "disconnected" }, "node1"],
    ["has no promotion score", OTHER, {}, "node1"],
    ["has a negative one", OTHER, { "master-db": "-1000" }, "node1"],
    ["is in sync", OURS, { "master-db": "1000", "db-lag": "in-sync 0" }, "node2"],
    ["has a score", OTHER, { "master-db": "10" }, "node2"],
    ["has the only copy of another service", OTHER + SECOND, { "master-second": "10" }, "node2"],
  ])("node2 is promoted, and node1 %s", (_, resources, ofFirst, loser) => {
    const cluster = running({ nodes: 2, resources, ...quorum });
    const ofSecond = { "master-db": "1001", "db-lag": "primary" };
    for (const [node, values] of Object.entries({ node2: ofSecond, node1: ofFirst })) {
      for (const [name, value] of Object.entries(values))
        cluster.call(node, "attributeUpdate", { name, node, value });
      settle(cluster);
    }
    expect(cluster.world.isPromoted("node2", "db")).toBe(true);
    cluster.ring.partition([[1], [2]]);
    cluster.run(30_000);
    expect(fenced(cluster)).toEqual([loser]);
  });
});
