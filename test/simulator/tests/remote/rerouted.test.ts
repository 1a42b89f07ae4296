/** Services migrate live while their node's connection moves, and outlast that move by different times. */
import { expect, test } from "bun:test";
import { SuppressedActions } from "../../../../internal/engine/controller/suppressed.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, deeds, pairs, service, status } from "../clusters.ts";

const SERVICES = { a: 3_000, b: 10_000 };
const live = (id: string, meta = {}): string =>
  service(id, [], pairs("meta_attributes", `${id}-m`, { "allow-migrate": "true", ...meta }));
const placed = (node: string): string => place("a", node) + place("b", node);

const CASES = ["own", "stock"].flatMap((dialect) =>
  ["far1", "guest"].flatMap((node) => [
    [dialect, "node1", node, "migrate_to"],
    [dialect, node, "node1", "migrate_from"],
  ]),
);

test.each(CASES)(
  "the next driver does what is left of the migrations (%s daemon, %s to %s, slow %s)",
  (dialect, from, to, slow) => {
    const [moved, resource] = [from, to].includes("guest")
      ? ["vm", live("vm", { "remote-node": "guest" })]
      : ["far1", connectionTo("far1")];
    const resources = live("a") + live("b") + resource;
    const device = { pcmk_host_list: "node1 node2 node3 far1" };
    const constraints = placed(from) + place(moved, "node2");
    const cluster = new Site(1, cibOf({ resources, constraints, device }));
    for (const outpost of cluster.outposts) Object.assign(outpost, { dialect });
    cluster.run(10_000);
    const { world } = cluster;
    for (const [id, takesMs] of Object.entries(SERVICES))
      world.script(`*/${id}/${slow}`, { takesMs });
    const done: Record<string, string[]> = { a: [], b: [] };
    world.listeners.push(({ resource, action, node, rc }) => {
      if (rc === 0 && action !== "monitor") done[resource]?.push(`${action} ${node}`);
    });
    const input = `<constraints>${placed(to)}${place(moved, "node3")}</constraints>`;
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    cluster.run(40_000);
    const moves = [`migrate_to ${from}`, `migrate_from ${to}`, `stop ${from}`];
    expect(done).toEqual({ a: moves, b: moves });
    expect(
      cluster.log.filter((line) => /this node has no connection to remote|fencing/.test(line)),
    ).toEqual([]);
    expect(status(cluster)).not.toContain("fail-count");
    expect(world.violations).toEqual([]);
  },
  600_000,
);

test("a new DC moves no connection during a migration that the former one has begun", () => {
  const resources = live("a") + connectionTo("far1");
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const constraints = place("a", "far1") + place("far1", "node2");
  const cluster = new Site(1, cibOf({ resources, constraints, device }));
  Object.assign(cluster.remotes[0]!, { dialect: "stock" });
  cluster.run(10_000);
  cluster.world.script("far1/a/migrate_to", { takesMs: 15_000 });
  const done = deeds(cluster);
  for (const id of ["a", "far1"]) {
    cluster.cib("node3", { operation: "modify", scope: "constraints", input: place(id, "node3") });
    cluster.run(1_000);
  }
  const since = cluster.log.length;
  cluster.machine("node1").powerOff();
  cluster.run(60_000);
  const told = cluster.log.slice(since).join("\n");
  expect(told).toMatch(
    /Result of the migrate_to of a on far1: OK .*far1_migrate_to_0.*far1_stop_0/s,
  );
  const moves = done.filter((deed) => !deed.startsWith("monitor"));
  expect(moves).toEqual(["migrate_to far1", "migrate_from node3", "stop far1"]);
  expect(cluster.world.violations).toEqual([]);
});

/** What the DC begins, in order, when `a` moves while the guest's machine migrates for 5 s. */
function besideMachine(from: string, to: string, aTakesMs: number): string[] {
  const resources = live("a") + live("vm", { "remote-node": "guest" });
  const constraints = place("a", from) + place("vm", "node2");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  cluster.run(10_000);
  cluster.world.script("*/vm/migrate_to", { takesMs: 5_000 });
  cluster.world.script("*/a/migrate_to", { takesMs: aTakesMs });
  const since = cluster.log.length;
  const input = `<constraints>${place("a", to)}${place("vm", "node3")}</constraints>`;
  cluster.cib("node1", { operation: "modify", scope: "constraints", input });
  cluster.run(30_000);
  const told = cluster.log.slice(since).join();
  return told.match(/(?<=Initiating migrate_\w+ operation )\w+(?=_0)/g) ?? [];
}

const GUEST_MOVE = ["vm_migrate_to", "vm_migrate_from", "guest_migrate_to", "guest_migrate_from"];

test("nothing begins in a guest from its machine's departure until its next driver has connected", () => {
  const begun = besideMachine("node1", "guest", 2_000);
  expect(begun).toEqual(["a_migrate_to", ...GUEST_MOVE, "a_migrate_from"]);
});

test("a guest's machine waits for what is under way in it", () => {
  const begun = besideMachine("guest", "node1", 10_000);
  expect(begun).toEqual(["a_migrate_to", "a_migrate_from", ...GUEST_MOVE]);
});

test("a connection that has been let go of arrives whatever is pending on its node", () => {
  const resource = { id: "far1", provider: "pacemaker", type: "remote" };
  const steps = ["migrate_to", "migrate_from"].map((operation) => ({ operation, resource }));
  const graph = { actions: new Map(steps.entries()) };
  const suppressed = new SuppressedActions(graph as never, new Set(), new Set(["far1"]));
  expect(steps.map((step) => suppressed.has(step as never))).toEqual([true, false]);
});

test.each(["own", "stock"])(
  "a stop may wait behind a long start that the former DC has begun (%s daemon)",
  (dialect) => {
    const resources =
      service("a", ['name="start" interval="0" timeout="600s"']) + connectionTo("far1");
    const device = { pcmk_host_list: "node1 node2 node3 far1" };
    const constraints = place("a", "node3") + place("far1", "node2");
    const cluster = new Site(1, cibOf({ resources, constraints, device }));
    Object.assign(cluster.remotes[0]!, { dialect });
    cluster.run(10_000);
    cluster.world.script("far1/a/start", { takesMs: 200_000 });
    const done = deeds(cluster);
    const move = (id: string, node: string, thenMs: number): void => {
      cluster.cib("node3", { operation: "modify", scope: "constraints", input: place(id, node) });
      cluster.run(thenMs);
    };
    move("a", "far1", 1_000);
    move("far1", "node3", 1_000);
    cluster.machine("node1").powerOff();
    cluster.run(20_000);
    move("a", "node3", 200_000);
    expect(cluster.log.filter((line) => /in time|far1 will be fenced/.test(line))).toEqual([]);
    const moves = done.filter((deed) => !deed.startsWith("monitor"));
    expect(moves).toEqual(["stop node3", "start far1", "stop far1", "start node3"]);
    expect(cluster.world.violations).toEqual([]);
  },
  600_000,
);
