import { expect, test } from "bun:test";
import { type Ring, spareLinks } from "../../internal/overview/mod.ts";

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
