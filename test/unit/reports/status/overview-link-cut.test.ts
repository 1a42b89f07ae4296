import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import {
  type Ring,
  runsOnWhenCutOff,
  spareLinks,
  withNodeNames,
} from "../../../../internal/reports/status/mod.ts";
import { paperCluster, TIME } from "../../../harness/paper-cluster.ts";

const SPREAD = { medianMs: 0, p99Ms: 0, maxMs: 0 };

/** Three nodes and a quorum device, seen from node1, with the node that each link misses. */
function ringMissing(missed: string[]): Ring {
  return {
    id: "1.1",
    nodeId: 1,
    quorate: true,
    flags: [],
    votes: { expected: 4, highestExpected: 4, total: 4, needed: 3 },
    members: ["Qdevice", "node1", "node2", "node3"].map((name, nodeId) => ({
      nodeId,
      name,
      votes: 1,
    })),
    links: missed.map((name, link) => ({
      link,
      address: "",
      peers: ["node2", "node3"].map((node) => ({ node, address: "", connected: node !== name })),
    })),
    timing: { tokenRotation: SPREAD, lateness: SPREAD },
  };
}

test.each<[string, string[], (number | undefined)[]]>([
  ["node2", [""], [undefined, undefined]],
  ["node2", ["", ""], [1, 1]],
  ["node2", ["", "node2"], [undefined, undefined]],
  ["node2", ["", "node3"], [1, undefined]],
  ["node1", ["", "node2", "node3"], [2, 1]],
])("%s loses link 0, of links that miss %j", (node, missed, links) => {
  expect(spareLinks(ringMissing(missed), node, 0).map(({ link }) => link)).toStrictEqual(links);
});

test.each<[string, string[], boolean]>([
  ["stonith-enabled=false", ["2Node"], true],
  ["stonith-enabled=false no-quorum-policy=ignore", [], true],
  ["stonith-enabled=false no-quorum-policy=freeze", [], true],
  ["stonith-enabled=false", [], false],
  ["stonith-enabled=true", ["2Node"], false],
])("a node that is cut off with %s and %j runs on: %p", (properties, flags, runsOn) => {
  const working = unpackStatus(paperCluster({ resources: "", properties }), TIME);
  expect(runsOnWhenCutOff(working, { ...ringMissing([]), flags })).toBe(runsOn);
});

test("members and their links go by the engine's names", () => {
  const ring = withNodeNames(ringMissing(["", "node3"]), [{ nodeId: 3, name: "db" }]);
  expect(spareLinks(ring, "node1", 0)).toStrictEqual([
    { peer: "node2", link: 1 },
    { peer: "db", link: undefined },
  ]);
});
