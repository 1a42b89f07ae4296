/**
 * For each step of "The lease" in internal/safety.md, a story in which only that step keeps a
 * service from running twice. Those of steps 7 and 8 are in watchdog-lease.test.ts. test/simulator/programs/lease-bugs.ts takes each step away.
 */
import { expect, setDefaultTimeout, test } from "bun:test";
import { Contact } from "../../../../internal/ring/totem/contact.ts";
import { meta, primitive } from "../../world/configuration.ts";
import { WatchdogSite } from "./watchdog-site.ts";

setDefaultTimeout(120_000);

/** Plays commands, with pauses in milliseconds between them, on three nodes. `app` runs on node1, and stops slowly. */
function play(...story: (string | number)[]): WatchdogSite {
  const site = new WatchdogSite({ seed: 1, nodes: 3, watchdogs: "proven" });
  site.strike("agent node1/app/stop takes=55000");
  for (const step of story)
    if (typeof step === "number") site.cluster.run(step);
    else site.strike(step);
  expect(site.cluster.world.violations).toEqual([]);
  return site;
}

test("step 1: the token confirms the moment at which it was last here", () => {
  const contact = new Contact();
  contact.installed(4, [], [2], 100);
  expect(contact.confirmedAt).toBeNull();
  contact.token(300);
  contact.token(5_000);
  expect(contact.confirmedAt).toBe(300);
});

test("step 2: the lease ends although the ring reports no loss", () => {
  const site = play("isolate node1", 3_000, "pause-ring node1", 40_000);
  expect(site.resets).toEqual(["node1"]);
});

test("step 3: a start under way is a doubt, also if nothing records it and nothing probes", () => {
  const unseen =
    '<configuration><resources><primitive id="late" class="ocf" provider="pacemaker" type="Dummy"><operations>' +
    '<op id="op" name="start" interval="0" timeout="60s" record-pending="false"/></operations></primitive></resources><constraints>' +
    '<rsc_location id="l" rsc="late" node="node3" score="100" resource-discovery="never"/></constraints></configuration>';
  const site = play(
    "agent node3/late/start takes=55000",
    `modify configuration ${unseen}`,
    1_000,
    "isolate node3",
    70_000,
  );
  expect(site.resets).toEqual(["node3"]);
});

test("step 3: an operation that can bring a service up voids the probes", () => {
  const site = new WatchdogSite({ seed: 1, nodes: 3, watchdogs: "proven" });
  const { cluster } = site;
  const role = meta("db-clone", { promotable: "true" });
  const db = `<clone id="db-clone">${role}${primitive("db", "", "", "Stateful")}</clone>`;
  cluster.world.clones.add("db");
  site.admin.modify("resources", `<resources>${db}</resources>`);
  cluster.call("node1", "attributeUpdate", { name: "master-db", value: "1", node: "node1" });
  cluster.run(2_000);
  // The demotion begins when app has been stopped and probed, and starts it again behind the cluster's back.
  site.admin.modify(
    "constraints",
    '<constraints><rsc_order id="o" first="db-clone" first-action="promote" then="mid" then-action="start"/></constraints>',
  );
  site.admin.modify("resources", `<resources>${primitive("mid", "")}</resources>`);
  site.strike("ban mid node2");
  site.strike("ban mid node3");
  site.strike("agent node1/mid/stop takes=2000");
  cluster.run(10_000);
  cluster.world.listeners.push(({ node, action, rc, atMs }) => {
    if (action === "demote" && rc === 0) cluster.world.arrive(node, "app", atMs);
  });
  site.strike("isolate node1");
  cluster.run(40_000);
  expect(cluster.world.trace.some(({ action }) => action === "demote")).toBe(true);
  expect([cluster.world.violations, cluster.world.activeOn("node1")]).toEqual([[], []]);
});

test("step 4: after a member has come over from the other side, the wait counts from then", () => {
  const site = play(
    "standby node2 on",
    2_000,
    "isolate node2",
    40_000,
    "cut node1 | node2 node3",
    3_000,
    "pause-ring node1",
    60_000,
  );
  expect(site.resets).toEqual(["node1"]);
});

test("step 5: the wait covers the lease, the watcher and the watchdog", () => {
  const site = play("isolate node1", 3_000, "pause-ring node1", 40_000);
  expect(site.holder).not.toBe("node1");
});

test("step 6: the wait does not end while a member may have gone over to the lost node", () => {
  const site = play(
    "standby node2 on",
    2_000,
    "isolate node1",
    10_000,
    "cut node1 node3 | node2",
    6_250,
    "pause node2",
    9_000,
    "resume node2",
    10_000,
  );
  expect([site.resets, site.holder]).toEqual([[], "node1"]);
});
