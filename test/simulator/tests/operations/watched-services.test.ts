/** The end of a service's process runs its monitor early, unless the administrator is in charge of it. */
import { expect, test } from "bun:test";
import { pairs, running, service, status, unit } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="1h"'];

function monitorsAfterDeath(meta: Record<string, string>, properties = {}): number {
  const cluster = running({ resources: service("s", MONITOR) });
  const resources = `<resources>${service("s", MONITOR, pairs("meta_attributes", "m", meta))}</resources>`;
  const options = `<crm_config>${pairs("cluster_property_set", "options", properties)}</crm_config>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input: resources });
  cluster.run(2_000);
  cluster.cib("node1", { operation: "modify", scope: "crm_config", input: options });
  let monitors = 0;
  cluster.world.listeners.push(({ action, rc }) => {
    if (action === "monitor" && rc === 7) monitors += 1;
  });
  cluster.world.kill("node2", "s");
  cluster.machine("node2").engine!.step({ type: "service-changed", resource: "s" });
  cluster.run(1_000);
  expect(cluster.world.where("s")).toHaveLength(monitors);
  return monitors;
}

test("a service is back within a second, whatever its monitor's interval", () => {
  expect(monitorsAfterDeath({})).toBe(1);
});

test.each([
  [{ "muster-watch": "false" }, {}],
  [{ "is-managed": "false" }, {}],
  [{ maintenance: "true" }, {}],
  [{}, { "maintenance-mode": "true" }],
])("no monitor runs early with %j %j", (meta, properties) => {
  expect(monitorsAfterDeath(meta, properties)).toBe(0);
});

test.each([
  ["restart", 1],
  ["fence", 0],
  ["Standby", 0],
])("with on-fail=%s as a default, %i monitors run early", (onFail, expected) => {
  const cluster = running({ resources: service("other") });
  const defaults = pairs("meta_attributes", "defaults", { "on-fail": onFail });
  const input = `<configuration><op_defaults>${defaults}</op_defaults></configuration>`;
  cluster.cib("node1", { operation: "modify", scope: "configuration", input });
  cluster.cib("node1", { operation: "create", scope: "resources", input: service("s", MONITOR) });
  cluster.run(2_000);
  const [node] = cluster.world.where("s");
  let monitors = 0;
  cluster.world.listeners.push(({ action, resource, rc }) => {
    if (action === "monitor" && resource === "s" && rc !== null) monitors += 1;
  });
  cluster.machine(node!).engine!.step({ type: "service-changed", resource: "s" });
  cluster.run(1_000);
  expect(monitors).toBe(expected);
});

test.each([
  ["true", 1],
  ["false", 0],
])("with muster-watch=%s, %i copies of a crashed unit run a second later", (watch, copies) => {
  const meta = pairs("meta_attributes", "m", { "muster-watch": watch });
  const cluster = running({ resources: unit("s", MONITOR, meta) });
  cluster.world.kill("node2", "s");
  cluster.machine("node2").systemd.announce({ type: "unit-crashed", unit: "s.service" });
  cluster.run(1_000);
  expect(cluster.world.where("s")).toHaveLength(copies);
});

test.each(["1", "3"])(
  "with a threshold of %s, a service that keeps dying fails once in each interval",
  (threshold) => {
    const meta = pairs("meta_attributes", "m", { "migration-threshold": threshold });
    const cluster = running({ resources: service("s", ['name="monitor" interval="30s"'], meta) });
    const crash = () => {
      for (const node of cluster.world.where("s")) {
        cluster.world.kill(node, "s");
        cluster.machine(node).engine!.step({ type: "service-changed", resource: "s" });
      }
      cluster.run(1_000);
    };
    for (let second = 0; second < 25; second++) crash();
    expect(status(cluster).match(/(?<=name="fail-count[^"]*" value=")\d+/g)).toEqual(["1"]);
    cluster.run(10_000);
    expect(cluster.world.where("s")).toHaveLength(1);
    // It has lasted for an interval, so the next crash is noticed at once again.
    cluster.run(30_000);
    const from = cluster.world.trace.length;
    crash();
    expect(cluster.world.trace.slice(from).map(({ action }) => action)).toContain("stop");
  },
);
