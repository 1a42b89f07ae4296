/** An engine crashes during an operation, whose work a probe does not see yet. */
import { expect, test } from "bun:test";
import { OpStatus } from "../../../../internal/engine/executor/mod.ts";
import { CutOffOperations } from "../../../../internal/engine/node/history/cut-off.ts";
import { Journal } from "../../../../internal/engine/node/journal.ts";
import {
  cibOf,
  crash,
  deeds,
  fenced,
  machines,
  pairs,
  running,
  service,
  settle,
  standby,
} from "../clusters.ts";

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

test("a start that timed out stays in doubt until its stop", () => {
  const notes = new Map<string, unknown>();
  const engine = () =>
    new CutOffOperations(
      new Journal(new Map(notes), (effect) => {
        if (effect.type === "note") notes.set(effect.key, effect.value);
      }),
      () => 0,
    );
  const request = { resource: "s", agent: { class: "lsb" }, startDelayMs: 0, timeoutMs: 1 };
  const result = (action: string, status: number, rc: number) =>
    ({ request: { ...request, action }, status, rc }) as never;
  const first = engine();
  first.begin({ ...request, action: "start" } as never);
  first.end(result("start", OpStatus.TIMEOUT, 1));
  expect(engine().end(result("monitor", OpStatus.DONE, 7)).rc).toBe(1);
  first.end(result("stop", OpStatus.DONE, 0));
  expect(engine().end(result("monitor", OpStatus.DONE, 7)).rc).toBe(7);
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

test("a service that has migrated is not restarted for the stop on its source", () => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("s", [], meta) });
  cluster.world.script("node2/s/stop", { takesMs: 3_000 });
  standby(cluster, 2);
  cluster.run(1_500);
  const done = deeds(cluster);
  crash(cluster, "node2");
  expect([changes(done), cluster.world.where("s")]).toEqual([[], ["node3"]]);
});

test("an engine that returns much later does not disturb the service's new place", () => {
  const cluster = running({ resources: service("s"), properties: { "stonith-enabled": "false" } });
  cluster.world.script("node2/s/stop", { takesMs: 5_000 });
  standby(cluster, 2);
  cluster.run(2_000);
  cluster.machine("node2").killEngine();
  cluster.world.kill("node2", "s");
  cluster.run(150_000);
  const done = deeds(cluster);
  cluster.machine("node2").startEngine();
  cluster.run(20_000);
  expect([changes(done), cluster.world.where("s")]).toEqual([[], ["node3"]]);
});

test.each(["ignore", "block", "stop", "fence"])(
  "a default of on-fail=%s does not apply",
  (word) => {
    const setting = { resources: service("s") };
    const defaults = `<op_defaults>${pairs("meta_attributes", "d", { "on-fail": word })}</op_defaults>`;
    const cib = cibOf(setting).replace("</configuration>", `${defaults}</configuration>`);
    const cluster = running({ ...setting, cib });
    cluster.world.script("node2/s/stop", { takesMs: 5_000 });
    standby(cluster, 2);
    cluster.run(2_000);
    cluster.world.kill("node2", "s");
    const done = deeds(cluster);
    crash(cluster, "node2");
    expect([changes(done), fenced(cluster)]).toEqual([["stop node2", "start node3"], []]);
  },
);

test.each([
  ["start", 0, 0],
  ["migrate_from", 7, 1],
  ["promote", 0, 9],
  ["promote", 8, 8],
])("after a %s, the first probe's %d counts as %d", (action, rc, counts) => {
  const journal = new Journal(new Map([["under-way/s", { action, untilMs: 1 }]]), () => {});
  const cutOff = new CutOffOperations(journal, () => 0);
  const request = { resource: "s", action: "monitor", agent: { class: "lsb", type: "s" } };
  const probe = () => cutOff.end({ request, status: 0, rc } as never).rc;
  expect([probe(), probe()]).toEqual([counts, rc]);
});
