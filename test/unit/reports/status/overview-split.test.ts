import { expect, test } from "bun:test";
import { whatIf } from "../../../../internal/administration/pcs/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { type Forecast, predictSplit } from "../../../../internal/reports/status/mod.ts";
import { meta, pairs, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

const TWO_NODE = "Quorum: 1";
const TIE_BREAKER = "Quorum: 2\nFlags: AutoTieBreaker";
const OFF = "stonith-enabled=false";
const ON = "stonith-enabled=true";

/** `web` runs on node2. With `pair`, the quorum rule of two nodes, there is no node3. */
async function cut(
  node: string,
  properties: string,
  pair = "",
  device = "",
  hasArbitrator = false,
): Promise<Forecast> {
  const cib = paperCluster({
    resources: `${service("web", meta("priority=1"))}<clone id="k">${service("each")}</clone>
      <primitive id="f" class="stonith" type="fence_test">${pairs("instance_attributes", device)}</primitive>`,
    constraints: '<rsc_location id="l" rsc="web" node="node2" score="100"/>',
    properties,
    event: (copy) => {
      if (pair) copy.stopNode("node3");
      copy.settle();
    },
  });
  const votes = pair && `Expected votes: 2\nTotal votes: 2\n${pair}\n1 1 NR node1\n2 1 NR node2`;
  const own = await whatIf(cib, { kind: "peers-die", node }, TIME, votes);
  const theirs = await whatIf(cib, { kind: "node-dies", node }, TIME, votes);
  if (!own.ok || !theirs.ok) throw new Error(`no forecast for ${node}`);
  const working = unpackStatus(cib, TIME);
  const peers = working.nodes.flatMap(({ name, online }) => (online && name !== node ? name : []));
  return predictSplit(working, {
    node,
    peers,
    own: own.value,
    theirs: theirs.value,
    hasArbitrator,
  });
}

test.each([
  ["node1", "stop", TWO_NODE, 2],
  ["node2", "stop", TWO_NODE, 2],
  ["node1", "stop", TIE_BREAKER, 1],
  ["node1", "ignore", "", 2],
  ["node2", "freeze", "", 2],
  ["node1", "freeze", "", 1],
  ["node2", "stop", "", 1],
])("%s is cut off without fencing: %s %j", async (node, policy, pair, copies) => {
  const { twice, placement } = await cut(node, `${OFF} no-quorum-policy=${policy}`, pair);
  expect(placement.find(({ resource }) => resource === "web")?.nodes).toHaveLength(copies);
  expect(twice).toStrictEqual(copies > 1 ? ["web"] : undefined);
});

test.each([
  ["node1", "", TWO_NODE, "node2"],
  ["node2", "", TWO_NODE, "node2"],
  ["node2", "priority-fencing-delay=10", TWO_NODE, "node1"],
  ["node1", "", TIE_BREAKER, "node2"],
  ["node1", "", "", "node1"],
  ["node1", "no-quorum-policy=ignore", "", "node1"],
  ["node2", "no-quorum-policy=ignore priority-fencing-delay=10", "", "node2"],
])("%s is cut off with fencing: %s %j", async (node, properties, pair, fenced) => {
  const { steps } = await cut(node, `${ON} ${properties}`, pair);
  expect(steps.filter(({ action }) => action === "fence")).toMatchObject([{ node: fenced }]);
});

test("a delay protects a lone node from a majority too", async () => {
  const properties = `${ON} no-quorum-policy=ignore`;
  const { steps } = await cut("node2", properties, "", "pcmk_delay_base=node2:10");
  const fenced = steps.filter(({ action }) => action === "fence").map(({ node }) => node);
  expect(fenced.sort()).toEqual(["node1", "node3"]);
});

test("a delay protects its node, and the cost of the other outcome is told", async () => {
  const { warnings } = await cut("node2", ON, TWO_NODE, "pcmk_delay_base=node2:10");
  expect(warnings[0]).toContain("If node2 were fenced instead of node1, that would interrupt web");
});

test("with an arbitrator, the prediction names no race", async () => {
  const { warnings } = await cut("node1", "", TWO_NODE, "", true);
  expect(warnings[0]).toStartWith("The arbitrator would give its vote to one side");
});
