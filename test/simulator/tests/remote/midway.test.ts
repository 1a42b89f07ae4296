/** The members change while something happens on a remote node. */
import { expect, test } from "bun:test";
import { meta } from "../../world/configuration.ts";
import type { AgentScript } from "../../world/mod.ts";
import { PROMOTABLE, parameter, REMOTES } from "../../world/remote/configuration.ts";
import { DIALECTS, type Dialect } from "../../world/remote/connection.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, crash, deeds, only, pairs, service, settle } from "../clusters.ts";

function location(resource: string, node: string, score: string): string {
  return `<rsc_location id="${resource}-${node}-${score}" rsc="${resource}" node="${node}" score="${score}"/>`;
}

/** `app` prefers `home`, then far2; node3 drives the remote nodes. */
function site(home = "far1", dialect?: Dialect): Site {
  const migrates = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const connections = REMOTES.map((name) => connectionTo(name));
  const drivers = REMOTES.map((name) => location(name, "node3", "50"));
  const resources = service("app", [], migrates) + connections.join("");
  const constraints =
    location("app", home, "500") + location("app", "far2", "9") + drivers.join("");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  for (const remote of cluster.remotes) Object.assign(remote, dialect && { dialect });
  return cluster;
}

function migrating(from: string, script: AgentScript = { takesMs: 15_000 }): Site {
  const cluster = site(from);
  settle(cluster);
  cluster.world.script("*/app/migrate_to", script);
  const input = location("app", from, "-INFINITY");
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(1_000);
  return cluster;
}

test("a migration between remote nodes outlasts the DC", () => {
  const cluster = migrating("far1");
  const done = deeds(cluster);
  cluster.machine("node1").powerOff();
  cluster.run(18_000);
  expect(done).toEqual(["migrate_to far1", "migrate_from far2", "stop far1"]);
});

test("a failed migration is cleared away on a remote target too", () => {
  const cluster = migrating("node2", { takesMs: 2_000, rc: 1 });
  const done = deeds(cluster);
  cluster.run(5_000);
  expect(done).toContain("stop far2");
});

test.each(["far1", "node3"])("what has left %s unrecorded is looked for on its target", (from) => {
  const cluster = migrating(from);
  const done = deeds(cluster);
  crash(cluster, "node3", () => cluster.world.kill(from, "app"));
  expect(done.slice(-2)).toEqual(["monitor far2", "start far2"]);
});

test("a remote node that is connected while a member joins is recorded", () => {
  const cluster = site();
  for (const remote of cluster.remotes) remote.powerOff();
  cluster.run(3_000);
  cluster.machine("node1").pauseEngine();
  cluster.machine("node2").killEngine();
  cluster.machine("node2").startEngine();
  for (const remote of cluster.remotes) remote.powerOn();
  cluster.run(5_000);
  cluster.machine("node1").resumeEngine();
  cluster.run(30_000);
  const state = cluster.machine("node1").node!.cib.first("status")!.child("node_state", "far1");
  expect([state?.get("in_ccm"), cluster.world.where("app")]).toEqual(["true", ["far1"]]);
});

test.each(
  DIALECTS.flatMap((dialect) =>
    (["killEngine", "powerOff"] as const).map((loss) => [dialect, loss] as const),
  ),
)("a start that outlasts its driver is followed by a probe (%s, %s)", (dialect, loss) => {
  const cluster = site("node2", dialect);
  settle(cluster);
  cluster.cib("node1", {
    operation: "modify",
    scope: "resources",
    input: pairs("meta_attributes", "m", { "allow-migrate": "false" }),
  });
  cluster.world.script("far2/app/start", { takesMs: 8_000 });
  const input = location("app", "node2", "-INFINITY");
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(1_000);
  const done = deeds(cluster);
  cluster.machine("node3")[loss]();
  if (loss === "killEngine") cluster.machine("node3").respawn();
  cluster.runUntil(
    () => /notice +Connected to remote node far2/.test(cluster.log.slice(-5).join()),
    7_000,
    1,
  );
  // The DC is busy until the result has come.
  cluster.machine("node1").schedulerLagMs = 9_000;
  cluster.run(40_000);
  expect(done.filter((deed) => deed.endsWith("far2"))).toEqual(["start far2", "monitor far2"]);
});

// The result comes after the next driver's probe was ordered, or before.
test.each([3_000, 3_500, 3_700, 3_900])(
  "a changed parameter reaches an instance whose demotion has outlasted its driver (%d ms)",
  (afterMs) => {
    const roles = ['name="monitor" interval="7s" role="Promoted"'];
    const stateful = service(PROMOTABLE, roles, parameter("db", "p", "old")).replace(
      "Dummy",
      "Stateful",
    );
    const resources = `${connectionTo("far1")}<clone id="all">${meta("all", { promotable: "true" })}${stateful}</clone>`;
    const constraints = location("far1", "node3", "50") + only("all", "far1");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    Object.assign(cluster.remotes[0]!, { dialect: "own" });
    cluster.run(20_000);
    expect(cluster.world.isPromoted("far1", PROMOTABLE)).toBe(true);
    cluster.world.script("far1/db/demote", { takesMs: 4_000 });
    const done = deeds(cluster);
    cluster.cib("node1", {
      operation: "modify",
      scope: "resources",
      input: parameter("db", "p", "new"),
    });
    cluster.run(afterMs);
    cluster.machine("node3").powerOff();
    cluster.run(60_000);
    expect(done.filter((deed) => /^(stop|start) far1/.test(deed))).toEqual([
      "stop far1",
      "start far1",
    ]);
  },
);

