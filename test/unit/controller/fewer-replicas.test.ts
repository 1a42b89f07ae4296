import { expect, test } from "bun:test";
import { schedule } from "../../../internal/scheduler/mod.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";

test("a replica that stays has no orphan, also when the one that goes stands first in the status", () => {
  const site = new Site(1);
  site.run(12_000);
  const cib = site.machine("node1").node!.cib.clone();
  const stays = cib.first("status")!.child("node_state", "box-0")!;
  stays.remove();
  cib.first("status")!.append(stays);
  cib.descendants("podman")[0]!.set("replicas", "1");
  const { graph } = schedule(cib, { nowMs: site.queue.nowMs, forController: true });
  const ofOrphan = graph
    .descendants("rsc_op")
    .filter((op) => op.child("primitive", "db")?.has("long-id") === false)
    .map((op) => `${op.get("operation")} ${op.get("on_node")}`);
  expect(ofOrphan).toContain("stop box-1");
  expect(ofOrphan.filter((each) => each.endsWith("box-0"))).toEqual([]);
}, 120_000);
