/** What each node's own records say of a fault in the cluster of `muster init`. */

import { expect, setDefaultTimeout, test } from "bun:test";
import { downtimeText, incidentsOf } from "../../../../internal/reports/timeline/mod.ts";
import { meta, nvpair } from "../../world/configuration.ts";
import { Files } from "../../world/reports/files.ts";
import { WatchdogSite } from "./watchdog-site.ts";

setDefaultTimeout(120_000);

/** The incidents on node1, which runs `app`, and on the last node. */
function told(strike: (site: WatchdogSite) => void, lease = true, nodes = 3): string[] {
  const site = new WatchdogSite({
    seed: 1,
    nodes,
    watchdogs: "proven",
    properties: { "watchdog-lease": `${lease}` },
  });
  const witnesses = ["node1", `node${nodes}`].map((name) => {
    const machine = site.cluster.machine(name);
    const files = new Files(machine);
    machine.onEffect = (effect) => files.take(effect);
    machine.onWatcherEvent = (event) =>
      files.take({ type: "log", level: "notice", message: "", event });
    return files;
  });
  // The records begin with a start of the whole cluster.
  site.strike("shut-down all", 5_000);
  site.repair();
  const sinceMs = site.cluster.queue.nowMs;
  strike(site);
  site.repair();
  return witnesses.map((files) =>
    incidentsOf(files.facts(), sinceMs)
      .map(({ cause, events, absences }) =>
        [cause, ...events, ...absences.map(downtimeText)].join("; "),
      )
      .join("\n"),
  );
}

function restartSwitch(site: WatchdogSite): void {
  site.strike("isolate all");
  site.cluster.run(30_000);
}

test("a node that was reset says why, and the others give the outage", () => {
  const [own, other] = told((site) => {
    site.strike("agent node1/app/stop takes=50000");
    site.strike("isolate node1");
    site.cluster.run(40_000);
  });
  expect(own).toStartWith(
    "the watchdog reset node1: this node cannot confirm its quorum, and app has not stopped",
  );
  expect(other).toMatch(/^node1 stopped answering.*app was down for/);
});

test.each([2, 3])("a restart of the switch is a loss of quorum, with %d nodes", (nodes) => {
  expect(told(restartSwitch, true, nodes)[0]).toMatch(/^node1 lost quorum.*app was down for/);
});

test("without leases, its resets are not taken for a power cut", () => {
  const [own] = told(restartSwitch, false);
  expect(own).toMatch(
    /^all nodes were down at once, and the watchdog had reset node1.*app was down for/,
  );
  expect(own).not.toContain("power cut");
});

test("a node that is back before its fencing is no failed fencing", () => {
  const [, other] = told((site) => site.strike("pause node2", 9_000));
  expect(other).toContain("node2 was silent, and was back");
  expect(other).not.toContain("failed");
});

test("a switch restart is one incident for an address that follows its network, and it ends", () => {
  const reports = told((site) => {
    const { cluster } = site;
    const input = `<primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="ip">${nvpair("ip", "ip", "192.0.2.80")}</instance_attributes>
      ${meta("address", { "follow-network": "true" })}</primitive>`;
    cluster.cib("node1", { operation: "create", scope: "resources", input });
    cluster.run(10_000);
    for (const name of site.names) cluster.world.clients.unplugged.add(name);
    restartSwitch(site);
    // The check passes again only while the ring is forming.
    cluster.queue.after(1_500, () => cluster.world.clients.repair());
  });
  for (const report of reports) expect(report).not.toMatch(/\n|still down/);
});
