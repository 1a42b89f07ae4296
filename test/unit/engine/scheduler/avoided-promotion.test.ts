import { expect, test } from "bun:test";
import { printReport } from "../../../../internal/engine/health/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { factsOf, judge } from "../../../../internal/reports/status/mod.ts";
import { runningCluster } from "../../../harness/examples.ts";
import { TIME } from "../../../harness/paper-cluster.ts";

const FILE = `resources:
  cache-clone: {meta: {promotable: true}, clone: {cache: {agent: "ocf:pacemaker:Stateful"}}}
  address: {agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.60}, meta: {follow-network: true}}
constraints:
  colocation: [{resource: address, with: cache-clone, with-role: Promoted}]`;

/** The scores are those of Redis's agent. node1 is the primary. */
async function cluster(withoutNetwork: string[], file = FILE): Promise<ClusterCopy> {
  const copy = new ClusterCopy(await runningCluster(file), TIME);
  for (const [node, score] of Object.entries({ node1: "1000", node2: "1", node3: "1" }))
    copy.setAttribute(node, "master-cache", score);
  copy.settle();
  for (const node of withoutNetwork) copy.setAttribute(node, "#avoid-network-address", "0");
  for (const node of ["node1", "node2", "node3"])
    copy.setAttribute(
      node,
      "#check-network-address",
      withoutNetwork.includes(node) ? "failing" : "passing",
    );
  return copy;
}

async function successor(withoutNetwork: string[]): Promise<string[]> {
  const copy = await cluster(withoutNetwork);
  copy.setAttribute("node1", "standby", "on");
  return factsOf(copy.settle(), "").services.flatMap(({ promoted }) => promoted);
}

test.each([
  ["node2", "node3"],
  ["node3", "node2"],
])("if %s has lost the clients' network, the replica on %s is promoted", async (cut, other) => {
  expect(await successor([cut])).toEqual([other]);
});

test("if both have lost it, one is promoted all the same", async () => {
  expect(await successor(["node2", "node3"])).toHaveLength(1);
});

test.each([
  [["node1"], ["muster standby node1"]],
  [["node1", "node2"], ["muster standby node1"]],
  [["node1", "node2", "node3"], []],
  [["node2"], []],
])(
  "without the network on %p, the primary stays, and the status offers %p",
  async (cut, orders) => {
    const facts = factsOf((await cluster(cut)).settle(), "");
    expect(facts.services.flatMap(({ promoted }) => promoted)).toEqual(["node1"]);
    expect(judge(facts).findings.flatMap(({ lastResort }) => lastResort ?? [])).toEqual(orders);
  },
);

test.each([
  ["node1", "exit", ["muster standby node1"]],
  ["node1", "silent", []],
  ["node2", "exit", []],
] as const)(
  "if the clone's check fails on %s by %s, nothing moves, and the status offers %p",
  async (failing, code, orders) => {
    const file = FILE.replace(
      'Stateful"',
      'Stateful", meta: {health-check: "tcp://localhost:6379"}',
    );
    const copy = await cluster([], file);
    for (const node of ["node1", "node2", "node3"])
      copy.setAttribute(
        node,
        "#check-service-cache",
        printReport(
          node === failing
            ? { state: "failing", miss: { code, detail: "1" } }
            : { state: "passing" },
        ),
      );
    copy.setAttribute(failing, "#avoid-service-cache", "0");
    const facts = factsOf(copy.settle(), "");
    expect(facts.services.flatMap(({ promoted }) => promoted)).toEqual(["node1"]);
    expect(facts.resources.find(({ id }) => id === "cache")!.serving).toBe(failing !== "node1");
    expect(judge(facts).findings.flatMap(({ lastResort }) => lastResort ?? [])).toEqual([
      ...orders,
    ]);
  },
);

test("a single primary may be promoted where the address's follow-check fails so far", async () => {
  const file = FILE.replace("follow-network: true", "follow-check: /usr/bin/true");
  const copy = new ClusterCopy(await runningCluster(file), TIME);
  for (const [node, score] of Object.entries({ node1: "1000", node2: "1", node3: "-1" }))
    copy.setAttribute(node, "master-cache", score);
  copy.settle();
  copy.setAttribute("node1", "#check-service-address", "passing");
  copy.setAttribute("node2", "#avoid-service-address", "0");
  copy.setAttribute("node1", "master-cache", "-1");
  expect(factsOf(copy.settle(), "").services.flatMap(({ promoted }) => promoted)).toEqual([
    "node2",
  ]);
});

/** As with Galera: the address follows a check that passes only where an instance is promoted. */
test.each(["service", "network"])(
  "with several primaries, a node whose %s check fails is still promoted",
  async (check) => {
    const file = FILE.replace("promotable: true", "promotable: true, promoted-max: 3").replace(
      "follow-network: true",
      "follow-network: true, follow-check: /usr/bin/true",
    );
    const copy = new ClusterCopy(await runningCluster(file), TIME);
    for (const node of ["node1", "node2", "node3"])
      copy.setAttribute(node, "master-cache", node === "node2" ? "-1" : "100");
    copy.settle();
    for (const node of ["node1", "node3"])
      copy.setAttribute(node, "#check-service-address", "passing");
    copy.setAttribute("node2", `#avoid-${check}-address`, "0");
    copy.setAttribute("node2", "master-cache", "100");
    expect(factsOf(copy.settle(), "").services.flatMap(({ promoted }) => promoted)).toHaveLength(3);
  },
);
