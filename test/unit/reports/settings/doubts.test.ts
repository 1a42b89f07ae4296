/** A node that no sync has reached sends a file that differs from that of node1, which has taken part in one. */
import { expect, test } from "bun:test";
import { decide } from "../../../../internal/operations/sync/doubts.ts";

function objections(wasSynced: boolean) {
  const change = { path: "/etc/shop.conf", action: "replace" };
  const [listing, offer] = [
    { wasSynced, history: { base: {} } },
    { changes: [change], files: {} },
  ];
  const { refusals, doubts } = decide(
    new Map([["node1", { listing, changes: [change], spared: [], folders: [], offer }]]) as never,
    { name: "shop", programs: ["shop"], running: ["node2"] },
    { node: "node2", listing: { wasSynced: false } } as never,
    false,
  );
  return { refusals: refusals.length, doubts: doubts.length };
}

test("it is refused if that sync has succeeded, and asked if it has failed", () => {
  expect(objections(true)).toEqual({ refusals: 1, doubts: 0 });
  expect(objections(false)).toEqual({ refusals: 0, doubts: 1 });
});
