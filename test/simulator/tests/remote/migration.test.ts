/** Live migrations between remote nodes. A hypervisor takes a machine in, whether or not the cluster is connected. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, deeds, fenced, pairs, service, settle } from "../clusters.ts";

const LIMIT_MS = 120_000;

/** `vm` prefers far1 to far2. */
function site(others = "", orders = "", dialect?: string): Site {
  const vm = service("vm", [], pairs("meta_attributes", "m", { "allow-migrate": "true" }));
  const remotes = (service("far1") + service("far2")).replaceAll("Dummy", "remote");
  const second = '<rsc_location id="second" rsc="vm" node="far2" score="50"/>';
  const device = { pcmk_host_list: "node1 node2 node3 far1 far2" };
  const constraints = place("vm", "far1") + second + orders;
  const cluster = new Site(1, cibOf({ resources: vm + remotes + others, constraints, device }));
  if (dialect !== undefined) Object.assign(cluster.remotes[0]!, { dialect });
  settle(cluster);
  return cluster;
}

test(
  "nothing migrates to a remote node before it is connected",
  () => {
    const cluster = site();
    const done = deeds(cluster);
    const moves = (): string[] => done.splice(0).filter((deed) => !deed.startsWith("monitor"));
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(30_000);
    expect(moves()).toEqual(["migrate_to far1", "migrate_from far2", "stop far1"]);
    cluster.remotes[0]!.powerOn();
    cluster.run(30_000);
    expect(moves()).toEqual(["migrate_to far2", "migrate_from far1", "stop far2"]);
    expect([fenced(cluster), cluster.world.violations]).toEqual([[], []]);
  },
  LIMIT_MS,
);

test(
  "a remote node whose connection is disabled is let go after the migration",
  () => {
    const cluster = site();
    const done = deeds(cluster);
    const off = pairs("meta_attributes", "off", { "target-role": "Stopped" });
    const input = `<primitive id="far1">${off}</primitive>`;
    cluster.cib("node1", { operation: "modify", scope: "resources", input });
    settle(cluster);
    expect(done).toEqual(["migrate_to far1", "migrate_from far2", "stop far1"]);
    expect(cluster.log.join()).toContain("Initiating stop operation far1_stop_0");
  },
  LIMIT_MS,
);

test(
  "what is ordered after a virtual machine runs on while that waits for a connection",
  () => {
    const order = '<rsc_order id="order" first="vm" then="user"/>';
    const cluster = site(service("user"), order + place("user", "node1"));
    const seen: string[] = [];
    cluster.world.listeners.push(({ resource, action }) => {
      if (resource === "user") seen.push(action);
    });
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(30_000);
    expect(cluster.world.where("vm")).toEqual(["far2"]);
    cluster.remotes[0]!.powerOn();
    cluster.run(30_000);
    expect(cluster.world.where("vm")).toEqual(["far1"]);
    expect(seen).not.toContain("stop");
  },
  LIMIT_MS,
);

test("an optional order after its connection does not hold a machine on a leaving node", () => {
  const cluster = site("", '<rsc_order id="order" first="far1" then="vm" kind="Optional"/>');
  const done = deeds(cluster);
  cluster.remotes[0]!.step({ type: "stop" });
  cluster.run(1_000);
  expect(done).toEqual(["migrate_to far1", "migrate_from far2", "stop far1"]);
  expect(cluster.log.join()).toContain("Initiating stop operation far1_stop_0");
});

test.each(["Optional", "Mandatory"])(
  "a machine leaves a node whose connection restarts, and after which it is ordered (%s)",
  (kind) => {
    const cluster = site("", `<rsc_order id="order" first="far1" then="vm" kind="${kind}"/>`);
    const port = pairs("instance_attributes", "p", { port: "3121" });
    const resources = `<resources><primitive id="far1">${port}</primitive></resources>`;
    const input = `<configuration>${resources}<constraints>${place("vm", "far2")}</constraints></configuration>`;
    cluster.cib("node1", { operation: "modify", scope: "configuration", input, allowCreate: true });
    cluster.run(5_000);
    expect(cluster.world.where("vm")).toEqual(["far2"]);
    expect(cluster.log.join()).not.toContain("never ran");
  },
);

