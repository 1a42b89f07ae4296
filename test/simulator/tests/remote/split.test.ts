/** A driver comes back from a split before it is fenced, and another member has connected meanwhile. */
import { expect, test } from "bun:test";
import { LrmdRequests } from "../../../../internal/engine/node/remote/lrmd/requests.ts";
import { PROMOTABLE, place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  crash,
  deeds,
  pairs,
  prefer,
  service,
  settle,
  status,
} from "../clusters.ts";

const LIMIT_MS = 60_000;

test(
  "it gives way although a refresh has erased who drives the node",
  () => {
    const far = connectionTo("far1", ['name="monitor" interval="30s"']);
    const resources = service("app", ['name="monitor" interval="10s"']) + far;
    const constraints = place("app", "far1") + place("far1", "node1");
    const device = { pcmk_host_list: "node1 node2 node3 far1" };
    const cluster = new Site(1, cibOf({ resources, constraints, device }));
    // muster's daemon hangs up on its former driver.
    Object.assign(cluster.remotes[0]!, { dialect: "own" });
    settle(cluster);
    cluster.ring.partition([[1], [2, 3]]);
    cluster.run(50);
    cluster.machine("node2").request("reprobe", {}, () => {});
    cluster.run(250);
    cluster.ring.heal();
    cluster.run(10_000);
    expect(cluster.log.filter((line) => line.includes("far1 will be fenced"))).toEqual([]);
    const state = cluster.cib("node2", { operation: "query", xpath: "//node_state[@id='far1']" });
    expect(state.output).toContain('in_ccm="true"');
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test.each([0, 2, 4])(
  "it does not report the end of its connection, which it hears of %d ms after the others are back",
  (afterMs) => {
    const far = connectionTo("far1", ['name="monitor" interval="30s"']);
    const constraints = place("app", "far1") + place("far1", "node2");
    // No device can fence the driver.
    const device = { pcmk_host_list: "far1" };
    const cluster = new Site(1, cibOf({ resources: service("app") + far, constraints, device }));
    // That daemon leaves the moment to this test.
    Object.assign(cluster.remotes[0]!, { dialect: "stock" });
    settle(cluster);
    cluster.ring.partition([[2], [1, 3]]);
    cluster.run(5_000);
    cluster.ring.heal();
    cluster.run(afterMs);
    const event = { type: "closed", reason: "the connection was closed" } as const;
    cluster.machine("node2").engine!.step({ type: "remote", link: "far1#1", event });
    cluster.run(10_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test(
  "a start that ended while it was paused does not overwrite the next driver's stop",
  () => {
    const role = (value: string): string => pairs("meta_attributes", "m", { "target-role": value });
    const far = connectionTo("far1", ['name="monitor" interval="30s"']);
    const resources = service("app", ['name="monitor" interval="10s"'], role("Stopped")) + far;
    const constraints = place("app", "far1") + place("far1", "node2");
    const cluster = new Site(
      1,
      cibOf({ resources, constraints, device: { pcmk_host_list: "far1" } }),
    );
    const want = (value: string, ms: number): void => {
      cluster.cib("node3", { operation: "modify", scope: "resources", input: role(value) });
      cluster.run(ms);
    };
    Object.assign(cluster.remotes[0]!, { dialect: "own" });
    settle(cluster);
    cluster.world.script("far1/app/start", { takesMs: 300 });
    want("Started", 200);
    cluster.machine("node2").pauseEngine();
    cluster.run(200);
    cluster.ring.partition([[2], [1, 3]]);
    cluster.run(4_000);
    want("Stopped", 4_000);
    want("Started", 2_000);
    cluster.ring.heal();
    cluster.machine("node2").resumeEngine();
    cluster.run(30_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test.each(["start", "migrate_from"])(
  "the connection's %s, which it was waiting for, leaves no record",
  (operation) => {
    const far = service("far1", ['name="monitor" interval="30s" timeout="30s"']);
    const meta = pairs("meta_attributes", "m", { "allow-migrate": String(operation !== "start") });
    const resources = service("app") + far.replace("Dummy", "remote").replace("<op", `${meta}<op`);
    const constraints = place("app", "far1") + place("far1", "node3");
    const cluster = new Site(
      1,
      cibOf({ resources, constraints, device: { pcmk_host_list: "far1" } }),
    );
    Object.assign(cluster.remotes[0]!, { dialect: "stock" });
    settle(cluster);
    // From that operation on, node2 hears nothing from the remote node.
    const [carry, since] = [cluster.onRemote!, cluster.log.length];
    const logged = (text: RegExp): boolean =>
      cluster.log.slice(since).some((line) => text.test(line));
    cluster.onRemote = (member, effect) => {
      const deaf = member.name === "node2" && logged(new RegExp(`Initiating ${operation} .*far1`));
      if (!deaf) carry(member, effect);
    };
    prefer(cluster, "far1", "node2");
    cluster.run(200);
    expect(logged(new RegExp(`far1_${operation}_\\d+ on node2 .* began`))).toBe(true);
    cluster.ring.partition([[2], [1, 3]]);
    cluster.run(100);
    prefer(cluster, "far1", "node3");
    cluster.run(5_000);
    cluster.ring.heal();
    cluster.run(40_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
    expect(status(cluster).match(/op-status="-1"|fail-count[^"]*/g)).toBeNull();
  },
  LIMIT_MS,
);

test(
  "what it had asked of the remote node without quorum is not sent after it has given way",
  () => {
    const resources = service("app") + connectionTo("far1");
    const constraints = place("app", "far1") + place("far1", "node2");
    const cluster = new Site(
      1,
      cibOf({ resources, constraints, device: { pcmk_host_list: "far1" } }),
    );
    settle(cluster);
    const carry = cluster.onRemote!;
    const closed: object[] = [];
    cluster.onRemote = (member, effect) => {
      if (member.name !== "node2") carry(member, effect);
      else if (effect.type === "remote-close") closed.push(effect);
    };
    cluster.ring.partition([[2], [1, 3]]);
    cluster.run(5_000);
    cluster.ring.heal();
    cluster.run(1_000);
    expect(closed).toMatchObject([{ discards: true }]);
  },
  LIMIT_MS,
);

/** Has the daemon obey what another client asks for, as Pacemaker's does. */
function orderAsAnother(cluster: Site, ask: (requests: LrmdRequests) => void): void {
  const far = cluster.remotes[0]!;
  const peer = [...far.connections.keys()].at(-1)!;
  ask(new LrmdRequests((payload) => far.step({ type: "message", peer, payload })));
}

const MONITOR = { resource: "app", action: "monitor", intervalMs: 10_000 };
const late = (operation: object) => (requests: LrmdRequests) => {
  const agent = { class: "ocf", provider: "pacemaker", type: "Dummy" };
  const times = { timeoutMs: 20_000, startDelayMs: 0 };
  const rest = { callId: 1, agent, parameters: {}, userData: "7:3:0:former" };
  requests.execute({ ...MONITOR, ...times, ...rest, ...operation }, () => {});
};

function drivenByNode2(properties = {}): Site {
  const app = service("app", ['name="monitor" interval="10s"']);
  const resources = app + connectionTo("far1");
  const constraints = place("app", "far1") + place("far1", "node2");
  const device = { pcmk_host_list: "far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, device, properties }));
  Object.assign(cluster.remotes[0]!, { dialect: "stock" });
  settle(cluster);
  return cluster;
}

function expectWatched(cluster: Site): void {
  expect(cluster.world.where("app")).toEqual(["far1"]);
  cluster.world.kill("far1", "app");
  cluster.run(15_000);
  expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
}

test.each([
  ["stop", late({ action: "stop", intervalMs: 0 }), {}],
  [
    "stop, with probes off,",
    late({ action: "stop", intervalMs: 0 }),
    { "enable-startup-probes": "false" },
  ],
  ["cancellation", (requests: LrmdRequests) => requests.cancel(MONITOR), {}],
  ["monitor", late({}), {}],
])(
  "after its late %s the service runs and is watched",
  (_, ask, properties) => {
    const cluster = drivenByNode2(properties);
    orderAsAnother(cluster, ask);
    cluster.run(5_000);
    expectWatched(cluster);
  },
  LIMIT_MS,
);

test(
  "without quorum it does not look into what the next driver does",
  () => {
    const cluster = drivenByNode2({ "no-quorum-policy": "freeze" });
    // The others are kept from connecting, so that only node2 hears of the operation.
    const carry = cluster.onRemote!;
    cluster.onRemote = (member, effect) => member.name === "node2" && carry(member, effect);
    cluster.ring.partition([[2], [1, 3]]);
    cluster.run(1_000);
    orderAsAnother(cluster, (requests) => requests.cancel(MONITOR));
    cluster.run(5_000);
    expect(
      cluster.log.filter((line) => line.includes("Another cluster node has run operations")),
    ).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "a monitor that a replica's host cancelled without quorum is asked for again",
  () => {
    const roles = ['interval="7s" role="Promoted"', 'interval="11s" role="Unpromoted"'];
    const inner = service(
      PROMOTABLE,
      roles.map((each) => `name="monitor" ${each}`),
    );
    const resources = `${service("app")}<bundle id="box"><podman image="i" replicas="2" promoted-max="1"/>
      <network ip-range-start="10.0.0.1"/>${inner.replace("Dummy", "Stateful")}</bundle>`;
    const constraints = `${place("app", "node3")}<rsc_order id="o" first="box" then="app"/>`;
    const cluster = new Site(
      1,
      cibOf({ resources, constraints, device: { pcmk_host_list: "none" } }),
    );
    settle(cluster);
    const replica = cluster.world.where(PROMOTABLE).find((name) => !cluster.promoted.has(name))!;
    const [host] = cluster.world.where(replica.replace("box", "box-podman"));
    prefer(cluster, "app", host!);
    settle(cluster);
    // The replica's stop waits for this one, the cancellation does not.
    cluster.world.script(`${host}/app/stop`, { takesMs: 3_000 });
    const id = Number(host!.slice(-1));
    cluster.ring.partition([[id], [1, 2, 3].filter((other) => other !== id)]);
    cluster.run(1_000);
    cluster.ring.heal();
    cluster.run(20_000);
    const done = deeds(cluster);
    cluster.run(12_000);
    expect(done).toContain(`monitor ${replica}`);
  },
  LIMIT_MS,
);

test(
  "an order to connect that it reads when it thaws does not throw the next driver out",
  () => {
    const cluster = drivenByNode2();
    cluster.machine("node3").pause();
    prefer(cluster, "far1", "node3");
    cluster.run(5_000);
    prefer(cluster, "far1", "node2");
    cluster.machine("node3").resume();
    cluster.run(60_000);
    expect(cluster.log.filter((line) => line.endsWith("as muster-node3"))).toEqual([]);
    expectWatched(cluster);
  },
  LIMIT_MS,
);

test(
  "the loss of a connection that it has stopped since is forgotten too, also after a refresh",
  () => {
    const interval = pairs("instance_attributes", "i", { reconnect_interval: "30s" });
    const far = connectionTo("far1", ['name="monitor" interval="30s"'], interval);
    const constraints = place("app", "far1") + place("far1", "node1");
    const device = { pcmk_host_list: "far1 node1" };
    const cluster = new Site(1, cibOf({ resources: service("app") + far, constraints, device }));
    Object.assign(cluster.remotes[0]!, { dialect: "own" });
    settle(cluster);
    // It is still at this when the next driver throws it out.
    cluster.world.script("far1/app/stop", { takesMs: 500 });
    // No probe follows the refresh while this goes on.
    cluster.fencingMs = 15_000;
    cluster.ring.partition([[1], [2, 3]]);
    cluster.run(2_000);
    cluster.machine("node3").request("reprobe", {}, () => {});
    cluster.run(2_000);
    cluster.ring.heal();
    cluster.run(60_000);
    expect(cluster.log.filter((line) => line.includes("far1 will be fenced"))).toEqual([]);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test.each([5, 1_500])(
  "a refresh that it has carried out without quorum does not leave a service unwatched (%d ms)",
  (splitMs) => {
    const cluster = drivenByNode2();
    // The others wait for this, and make no connection of their own.
    cluster.world.script("*/busy/start", { takesMs: 10_000 });
    cluster.cib("node1", { operation: "create", scope: "resources", input: service("busy") });
    cluster.run(1_000);
    expect(cluster.log.at(-1)).toMatch(/busy_start_0 on node[13]/);
    cluster.ring.partition([[2], [1, 3]]);
    cluster.machine("node2").request("reprobe", { node: "far1" }, () => {});
    cluster.world.script("far1/app/monitor", { takesMs: 2_000 });
    cluster.run(splitMs);
    cluster.ring.heal();
    cluster.run(20_000);
    expectWatched(cluster);
  },
  LIMIT_MS,
);

test.each(["stock", "own", "sealed"])(
  "what it has stopped without quorum starts again, although its engine dies before it can tell (%s)",
  (dialect) => {
    const guest = pairs("meta_attributes", "m", { "remote-node": "guest" });
    const resources =
      service("vm", [], guest) +
      service("app", ['name="monitor" interval="10s"']) +
      service("slow");
    const constraints = place("vm", "node2") + place("app", "guest") + place("slow", "guest");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    Object.assign(cluster.guests[0]!.machine, { dialect });
    settle(cluster);
    // The others are too busy to fence it, and it does not get as far as the connection.
    cluster.world.script("*/busy/start", { takesMs: 15_000 });
    cluster.world.script("guest/slow/stop", { takesMs: 5_000 });
    cluster.cib("node1", { operation: "create", scope: "resources", input: service("busy") });
    cluster.run(1_000);
    cluster.ring.partition([[2], [1, 3]]);
    expect(cluster.runUntil(() => cluster.world.where("app").length === 0, 10_000)).toBe(true);
    cluster.run(1_500);
    crash(cluster, "node2", () => cluster.ring.heal());
    cluster.run(60_000);
    expect([cluster.world.where("app"), cluster.fenced]).toEqual([["guest"], []]);
  },
  LIMIT_MS,
);
