/** An engine crashes during an operation, whose work a probe does not see yet. */
import { expect, test } from "bun:test";
import { CutOffOperations } from "../../../internal/node/cut-off.ts";
import { crash, deeds, fenced, machines, running, service, settle, standby } from "./stage.ts";

const changes = (list: string[]) => list.filter((deed) => !deed.startsWith("monitor"));

test("a start that was cut off is stopped before the service starts elsewhere", () => {
  const cluster = machines({ resources: service("s") });
  cluster.world.script("node2/s/start", { takesMs: 15_000 });
  cluster.powerOn();
  cluster.run(8_000);
  const done = deeds(cluster);
  cluster.world.script("node2/s/monitor", { rc: 7 });
  crash(cluster, "node2", () => standby(cluster, 2));
  settle(cluster);
  expect([changes(done), fenced(cluster)]).toEqual([["stop node2", "start node3"], []]);
});

test("a stop that was cut off is repeated", () => {
  const cluster = running({ resources: service("s") });
  cluster.world.script("node2/s/stop", { takesMs: 5_000 });
  standby(cluster, 2);
  cluster.run(2_000);
  const done = deeds(cluster);
  cluster.world.script("node2/s/monitor", { rc: 7 });
  crash(cluster, "node2");
  settle(cluster);
  expect([changes(done), fenced(cluster)]).toEqual([["stop node2", "start node3"], []]);
});

test("operations that have ended leave no doubt", () => {
  const cluster = running({ resources: service("s") });
  standby(cluster, 2);
  settle(cluster);
  const done = deeds(cluster);
  crash(cluster, "node2");
  settle(cluster);
  expect(changes(done)).toEqual([]);
});

test.each([
  ["start", 0, 0],
  ["migrate_from", 7, 1],
  ["promote", 0, 9],
  ["promote", 8, 8],
])("after a %s, the first probe's %d counts as %d", (action, rc, counts) => {
  const cutOff = new CutOffOperations({ inherited: new Map([["s", action]]), set: () => {} });
  const request = { resource: "s", action: "monitor", agent: { class: "lsb", type: "s" } };
  const probe = () => cutOff.end({ request, status: 0, rc } as never).rc;
  expect([probe(), probe()]).toEqual([counts, rc]);
});
