/** sbd on a remote node feeds its watchdog for as long as it reaches the cluster. */
import { expect, test } from "bun:test";
import { newLink } from "../../../../internal/engine/node/remote/link.ts";
import { missedChanges } from "../../../../internal/engine/node/remote/state.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { sbdWords } from "../../../harness/sbd-words.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  pairs,
  service,
  setProperty,
  settle,
  status,
} from "../clusters.ts";

const LIMIT_MS = 60_000;
const WAIT_MS = 10_000;

function watch(cluster: Site, name: string, user: string): void {
  const connection = [...cluster.remotes[0]!.connections.values()].at(-1)!;
  for (const payload of sbdWords(name, user)) connection.toEngine(payload);
}

/** A real sbd gives one each second. */
function signOfLife(cluster: Site): void {
  [...cluster.remotes[0]!.connections.values()].at(-1)!.toEngine(sbdWords().at(-1)!);
}

/** node2 drives far1, whose daemon passes for Pacemaker's with sbd. */
function site(watcher = "sbd:pcmk", user = "root"): Site {
  const far = connectionTo("far1", ['name="monitor" interval="30s"']);
  const properties = { "stonith-watchdog-timeout": `${WAIT_MS}ms` };
  const constraints = place("app", "far1") + place("far1", "node2");
  const cib = cibOf({ resources: service("app") + far, constraints, properties });
  const cluster = new Site(1, cib, WAIT_MS / 2);
  const carry = cluster.onRemote!;
  cluster.onRemote = (member, effect) => {
    if (effect.type !== "remote-send" || !effect.payload.includes("lrmd_check"))
      carry(member, effect);
    else watch(cluster, watcher, user);
  };
  settle(cluster);
  return cluster;
}

test.each([
  ["crm_mon", "root", 0],
  ["sbd:pcmk", "hacluster", 0],
  ["sbd:pcmk", "root", 1],
])(
  "only an sbd that follows the CIB will reset a node that is cut off (%s of %s)",
  (watcher, user, startsElsewhere) => {
    const cluster = site(watcher, user);
    cluster.fencing = "fails";
    cluster.run(90_000);
    const warnings = cluster.log.filter((line) => line.includes("does not follow the CIB"));
    cluster.remotes[0]!.cut = true;
    cluster.run(120_000);
    const elsewhere = cluster.world.where("app").filter((node) => node !== "far1");
    expect([elsewhere.length, warnings.length]).toEqual([startsElsewhere, 1 - startsElsewhere]);
  },
  LIMIT_MS,
);

test(
  "an sbd that comes late counts from then on",
  () => {
    const cluster = site("crm_mon");
    cluster.run(90_000);
    expect(status(cluster)).not.toContain("watchdog_checked");
    watch(cluster, "sbd:pcmk", "root");
    cluster.run(2_000);
    expect(status(cluster)).toContain(`watchdog_checked="${WAIT_MS}"`);
  },
  LIMIT_MS,
);

test.each([
  ["ran on", WAIT_MS],
  ["was started again", 0],
])(
  "before sbd has found the next driver, the check holds by whether the daemon %s",
  (daemon, checkedMs) => {
    const cluster = site("crm_mon");
    watch(cluster, "sbd:pcmk", "root");
    settle(cluster);
    cluster.machine("node2").powerOff();
    if (daemon !== "ran on") cluster.remotes[0]!.killDaemon();
    cluster.remotes[0]!.powerOn();
    cluster.run(15_000);
    expect(status(cluster)).toContain('connection_serial="2"');
    expect(status(cluster)).toContain(`watchdog_checked="${checkedMs}"`);
  },
  LIMIT_MS,
);

test.each([1, 4])(
  "it counts as fenced only after a whole wait alone, with %d restarts of its driver's engine",
  (restarts) => {
    const cluster = site();
    let spokenMs = 0;
    let outcome = "none";
    const carry = cluster.onRemote!;
    cluster.onRemote = (member, effect) => {
      spokenMs = cluster.queue.nowMs;
      carry(member, effect);
    };
    cluster.machine("node3").request("fence", { node: "far1", action: "reboot" }, ({ ok }) => {
      const aloneMs = cluster.queue.nowMs - spokenMs;
      outcome = !ok ? "failed" : aloneMs > WAIT_MS - 100 ? "fenced" : "too early";
    });
    for (let i = 0; i < restarts; i++) {
      cluster.run(2_000);
      cluster.machine("node2").killEngine();
      cluster.run(200);
      cluster.machine("node2").startEngine();
    }
    cluster.run(15_000);
    expect(outcome).toBe(restarts === 1 ? "fenced" : "failed");
  },
  LIMIT_MS,
);

