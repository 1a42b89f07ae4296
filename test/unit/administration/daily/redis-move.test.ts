/** Redis's agent never renews a score, so a primary that has been restarted keeps 1000 after a move. */
import { expect, test } from "bun:test";
import { DAILY_COMMANDS } from "../../../../internal/administration/daily/mod.ts";
import { snapshotOf } from "../../../../internal/administration/work/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { ActingCluster } from "../../../harness/acting-cluster.ts";
import { runningCluster } from "../../../harness/examples.ts";
import { TIME } from "../../../harness/paper-cluster.ts";

async function planMove(...files: string[]) {
  const cib = await runningCluster(...files);
  const [primary] = snapshotOf(cib, TIME, "node1").facts.services[0]!.servesOn;
  const others = ["node1", "node2", "node3"].filter((node) => node !== primary);
  const copy = new ClusterCopy(cib, TIME);
  copy.setAttribute(primary!, "master-redis", "1000");
  for (const node of others) copy.setAttribute(node, "master-redis", "1");
  const cluster = new ActingCluster(copy.cib);
  cluster.settle();
  const now = snapshotOf(cluster.cib, TIME, "node1");
  expect(now.facts.services[0]!.servesOn).toEqual([primary!]);
  return DAILY_COMMANDS.move.plan(now, { args: ["redis", others[0]!], waitS: 600 });
}

test.each(["address: 10.0.0.8", "balancer-port: 62000"])(
  "the example with %s can be moved",
  async (word) => {
    expect((await planMove(`services: {redis: {kind: redis, ${word}}}`)).stages).toHaveLength(1);
  },
);

test("without its stickiness, the move is refused before it begins", async () => {
  const planned = planMove(
    "services: {redis: {kind: redis, address: 10.0.0.8}}",
    'resources: {redis-address: {agent: "ocf:heartbeat:IPaddr2", meta: {resource-stickiness: 100}}}',
  );
  await expect(planned).rejects.toThrow("would move straight back");
});
