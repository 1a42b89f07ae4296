/** What the ACLs hide from a user raises no alarm. */
import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import {
  factsOf,
  judgePartialView,
  type Overview,
} from "../../../../internal/reports/status/mod.ts";
import {
  meta,
  pairs,
  paperCluster,
  promotableService,
  TIME,
} from "../../../harness/paper-cluster.ts";

const device = (id: string, hosts: string): string =>
  `<primitive id="${id}" class="stonith" type="fence_test">${pairs("instance_attributes", `pcmk_host_list=${hosts}`)}</primitive>`;
const CLONE = `<clone id="k">${meta("promotable=true")}${promotableService("a")}</clone>`;

function seenWithout(isHidden: (id: string, name: string) => boolean, hosts = "node3"): Overview {
  const cib = paperCluster({
    resources: CLONE + device("f1", "node1,node2") + device("f2", hosts),
    properties: "",
    node: () => pairs("instance_attributes", "master-a=1"),
  });
  const hidden = [...cib.walk()].filter(({ id, name }) => isHidden(id, name));
  for (const each of hidden) each.remove();
  return judgePartialView(factsOf(unpackStatus(cib, TIME), "node1"));
}

const kinds = ({ findings }: Overview): string[] => findings.map(({ kind }) => kind);

test("a hidden clone neither runs twice nor is promoted everywhere", () => {
  const seen = seenWithout((id) => id === "k");
  expect(kinds(seen)).toEqual(["partial-view"]);
  const { instances } = seen.resources.find(({ id }) => id === "a")!;
  expect(instances.map(({ state }) => state)).toEqual(["started", "started", "started"]);
});

test("hidden fence devices are not missing", () => {
  expect(kinds(seenWithout((id) => id === "f1" || id === "f2"))).toEqual(["partial-view"]);
  const seen = seenWithout((id, name) => id === "f2" && name === "primitive");
  expect(seen.fencing.targets.map(({ fenceable }) => fenceable)).toEqual(["yes", "yes", "unknown"]);
});

test("a node that the visible devices leave out is still named", () => {
  expect(kinds(seenWithout((id) => id === "k", "node1"))).toEqual(["unfenceable", "partial-view"]);
});
