/** A node that no sync has reached sends a file that differs from that of node1, which has taken part in one. */
import { expect, test } from "bun:test";
import { decide } from "../../../../internal/operations/sync/doubts.ts";

function objections(running: string[]) {
  const change = { path: "/etc/shop.conf", action: "replace" };
  const offer = { changes: [change], files: {} };
  const other = { listing: { wasSynced: true }, changes: [change], spared: [], folders: [], offer };
  const { refusals, doubts } = decide(
    new Map([["node1", other]]) as never,
    { name: "shop", programs: ["shop"], running },
    { node: "node2", listing: { wasSynced: false } } as never,
    false,
  );
  return { refusals: refusals.length, doubts: doubts.length };
}

test("it is refused while it is idle, or node1 runs the service too", () => {
  for (const running of [["node1"], ["node1", "node2"], []])
    expect(objections(running)).toEqual({ refusals: 1, doubts: 0 });
});

test("it is asked if it has taken the service over, as after a first sync that failed on node1", () => {
  expect(objections(["node2"])).toEqual({ refusals: 0, doubts: 1 });
});