const OUTLASTING = [500, 1_500, 15_000].flatMap((takesMs) =>
  (["killEngine", "powerOff"] as const).flatMap((loss) =>
    [false, true].map((tool) => [takesMs, loss, tool] as const),
  ),
);

/** `app` fails in `action` on far1, whose driver is lost meanwhile. Its monitor sees nothing of what is left. */
function failingMidway(
  action: string,
  [takesMs, loss, tool]: (typeof OUTLASTING)[number],
  defaults = "",
): Site {
  const [from, to] = action === "stop" ? ["far1", "node2"] : ["node2", "far1"];
  const resources = connectionTo("far1") + service("app");
  const constraints = location("far1", "node3", "50") + location("app", from!, "50");
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cib = cibOf({ resources, constraints, device });
  const cluster = new Site(1, cib.replace("</configuration>", `${defaults}</configuration>`));
  const far1 = Object.assign(cluster.remotes[0]!, { dialect: "own", hurt: true });
  cluster.run(20_000);
  cluster.world.script(`far1/app/${action}`, { takesMs, rc: 1 });
  cluster.cib("node1", {
    operation: "create",
    scope: "constraints",
    input: location("app", to!, "100"),
  });
  cluster.run(300);
  cluster.world.script("far1/app/monitor", { rc: 7 });
  cluster.machine("node3")[loss]();
  if (tool) far1.setAttribute("pingd", "1");
  if (loss === "killEngine")
    cluster.queue.after(1_000, () => cluster.machine("node3").startEngine());
  return cluster;
}

test.each(OUTLASTING)(
  "a stop that keeps failing across a change of driver gets its node fenced (%d ms, %s, a tool asks: %p)",
  (takesMs, loss, tool) => {
    const cluster = failingMidway("stop", [takesMs, loss, tool]);
    cluster.run(60_000);
    expect(cluster.log.join("\n")).toContain("Requesting fencing (reboot) of node far1");
    expect(cluster.world.violations).toEqual([]);
  },
);

test.each(OUTLASTING.filter(([, , tool]) => tool))(
  "a start that fails while a tool has no driver is stopped and tried again (%d ms, %s)",
  (takesMs, loss, tool) => {
    const cluster = failingMidway("start", [takesMs, loss, tool]);
    const done = deeds(cluster);
    cluster.world.listeners.push(({ action }) => {
      if (action === "stop") cluster.world.clearScripts();
    });
    cluster.run(60_000);
    const changes = done.filter((deed) => !deed.startsWith("monitor"));
    expect(changes).toEqual(["start far1", "stop far1", "start far1"]);
  },
);

test("the probe of a second DC does not overrule a stop that fails across a change of driver", () => {
  const cluster = failingMidway("stop", [15_000, "killEngine", false]);
  cluster.run(5_000);
  crash(cluster, "node1");
  expect(cluster.log.join("\n")).toContain("Requesting fencing (reboot) of node far1");
  expect(cluster.world.violations).toEqual([]);
});

test.each(["fence", "block"])(
  "a start that fails for want of a driver is tried again with a default of on-fail=%s",
  (onFail) => {
    const defaults = `<op_defaults>${meta("ops", { "on-fail": onFail })}</op_defaults>`;
    const cluster = failingMidway("start", [1_500, "killEngine", true], defaults);
    const done = deeds(cluster);
    cluster.world.listeners.push(({ action }) => {
      if (action === "stop") cluster.world.clearScripts();
    });
    cluster.run(60_000);
    expect(done.filter((deed) => !deed.startsWith("monitor"))).toEqual([
      "start far1",
      "stop far1",
      "start far1",
    ]);
    expect(cluster.log.join("\n")).not.toContain("Requesting fencing");
  },
);

test.each(["own", "stock"])(
  "a fencing that leaves the daemon alive settles a failed stop (%s)",
  (dialect) => {
    const resources = connectionTo("far1") + service("app");
    const device = { pcmk_host_list: "node1 node2 node3 far1" };
    const cluster = new Site(
      1,
      cibOf({ resources, constraints: location("app", "far1", "50"), device }),
    );
    Object.assign(cluster.remotes[0]!, { dialect });
    cluster.devices.others.set("far1", () => cluster.world.kill("far1", "app"));
    cluster.run(20_000);
    const done = deeds(cluster);
    cluster.world.script("far1/app/stop", { takesMs: 2_000, rc: 1 });
    const input = location("app", "node2", "100");
    cluster.cib("node1", { operation: "create", scope: "constraints", input });
    cluster.run(60_000);
    expect(done).toEqual(["stop far1", "start node2", "monitor far1"]);
  },
);
