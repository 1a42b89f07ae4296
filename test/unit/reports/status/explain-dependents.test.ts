import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { type Explanation, explainResource } from "../../../../internal/reports/explain/mod.ts";
import { meta, type Paper, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

function explained(paper: Paper): Explanation {
  const { working } = schedule(paperCluster(paper), { ...TIME, explain: true });
  return explainResource(working, "db", "node1")[0]!;
}

test.each([
  '<rsc_order id="c" first="ip" then="k" then-action="promote"/>',
  '<rsc_colocation id="c" rsc="k" rsc-role="Promoted" with-rsc="ip" score="INFINITY"/>',
])("a promotion that needs a disabled resource: %s", (constraints) => {
  const { remarks, to_change } = explained({
    resources: `<clone id="k">${meta("promotable=true")}${service("db")}</clone>
      ${service("ip", meta("target-role=Stopped"))}`,
    constraints,
    event: (copy) => {
      for (const n of [1, 2, 3]) copy.setAttribute(`node${n}`, "master-db", "5");
      copy.settle();
    },
  });
  expect(remarks.join()).toMatch(/No instance will be promoted: .*'ip'.*constraint 'c'/);
  expect(to_change).toEqual(["'pcs resource enable ip'"]);
});

test.each([
  ["db", "it has failed on node2 (monitor: Not running)"],
  ["ip", "'ip' has failed on node1 (monitor: Not running); db is ordered after 'ip'"],
])("a restart after a failure of %s has its own reason", (id, why) => {
  const { summary } = explained({
    resources: service("ip") + service("db"),
    constraints: '<rsc_order id="c" first="ip" then="db"/>',
    event: (copy) => copy.failResource(copy.settle().resourcesById.get(id)!),
  });
  expect(summary).toEndWith(`will be restarted there: ${why}.`);
});

test.each([
  ["an instance", `<clone id="k">${service("db")}</clone>`],
  ["a group", `<group id="k">${service("db")}</group>`],
])("the stop of %s waits for an unmanaged member of a group", (_, first) => {
  const { summary, to_change } = explained({
    resources: `${first}<group id="g">${service("fs")}${service("ip", meta("is-managed=true"))}</group>`,
    constraints: `<rsc_order id="o" first="k" then="g"/>
      <rsc_colocation id="c" rsc="g" with-rsc="k" score="INFINITY"/>`,
    event: (copy) => {
      copy.cib.byId("ip", "primitive")!.descendants("nvpair")[0]!.set("value", "false");
      copy.setAttribute("node1", "standby", "on");
      copy.settle();
    },
  });
  expect(summary).toContain("must stop first");
  expect(to_change).toEqual([
    expect.stringMatching(/ip would move to node2: 'pcs resource manage ip'$/),
  ]);
});
