import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import {
  meta,
  pairs,
  paperCluster,
  promotableService,
  service,
  TIME,
} from "../../../harness/paper-cluster.ts";
import { addConstraint } from "../../../harness/replicated.ts";

test("a ban on promotion is named, and the node with the newest data is to be started", () => {
  // As DRBD's handler writes it when node1 has lost its peers.
  const constraints = `<rsc_location id="drbd-fence-by-handler-r0-k" rsc="k">
    <rule id="r" role="Promoted" score="-INFINITY">
    <expression id="e" attribute="#uname" operation="ne" value="node1"/></rule></rsc_location>`;
  const cib = paperCluster({
    resources: `<clone id="k">${meta("promotable=true")}${promotableService("db")}</clone>`,
    constraints,
    node: () => pairs("instance_attributes", "master-db=10"),
    event: (copy) => {
      copy.confirmDown("node1");
      copy.settle();
    },
  });
  const { working } = schedule(cib, { ...TIME, explain: true });
  const [one] = explainResource(working, "db", "node2");
  expect(one?.remarks).toContain(
    "No instance will be promoted: constraint 'drbd-fence-by-handler-r0-k' forbids promotion on node2.",
  );
  expect(one?.to_change).toEqual(["'pcs cluster start node1'"]);
}, 60_000);

test("a clone that must be promoted first, and is not promotable, is named", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${service("db")}</clone>${service("ip")}`,
    constraints:
      '<rsc_colocation id="c" rsc="ip" with-rsc="k" with-rsc-role="Promoted" score="INFINITY"/>' +
      '<rsc_order id="o" first="k" first-action="promote" then="ip" then-action="start"/>',
  });
  const { working } = schedule(cib, { ...TIME, explain: true });
  expect(explainResource(working, "ip", "node1")[0]?.why).toContain(
    "'k' must be promoted first (constraint 'o'), but it is not promotable",
  );
});

test("the ban that stops a primary is named", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${meta("promotable=true")}${promotableService("db")}</clone>`,
    constraints: '<rsc_location id="home" rsc="k" role="Promoted" node="node1" score="100"/>',
    node: () => pairs("instance_attributes", "master-db=10"),
  });
  addConstraint(cib, '<rsc_location id="keep-off" rsc="k" node="node1" score="-INFINITY"/>');
  const { working } = schedule(cib, { ...TIME, explain: true });
  expect(JSON.stringify(explainResource(working, "db", null))).toMatch(
    /no node is left for it \([^"]*keep-off/,
  );
});
