/** A node that empties itself and lives on looks like one that has booted, and none is reset without a reason. */
import { describe, expect, setDefaultTimeout, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { switchRestartResets } from "../../../../internal/reports/forecast/mod.ts";
import { meta, monitor, primitive } from "../../world/configuration.ts";
import { INIT_WATCHDOG_MS } from "../../world/watchdogs/init.ts";
import { WatchdogSite } from "./watchdog-site.ts";

setDefaultTimeout(120_000);

function siteWith(resources: string, constraints = ""): WatchdogSite {
  const site = new WatchdogSite({ seed: 1, nodes: 3, watchdogs: "proven" });
  site.admin.modify(
    "configuration",
    `<configuration><resources>${resources}</resources><constraints>${constraints}</constraints></configuration>`,
  );
  site.cluster.run(2_000);
  return site;
}

function attributeOf({ cluster }: WatchdogSite, node: string, name: string): string | undefined {
  const state = cluster.machine("node1").node!.cib.byId(node.slice(4), "node_state");
  const pairs = state?.descendants("nvpair") ?? [];
  return pairs.find((pair) => pair.get("name") === name)?.get("value") ?? undefined;
}

describe("a database whose primary is on node3", () => {
  function database() {
    const site = siteWith(
      `<clone id="db-clone">${meta("db-clone", { promotable: "true", notify: "true" })}` +
        `${primitive("db", monitor("db", "5s", "Promoted"), "", "Stateful")}</clone>`,
    );
    const { cluster } = site;
    cluster.world.clones.add("db");
    for (const [node, value] of Object.entries({ node3: "1000", node2: "500" }))
      cluster.call("node1", "attributeUpdate", { name: "master-db", value, node });
    cluster.run(3_000);
    expect(cluster.world.isPromoted("node3", "db")).toBe(true);
    /** What node2 has done, and which operations it has heard of afterwards. */
    const heard: string[] = [];
    const replicasAtDemotion: string[] = [];
    cluster.world.listeners.push(({ node, resource, action, rc, meta }) => {
      if (resource !== "db" || rc !== null || action === "monitor") return;
      if (action === "demote")
        replicasAtDemotion.push(...meta("notify_unpromoted_uname")!.split(" "));
      const task = meta("notify_operation");
      if (node !== "node2" || meta("notify_type") === "pre") return;
      heard.push(action === "notify" ? `${task} ${meta(`notify_${task}_uname`)}` : action);
    });
    return { site, cluster, heard, replicasAtDemotion };
  }

  test("after a short cut, the peers hear of the demotion and the stop before the new start", () => {
    const { site, cluster, heard, replicasAtDemotion } = database();
    site.strike("isolate node3", 10_000);
    cluster.run(40_000);
    expect(heard).toEqual(["demote node3", "stop node3", "start node3", "promote node3"]);
    expect(replicasAtDemotion.toSorted()).toEqual(["node1", "node2"]);
    expect(site.resets).toEqual([]);
  });

  test("the same after a reboot that is quicker than the fencing", () => {
    const { site, cluster, heard } = database();
    site.strike("power-off node3", 10_000);
    cluster.run(40_000);
    expect(heard).toEqual([
      "demote node3",
      "stop node3",
      "start node3",
      "promote",
      "promote node2",
    ]);
  });

  test("they hear nothing of an instance that has outlived its engine", () => {
    const { site, cluster, heard } = database();
    site.strike("kill-engine node3", 500);
    cluster.run(40_000);
    expect(heard).toEqual([]);
  });

  test("after a long cut, the former primary has lost its score and its failures", () => {
    const { site, cluster, heard } = database();
    cluster.world.kill("node3", "db");
    cluster.run(10_000);
    expect(attributeOf(site, "node3", "fail-count-db#monitor_5000")).toBe("1");
    heard.length = 0;
    site.strike("isolate node3", 40_000);
    cluster.run(70_000);
    expect(heard).toEqual([
      "demote node3",
      "stop node3",
      "promote",
      "promote node2",
      "start node3",
    ]);
    expect(attributeOf(site, "node3", "fail-count-db#monitor_5000")).toBeUndefined();
    expect(cluster.machine("node1").node!.cib.byId("db_last_failure_0")).toBeNull();
    expect(attributeOf(site, "node3", "#watchdog-lease")).toBeDefined();
    expect(site.resets).toEqual([]);
  });
});

test.each([
  ["all", 0],
  ["node1", 1],
  ["node3", 1],
])("after a long cut of %s, %d services run on a ticket that was granted before", (cut, count) => {
  const site = siteWith(primitive("shop", ""), '<rsc_ticket id="t" rsc="shop" ticket="T"/>');
  const { cluster } = site;
  const input = '<status><tickets><ticket_state id="T" granted="true"/></tickets></status>';
  cluster.cib("node1", { operation: "modify", scope: "status", allowCreate: true, input });
  cluster.run(2_000);
  expect(cluster.world.where("shop")).toHaveLength(1);
  site.strike(`isolate ${cut}`, 30_000);
  cluster.run(60_000);
  expect([site.resets, cluster.world.where("shop").length]).toEqual([[], count]);
});

describe("a restart of the switch resets nobody", () => {
  const disabled = (id: string): string =>
    primitive(id, "", meta(id, { "target-role": "Stopped" }));
  function expectNoReset(site: WatchdogSite): void {
    site.strike("isolate all", 40_000);
    site.cluster.run(60_000);
    expect([site.resets, site.cluster.world.violations]).toEqual([[], []]);
    expect(site.holder).toBeDefined();
  }

  test.each(["rc=1", "takes=3600000"])("for a disabled resource whose probe has %s", (how) => {
    const site = siteWith(primitive("old", ""));
    site.strike("meta old target-role Stopped");
    site.cluster.run(2_000);
    site.strike(`agent */old/monitor ${how}`);
    expectNoReset(site);
  });

  test("for 45 resources whose probes take 0.9 s", () => {
    const site = siteWith(Array.from({ length: 45 }, (_, at) => disabled(`w${at + 1}`)).join(""));
    site.strike("agent */w*/monitor takes=900");
    expectNoReset(site);
  });
});

describe("an engine that has just started", () => {
  /** Its scheduler and its agents are slow, as under a heavy load, and then it loses its quorum. */
  function resetsAfterRestart(site: WatchdogSite): string[] {
    site.strike("stop-cluster node1", 10_000);
    site.cluster.run(9_000);
    for (const id of ["app", "web"]) site.strike(`agent node1/${id}/monitor takes=50000`);
    site.strike("scheduler node1 takes=30000");
    site.cluster.run(6_000);
    expect(site.cluster.machine("node1").engine?.quorum?.quorate).toBe(true);
    site.strike("isolate node1");
    site.cluster.run(40_000);
    expect(site.cluster.world.violations).toEqual([]);
    return site.resets;
  }

  test("counts as empty after an orderly stop", () => {
    expect(resetsAfterRestart(siteWith(""))).toEqual([]);
  });

  test("does not if that stop has left a service running", () => {
    const site = siteWith("");
    site.strike("meta app is-managed false", 12_000);
    site.cluster.run(1_000);
    expect(resetsAfterRestart(site)).toEqual(["node1"]);
  });
});

test.each([
  [2_500, ["node1"]],
  [2_000, []],
])("four stops of %d ms in a group: the forecast names the resets %j", (takesMs, resets) => {
  const members = [1, 2, 3, 4].map((at) => primitive(`w${at}`, "")).join("");
  const home = '<rsc_location id="home" rsc="g" node="node3" score="50"/>';
  const site = siteWith(`<group id="g">${members}</group>`, home);
  const { cluster } = site;
  site.strike(`agent */w*/stop takes=${takesMs}`);
  site.strike("ban g node2");
  site.strike("ban g node3");
  cluster.run(20_000);
  const { node, clockMs: nowMs } = cluster.machine("node1");
  const named = switchRestartResets(unpackStatus(node!.cib, { nowMs }), INIT_WATCHDOG_MS);
  site.strike("isolate all");
  cluster.run(30_000);
  expect([named.flatMap(({ nodes }) => nodes), site.resets]).toEqual([resets, resets]);
});