/** Moves `vm` to far2, and with it a service after which a connection is ordered. */
function moveWithGateway(connection: string, orders = ""): { cluster: Site; done: string[] } {
  const bans = ["far1", "far2"].map(
    (node) =>
      `<rsc_location id="no-${node}" rsc="gate" node="${node}" score="-INFINITY" resource-discovery="never"/>`,
  );
  const home = '<rsc_location id="first" rsc="gate" node="node1" score="10"/>';
  const order = `<rsc_order id="gated" first="gate" then="${connection}"/>`;
  const cluster = site(service("gate"), bans.join("") + home + order + orders);
  const done = deeds(cluster);
  const input = `<constraints>${place("vm", "far2")}${place("gate", "node2")}</constraints>`;
  cluster.cib("node1", { operation: "modify", scope: "constraints", input, allowCreate: true });
  cluster.run(5_000);
  return { cluster, done };
}

test("no migrate_from runs without its migrate_to when the target's connection restarts", () => {
  const { cluster, done } = moveWithGateway("far2");
  expect(done.includes("migrate_from far2")).toBe(done.includes("migrate_to far1"));
  expect(cluster.world.violations).toEqual([]);
  expect(cluster.world.where("gate")).toEqual(["node2"]);
  expect(cluster.log.join()).not.toContain("never ran");
  expect(cluster.world.where("vm")).toEqual(["far2"]);
});

test("a machine leaves a node whose connection restarts because of another order", () => {
  const order = '<rsc_order id="order" first="far1" then="vm" kind="Optional"/>';
  const { cluster } = moveWithGateway("far1", order);
  expect(cluster.world.where("vm")).toEqual(["far2"]);
  expect(cluster.world.where("gate")).toEqual(["node2"]);
  expect(cluster.log.join()).not.toContain("never ran");
});

test(
  "a machine runs on while what it is ordered after waits for a connection",
  () => {
    const order = '<rsc_order id="order" first="disk" then="vm"/>';
    const spare = '<rsc_location id="spare" rsc="disk" node="node2" score="50"/>';
    const cluster = site(service("disk"), order + place("disk", "far1") + spare);
    const seen: string[] = [];
    cluster.world.listeners.push(({ resource, action, node, rc }) => {
      if (resource === "vm" && action === "stop" && rc !== null) seen.push(node);
    });
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(30_000);
    expect(seen).toEqual(["far1"]);
    cluster.remotes[0]!.powerOn();
    cluster.run(30_000);
    expect(["disk", "vm"].flatMap((id) => cluster.world.where(id))).toEqual(["far1", "far1"]);
  },
  LIMIT_MS,
);

test("a machine makes room on a node whose connection moves meanwhile", () => {
  const prefer = (id: string, node: string, score: number): string =>
    `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${score}"/>`;
  const cluster = site(
    service("user"),
    `${prefer("far1", "node3", 50)}${prefer("user", "node3", 900)}${prefer("user", "far1", 600)}
    <rsc_order id="order" first="vm" then="user"/>
    <rsc_colocation id="apart" rsc="vm" with-rsc="user" score="-INFINITY"/>`,
  );
  const input = `<node id="3">${pairs("instance_attributes", "rest", { standby: "on" })}</node>`;
  cluster.cib("node1", { operation: "modify", scope: "nodes", input, allowCreate: true });
  cluster.run(5_000);
  expect(["vm", "user"].flatMap((id) => cluster.world.where(id))).toEqual(["far2", "far1"]);
  expect(cluster.world.violations).toEqual([]);
});

test.each(["own", "stock"])(
  "a connection does not move while a machine migrates from its node (%s daemon)",
  (dialect) => {
    const cluster = site("", place("far1", "node2"), dialect);
    const done = deeds(cluster);
    cluster.world.script("far1/vm/migrate_to", { takesMs: 10_000 });
    const input = `<constraints>${place("vm", "far2")}${place("far1", "node3")}</constraints>`;
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    cluster.run(30_000);
    const moves = done.filter((deed) => !deed.startsWith("monitor"));
    expect(moves).toEqual(["migrate_to far1", "migrate_from far2", "stop far1"]);
    expect(cluster.log.join()).toContain("Initiating stop operation far1_stop_0 on node2");
    expect(cluster.world.violations).toEqual([]);
  },
  LIMIT_MS,
);
