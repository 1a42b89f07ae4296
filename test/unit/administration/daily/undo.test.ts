/** `muster undo` of a change that has made a service, on a paper cluster. */
import { expect, test } from "bun:test";
import {
  carryOut,
  type DailySite,
  previewOrder,
  undoOrder,
} from "../../../../internal/administration/daily/mod.ts";
import { snapshotOf } from "../../../../internal/administration/work/mod.ts";
import { ActingCluster } from "../../../harness/acting-cluster.ts";
import { runningCluster } from "../../../harness/examples.ts";
import { TIME } from "../../../harness/paper-cluster.ts";
import { fakeRunner } from "../../../harness/runner.ts";

const SERVICE = `resources:
  disk: {agent: "ocf:pacemaker:Dummy"}
  shop: {agent: "ocf:pacemaker:Dummy"}
constraints:
  order: [{first: disk, then: shop}]`;

test("an undo stops what it deletes while its constraints still exist", async () => {
  const paper = new ActingCluster(await runningCluster(SERVICE));
  const [before, after] = [paper.cib.clone(), paper.cib.clone()];
  for (const each of [
    ...["disk", "shop"].map((id) => before.byId(id, "primitive")!),
    ...before.descendants("rsc_order"),
  ])
    each.remove();
  /** Each step of the cluster, and whether the order of the two was configured then. */
  const steps: [string, boolean][] = [];
  const now = () => {
    const isOrdered = paper.cib.descendants("rsc_order").length > 0;
    paper.settle();
    for (const step of paper.steps.splice(0)) steps.push([step.replace(/ node\d$/, ""), isOrdered]);
    return snapshotOf(paper.cib.clone(), { ...TIME, nowMs: paper.nowMs }, "node1");
  };
  const site: DailySite = {
    ...fakeRunner(
      () => paper.nowMs,
      (ms) => {
        paper.nowMs += ms;
      },
    ),
    env: paper.env,
    look: async () => now(),
    reload: async () => null,
    print() {},
    complain() {},
  };
  const change = { number: 7, first: 7, before, after, atMs: 0, guards: [] };
  const order = undoOrder(now(), change, [], false);
  const preview = await previewOrder({ ...site, findings: async () => [] }, now(), order, false);
  await carryOut(site, now(), preview, { waitS: 600, force: false });
  expect(steps).toEqual([
    ["stop shop", true],
    ["stop disk", true],
  ]);
  expect(paper.cib.byId("shop", "primitive")).toBeNull();
});
