import { expect, test } from "bun:test";
import { type Supposition, whatIf } from "../../../../internal/administration/pcs/mod.ts";
import { setNodePair, setPair } from "../../../../internal/reports/forecast/pairs.ts";
import {
  meta,
  type Paper,
  pairs,
  paperCluster,
  service,
  TIME,
  withRemote,
} from "../../../harness/paper-cluster.ts";

const DIES: Supposition = { kind: "node-dies", node: "node1" };

async function supposing(
  supposed: Supposition,
  hosts = "node1",
  more: Partial<Paper> = {},
  votes = "",
) {
  const device = `<primitive id="f" class="stonith" type="fence_test">${pairs("instance_attributes", `pcmk_host_list=${hosts}`)}</primitive>`;
  const resources = `<group id="g">${service("ip")}${service("web")}</group>${device}`;
  const cib = paperCluster({
    resources,
    properties: "",
    defaults: "resource-stickiness=1",
    ...more,
  });
  const forecast = await whatIf(cib, supposed, TIME, votes);
  if (!forecast.ok) throw new Error(forecast.error);
  const steps = forecast.value.steps.map(
    ({ action, resource, node }) => `${action} ${resource ?? "-"} ${node}`,
  );
  return { ...forecast.value, steps: steps.join(", ") };
}

test("standby: a group stops from its end, and its last member is away longest", async () => {
  const { steps, outages } = await supposing({ kind: "standby", node: "node1" });
  expect(steps).toBe("stop web node1, stop ip node1, start ip node2, start web node2");
  expect(outages.map(({ resource, duration }) => [resource, duration?.longestMs])).toEqual([
    ["web", 80_000],
    ["ip", 40_000],
  ]);
});

test("a node dies: it is fenced, and what ran there is away until it has started elsewhere", async () => {
  const { steps, outages } = await supposing(DIES);
  expect(steps).toBe("fence - node1, start ip node2, start web node2");
  expect(outages.map(({ from, to }) => `${from} ${to}`)).toEqual(["node1 node2", "node1 node2"]);
});

test("a node that no device can fence is not recovered", async () => {
  const { steps, outages, warnings } = await supposing(DIES, "node2");
  expect([steps, ...outages.map(({ to }) => to)]).toEqual(["", null, null]);
  expect(warnings.join()).toContain("No fence device can fence node1");
});

test("the second node to go takes the quorum along", async () => {
  const { steps, warnings } = await supposing({ kind: "node-dies", node: "node2" }, "node2", {
    event: (copy) => copy.confirmDown("node3"),
  });
  expect(steps).toContain("stop web node1, stop ip node1");
  expect(warnings.join()).toContain("no quorum");
});

test("a service fails: what comes after it restarts too", async () => {
  const { steps } = await supposing({ kind: "resource-fails", resource: "ip" });
  expect(steps).toBe("stop web node1, stop ip node1, start ip node1, start web node1");
});

test("names that do not exist are refused", async () => {
  await expect(supposing({ kind: "standby", node: "node9" })).rejects.toThrow("'node9'");
  await expect(supposing({ kind: "resource-fails", resource: "nope" })).rejects.toThrow("'nope'");
});

test("a device that no survivor may use fences nobody", async () => {
  const bans = [2, 3].map(
    (n) => `<rsc_location id="l${n}" rsc="f" node="node${n}" score="-INFINITY"/>`,
  );
  const { warnings } = await supposing(DIES, "node1", { constraints: bans.join("") });
  expect(warnings.join()).toContain("No fence device can fence node1");
});

test("a fence device that has failed is named", async () => {
  const { warnings } = await supposing(DIES, "node1", {
    event: ({ cib }) => {
      for (const entry of cib.descendants("lrm_rsc_op"))
        if (entry.get("operation_key") === "f_start_0") entry.set("rc-code", "1");
    },
  });
  expect(warnings.join()).toContain("Fence device f has failed");
});

test("with shutdown-lock, services wait for their node", async () => {
  const { steps } = await supposing({ kind: "node-stops", node: "node1" }, "node1", {
    properties: "shutdown-lock=true",
  });
  expect(steps).toBe("stop web node1, stop ip node1");
});