test(
  "in maintenance nobody connects to it while its watchdog is waited for",
  () => {
    const cluster = site();
    const set = pairs("instance_attributes", "a", { maintenance: "true" });
    const input = `<node id="far1" uname="far1" type="remote">${set}</node>`;
    cluster.cib("node1", { operation: "modify", scope: "nodes", input, allowCreate: true });
    settle(cluster);
    const from = cluster.log.length;
    cluster.call("node3", "fence", { node: "far1", action: "reboot" });
    const log = cluster.log.slice(from).join();
    expect(log.match(/Connected to remote|assumed complete/g)).toEqual(["assumed complete"]);
  },
  LIMIT_MS,
);

test(
  "a saved status from before its connection does not make the cluster forget the check",
  () => {
    const cluster = site();
    const saved = cluster.cib("node1", { operation: "query" }).output!;
    for (const role of ["Stopped", "Started"]) {
      const meta = pairs("meta_attributes", "far1-m", { "target-role": role });
      const input = `<primitive id="far1">${meta}</primitive>`;
      cluster.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
      settle(cluster);
    }
    const done = deeds(cluster);
    const input = saved.replace(/ epoch="\d+"/, ' epoch="99"');
    cluster.cib("node1", { operation: "replace", input });
    settle(cluster);
    expect(status(cluster)).toContain(`watchdog_checked="${WAIT_MS}"`);
    expect(done.filter((deed) => deed.endsWith("far1"))).toEqual([]);
  },
  LIMIT_MS,
);

test("nor does a connection that was made anew during a split", () => {
  const state = `<node_state id="far1" uname="far1" remote_node="true" in_ccm="true"
    connection_serial="1" watchdog_checked="${WAIT_MS}"/>`;
  const parsed = parseXml(`<cib><status>${state}</status></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const link = { ...newLink("far1", { host: "far1", port: 3121 }, true), serial: 2 };
  const checks = missedChanges(parsed.value, { ...link, watchdogPassedMs: WAIT_MS }).flatMap(
    ({ input }) => input?.first("node_state")?.get("watchdog_checked") ?? [],
  );
  expect(checks.at(-1)).toBe(String(WAIT_MS));
});

test(
  "it still counts when the connection is restarted before the node's death is noticed",
  () => {
    const cluster = site();
    cluster.remotes[0]!.hurt = true;
    cluster.remotes[0]!.powerOff();
    const input = `<primitive id="far1">${pairs("instance_attributes", "i", { port: "3121" })}</primitive>`;
    cluster.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
    cluster.run(300_000);
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
  },
  LIMIT_MS,
);

test(
  "it does not count once the connection is disabled under an unmanaged service",
  () => {
    const cluster = site();
    const metas = { app: { "is-managed": "false" }, far1: { "target-role": "Stopped" } };
    for (const [id, values] of Object.entries(metas)) {
      signOfLife(cluster);
      const input = `<primitive id="${id}">${pairs("meta_attributes", `${id}-m`, values)}</primitive>`;
      cluster.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
      cluster.run(2_000);
    }
    expect(status(cluster)).toContain('watchdog_checked="0"');
  },
  LIMIT_MS,
);

test(
  "it still counts for a node that has died in maintenance, when its connection is restarted",
  () => {
    const cluster = site();
    setProperty(cluster, "maintenance-mode", "true");
    cluster.run(3_000);
    signOfLife(cluster);
    cluster.remotes[0]!.hurt = true;
    cluster.remotes[0]!.powerOff();
    cluster.run(WAIT_MS + 1_000);
    const input = `<primitive id="far1">${pairs("instance_attributes", "i", { port: "3121" })}</primitive>`;
    cluster.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
    const over = pairs("cluster_property_set", "options", { "maintenance-mode": "false" });
    cluster.cib("node1", { operation: "modify", scope: "crm_config", input: over });
    cluster.run(300_000);
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
  },
  LIMIT_MS,
);
