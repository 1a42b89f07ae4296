/** A printed command says what it would cost, and is left out if that could be data. */
import { expect, test } from "bun:test";
import type { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { checked, explained } from "../../../harness/advice.ts";
import { meta, service } from "../../../harness/paper-cluster.ts";
import { addConstraint, guard, replicated } from "../../../harness/replicated.ts";
import { ban, inputOf } from "./cases.ts";

const vip = service("vip").replace("svc", "IPaddr2");
const prefer = (id: string, node: string, more = 'score="500"') =>
  `<rsc_location id="at-${id}" rsc="${id}" node="${node}" ${more}/>`;
const found = async (cib: Parameters<typeof checked>[0], kind: string) =>
  (await checked(cib)).find((each) => each.kind === kind);

test("a cleanup says that the resource would move back", async () => {
  const cib = replicated({
    resources: service("web", meta("migration-threshold=1")),
    constraints: prefer("web", "node2"),
    event(copy) {
      copy.failResource(copy.settle().resourcesById.get("web")!);
      copy.settle();
    },
  });
  expect((await found(cib, "failed-before"))?.next).toEndWith("web would move to node2.");
});

test("the end of a ban names the demotion, and is not advised while that node is behind", async () => {
  const scoring = (score: string) =>
    replicated({
      constraints: `${prefer("data-clone", "node2", 'score="INFINITY" role="Promoted"')}<rsc_location id="cli-ban-data-clone-on-node2" rsc="data-clone" role="Promoted" node="node2" score="-INFINITY"/>`,
      event: (copy) => copy.setAttribute("node2", "master-data", score),
    });
  expect(await found(scoring("10000"), "moved")).toMatchObject({
    fix: "pcs resource clear data-clone",
    next: expect.stringContaining("data would be demoted on node1; fs would move to node2"),
  });
  expect(await found(scoring("1000"), "moved")).toMatchObject({
    fix: "",
    command: [],
    next: expect.stringContaining("not in sync"),
  });
});

test("an address for readers is not tied to the primary", async () => {
  const any = '<rsc_colocation id="any" rsc="vip" with-rsc="data-clone" score="INFINITY"/>';
  const standby =
    '<rsc_colocation id="standby" rsc="vip" with-rsc="data-clone" with-rsc-role="Unpromoted" score="1000"/>';
  const basisOf = async (constraints: string) =>
    (await found(replicated({ resources: vip, constraints }), "colocation-misses-role"))?.basis;
  expect([await basisOf(any), await basisOf(any + standby)]).toEqual(["guessed", undefined]);
});

test("each node's own mount is no lost service", async () => {
  const constraints = ban("a", "node2") + ban("a", "node3") + ban("b", "node1") + ban("b", "node3");
  expect(
    await found(
      inputOf({ resources: service("a") + service("b"), constraints }).cib,
      "no-failover",
    ),
  ).toBeUndefined();
});

const scored = (value: string | null) => (copy: ClusterCopy) => {
  for (const node of ["node2", "node3"]) copy.setAttribute(node, "master-data", value);
};

test.each([
  ["DRBD's ban", ({ cib }: ClusterCopy) => addConstraint(cib, guard("node1"))],
  [
    "an unknown writer's ban",
    ({ cib }: ClusterCopy) => addConstraint(cib, guard("node1", "mirror")),
  ],
  ["negative scores", scored("-1000")],
  ["no scores", scored(null)],
])("with %s, the advice leads to the newest data", async (_, outdate) => {
  expect(await found(replicated({ event: outdate }), "no-failover")).toMatchObject({
    fix: "pcs resource explain data",
    next: expect.stringContaining("replication"),
  });
  const off = replicated({
    event(copy) {
      outdate(copy);
      copy.confirmDown("node1");
      copy.settle();
    },
  });
  for (const id of ["fs", "data"])
    expect(explained(off, id)[0]!.to_change).toEqual(["'pcs cluster start node1'"]);
});