test.each([
  ["node1", true],
  ["node2", false],
])("a tie breaker, and %s dies: quorum lost is %p", async (node, lost) => {
  const votes =
    "Expected votes: 2\nTotal votes: 2\nQuorum: 2\nFlags: Quorate AutoTieBreaker\n1 1 NR node1\n2 1 NR node2";
  const { warnings } = await supposing({ kind: "node-dies", node }, node, {}, votes);
  expect(warnings.join().includes("no quorum")).toBe(lost);
});

test("fencing that is overdue is not taken for granted", async () => {
  const { unknowns } = await supposing({ kind: "standby", node: "node3" }, "node1", {
    event: (copy) => copy.loseNode("node1"),
  });
  expect(unknowns.join()).toContain("Whether node1 can be fenced");
});

test.each<[Supposition, boolean]>([
  [{ kind: "node-dies", node: "far" }, true],
  [{ kind: "node-dies", node: "far" }, false],
  [{ kind: "resource-fails", resource: "far" }, true],
])("a dead remote node stays away: %j, fencing %p", async (supposed, fencing) => {
  const paper = { ...withRemote(true), properties: `stonith-enabled=${fencing}` };
  const { steps, outages } = await supposing(supposed, "", paper);
  expect(steps).toMatch(fencing ? /^fence - far, stop far node\d$/ : /^stop far node\d$/);
  expect(outages.map(({ to }) => to)).toEqual([null, null]);
});

test("the service of a dead remote node moves once", async () => {
  const { outages } = await supposing({ kind: "node-dies", node: "far" }, "", withRemote());
  expect(outages.filter(({ resource }) => resource === "a")).toMatchObject([
    { from: "far", to: expect.stringMatching(/^node/) },
  ]);
});

test.each(["node1", "node2", "node3"])(
  "the instance that fails is the one promoted on %s",
  async (node) => {
    const { outages } = await supposing({ kind: "resource-fails", resource: "db" }, "", {
      resources: `<clone id="k">${meta("promotable=true")}${service("db")}</clone>`,
      properties: "stonith-enabled=false",
      event: (copy) => {
        copy.setAttribute(node, "master-db", "5");
        copy.settle();
      },
    });
    expect(outages.filter(({ part }) => part === "promoted")).toMatchObject([{ from: node }]);
  },
);

test.each<[Partial<Paper>, RegExp]>([
  [{}, /^$/],
  [
    {
      event: ({ cib }) => setPair(cib.byId("web")!, "meta_attributes", "is-managed", "false"),
    },
    /^node1 cannot shut down while it runs ip, web\b.*fenced/,
  ],
  [
    {
      event: ({ cib }) => setNodePair(cib, "node1", "instance_attributes", "maintenance", "on"),
    },
    /^node1 leaves without stopping ip, web\b/,
  ],
])("a shutdown warns of what it does not stop (%#)", async (paper, warning) => {
  const { warnings } = await supposing({ kind: "node-stops", node: "node1" }, "node1", paper);
  expect(warnings.join()).toMatch(warning);
});

test.each<[Supposition, boolean, string | null]>([
  [DIES, false, "guest"],
  [DIES, true, null],
  [{ kind: "resource-fails", resource: "vm" }, true, null],
])("what runs in a guest ends with it: %j, fencing %p", async (supposed, fencing, to) => {
  const { outages } = await supposing(supposed, "", {
    resources: `${service("vm", meta("remote-node=guest"), "block")}${service("db")}
      <primitive id="f" class="stonith" type="fence_test">${pairs("instance_attributes", "pcmk_host_list=node2")}</primitive>`,
    constraints: `<rsc_location id="l1" rsc="vm" node="node1" score="100"/>
      <rsc_location id="l2" rsc="db" node="guest" score="100"/>`,
    properties: `stonith-enabled=${fencing}`,
  });
  expect(outages.filter(({ resource }) => resource === "db")).toMatchObject([
    { from: "guest", to },
  ]);
});

test.each(["node-dies", "node-stops"] as const)(
  "%s: a node that the ring knows by its address takes its vote along",
  async (kind) => {
    const votes = "Total votes: 2\nQuorum: 2\n1 1 NR 192.0.2.1 (local)\n2 1 NR 192.0.2.2";
    const paper: Partial<Paper> = { event: (copy) => copy.confirmDown("node3") };
    const { steps, warnings } = await supposing({ kind, node: "node2" }, "node2", paper, votes);
    expect(steps).toContain("stop web node1");
    expect(warnings.join()).toContain("no quorum");
  },
);
