import { expect, test } from "bun:test";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

test("a tool waits for fencing that takes longer than its own timeout", () => {
  const cluster = new GuardedCluster();
  const call = { node: "node2", action: "off", timeoutS: 20 };
  const input = `<primitive id="pdu" class="stonith" type="fence_dummy"><instance_attributes id="p">
    <nvpair id="p-hosts" name="pcmk_host_list" value="node2"/>
    <nvpair id="p-delay" name="pcmk_delay_base" value="60s"/></instance_attributes></primitive>`;
  cluster.ask("root", "cib", { operation: "create", scope: "resources", input });
  const answer = cluster.ask("root", "fence", call);
  cluster.run(30_000);
  expect(cluster.ask("root", "fenceHistory", {})).toContain('"state":"success"');
  expect(answer).toStartWith("0 ");
  expect(cluster.effects).toContainEqual(
    expect.objectContaining({ type: "set-timer", delayMs: 20_000 + Limits.fenceOvertimeMs }),
  );
});

test("a node is removed by its number, unless it is a member or the ACLs protect it", () => {
  const cluster = new GuardedCluster();
  const input = '<node id="9" uname="retired"/>';
  cluster.ask("root", "cib", { operation: "create", scope: "nodes", input });
  const remove = (user: string, nodeId: number) =>
    cluster.ask(user, "removeNode", { node: String(nodeId), nodeId });
  expect(remove("reader", 9)).toBe("4 Permission denied");
  expect(remove("root", 9)).toBe("0 {}");
  expect(cluster.copies().some((copy) => copy.includes("retired"))).toBe(false);
  expect(remove("root", 2)).toEndWith("Node node2 is a member of the cluster");
});

test("the DC's late answer to an earlier engine does not pass for the end of fencing", () => {
  const cluster = new GuardedCluster();
  const input = `<primitive id="pdu" class="stonith" type="fence_dummy"><instance_attributes id="p">
    <nvpair id="p-hosts" name="pcmk_host_list" value="node2"/></instance_attributes></primitive>`;
  cluster.ask("root", "cib", { operation: "create", scope: "resources", input });
  cluster.ask("reader", "waitIdle", {});
  const tokens = cluster.effects.flatMap((each) =>
    each.type === "set-timer" && each.id.startsWith("wait:") ? [each.id] : [],
  );
  const machine = cluster.machine("node1");
  machine.killEngine();
  machine.startEngine();
  cluster.run(5_000);
  const answers: boolean[] = [];
  const call = { node: "node2", action: "off", delayS: 5 };
  machine.request("fence", call, ({ ok }) => answers.push(ok));
  cluster.say({ kind: "idle", tokens });
  expect([tokens.length, answers]).toEqual([1, []]);
  cluster.run(20_000);
  expect(answers).toEqual([true]);
});
