/** What `--wait` waits for. */
import { expect, test } from "bun:test";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import {
  isAtRest,
  setNodePair,
  setPair,
  touchedSince,
} from "../../../../internal/reports/forecast/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

/** `slow` has failed on node3, and is being recovered. `front` runs with `web` on node1. */
function busy(independent = true): Element {
  return paperCluster({
    properties: `stonith-enabled=false independent-recovery=${independent}`,
    resources: service("web") + service("front") + service("slow"),
    constraints: `<rsc_colocation id="c" rsc="front" with-rsc="web" score="INFINITY"/>
      <rsc_location id="l" rsc="slow" node="node3" score="10"/>`,
    event: (copy) => copy.failResource(copy.settle().resourcesById.get("slow")!),
  });
}

function touchedBy(change: (cib: Element) => void, independent = true) {
  const [before, now] = [busy(independent), busy(independent)];
  now.first("configuration")!.replaceWith(before.first("configuration")!.clone());
  change(now);
  return touchedSince(before, now, TIME, [])?.sort() ?? null;
}

const disable = (cib: Element) =>
  setPair(cib.byId("web", "primitive")!, "meta_attributes", "target-role", "Stopped");
const standby = (node: string) => (cib: Element) =>
  setNodePair(cib, node, "instance_attributes", "standby", "on");

test("a change touches what the cluster then treats otherwise", () => {
  expect(touchedBy(disable)).toEqual(["front", "web"]);
  expect(touchedBy(standby("node1"))).toEqual(["front", "web"]);
  expect(touchedBy(standby("node3"))).toEqual(["slow"]);
  expect(touchedBy(disable, false)).toBeNull();
});

test("a change that moves nothing waits for nothing, and a repeated command for everything", () => {
  const note = (cib: Element) => setNodePair(cib, "node1", "instance_attributes", "rack", "1");
  expect(touchedBy(note)).toEqual([]);
  expect(touchedBy(() => {})).toBeNull();
});

test("what the cluster has begun before the command looks again still counts as touched", () => {
  const [before, now] = [busy(), busy()];
  standby("node1")(now);
  for (const state of now.first("status")!.elements()) state.first("lrm")?.remove();
  expect(touchedSince(before, now, TIME, [])?.sort()).toEqual(["front", "web"]);
});

test("a resource is at rest while an unrelated one is not, but only with the property", () => {
  expect(isAtRest(busy(), TIME, ["web"])).toBe(true);
  expect(isAtRest(busy(), TIME, ["web", "slow"])).toBe(false);
  expect(isAtRest(busy(false), TIME, ["web"])).toBe(false);
  const stopping = busy();
  setPair(stopping.byId("front", "primitive")!, "meta_attributes", "target-role", "Stopped");
  expect(isAtRest(stopping, TIME, ["web"])).toBe(false);
});
