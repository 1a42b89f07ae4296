/** What else happens while the connection to a remote node moves or is lost. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, fenced, pairs, service, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;

/** node3 drives far1, where `app` runs after `base`. */
function site(meta: Record<string, string> = {}, monitor = "", seed = 1): Site {
  const operations = [`name="monitor" interval="30s" ${monitor}`];
  const connection = service("far1", operations, pairs("meta_attributes", "m", meta));
  const resources = service("base") + service("app") + connection.replace("Dummy", "remote");
  const order = '<rsc_order id="o" first="base" then="app"/>';
  const constraints = place("base", "far1") + place("app", "far1") + place("far1", "node3") + order;
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(seed, cibOf({ resources, constraints, device }));
  settle(cluster);
  return cluster;
}

function modify(cluster: Site, scope: string, input: string): void {
  cluster.machine("node1").request("cib", { operation: "modify", scope, input }, () => {});
}

test.each(["true", "false"])(
  "a connection moves although a service behind it is to be probed (allow-migrate=%s)",
  (migrates) => {
    const cluster = site({ "allow-migrate": migrates });
    cluster.machine("node1").schedulerLagMs = 200;
    modify(cluster, "constraints", place("far1", "node2"));
    cluster.call("node1", "historyDelete", { node: "far1", resource: "base" });
    cluster.run(5_000);
    expect(cluster.log.join()).toMatch(/node2 +notice +Connected to remote node far1/);
    const { world } = cluster;
    expect([world.activeOn("far1").sort(), world.violations]).toEqual([["app", "base"], []]);
    expect(world.trace.filter(({ action }) => action === "stop")).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "a connection that is disabled half-way through its migration ends in order",
  () => {
    const cluster = site({ "target-role": "Started" });
    cluster.call("node1", "attributeUpdate", { name: "ready", value: "1", node: "far1" });
    settle(cluster);
    modify(cluster, "constraints", place("far1", "node2"));
    cluster.runUntil(() => cluster.log.join().includes("far1_migrate_to_0"), 1_000, 1);
    modify(cluster, "resources", pairs("meta_attributes", "m", { "target-role": "Stopped" }));
    settle(cluster);
    expect(cluster.log.join()).not.toContain("far1_migrate_from_0");
    const { output } = cluster.cib("node1", {
      operation: "query",
      xpath: "//node_state[@id='far1']",
    });
    expect(output).toMatch(/in_ccm="false".*node_left="1"/);
    expect(output).not.toContain("ready");
  },
  LIMIT_MS,
);

test.each(["its monitor", "the defaults"])(
  "a lost connection is recovered once actions need it, although on-fail=ignore stands in %s",
  (where) => {
    const cluster = site({}, where === "its monitor" ? 'on-fail="ignore"' : "");
    if (where === "the defaults") {
      const input = `<op_defaults>${pairs("meta_attributes", "d", { "on-fail": "ignore" })}</op_defaults>`;
      cluster.cib("node1", { operation: "create", scope: "configuration", input });
      settle(cluster);
    }
    const far = cluster.remotes[0]!;
    far.hurt = true;
    far.killDaemon();
    cluster.run(30_000);
    expect(far.powered).toBe(true);
    modify(cluster, "constraints", place("app", "node2"));
    cluster.run(15_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["node2"], []]);
  },
  LIMIT_MS,
);

test.each([{ "is-managed": "false" }, { "target-role": "Stopped" }])(
  "after a refresh nothing starts elsewhere before a connection with %o is probed",
  (meta) => {
    const cluster = site();
    cluster.machine("node1").schedulerLagMs = 200;
    modify(cluster, "resources", pairs("meta_attributes", "m", meta));
    cluster.call("node1", "reprobe", { node: "far1" });
    cluster.call("node1", "historyDelete", { node: "node3", resource: "far1" });
    cluster.run(10_000);
    expect([cluster.world.where("base").length, cluster.world.violations]).toEqual([1, []]);
  },
  LIMIT_MS,
);

test(
  "a refresh while a connection migrates does not get its node fenced",
  () => {
    const cluster = site({}, "", 3);
    const far = cluster.remotes[0]!;
    // Pacemaker's daemon does not hang up on its former driver.
    expect(far.dialect).toBe("own");
    far.cut = true;
    modify(cluster, "constraints", place("far1", "node2"));
    cluster.run(500);
    for (const { name: node } of cluster.machines)
      cluster.call("node1", "historyDelete", { node, resource: "far1" });
    far.cut = false;
    cluster.machine("node1").schedulerLagMs = 1_000;
    cluster.run(15_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test.each(["app", "far1"])(
  "a dead daemon that is found when %s moves costs no member, although on-fail=fence is the default",
  (moved) => {
    const cluster = site({}, 'on-fail="ignore"');
    const input = `<op_defaults>${pairs("meta_attributes", "d", { "on-fail": "fence" })}</op_defaults>`;
    cluster.cib("node1", { operation: "create", scope: "configuration", input });
    settle(cluster);
    cluster.remotes[0]!.hurt = true;
    cluster.remotes[0]!.killDaemon();
    modify(cluster, "constraints", place(moved, "node2"));
    cluster.run(200_000);
    expect([fenced(cluster), cluster.world.where("app").length]).toEqual([[], 1]);
    expect(cluster.log.join()).toMatch(
      /Fencing \(reboot\) of far1 by [^,]*, requested by \S+ succeeded/,
    );
  },
  LIMIT_MS,
);
