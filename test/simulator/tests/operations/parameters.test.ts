/** Parameters that cannot reach an agent in the usual way. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  deeds,
  fenced,
  machines,
  pairs,
  running,
  service,
  setProperty,
  settle,
} from "../clusters.ts";

const set = (kind: string, name: string): string =>
  `<${kind} id="set"><nvpair id="pair" name="${name}" value="v"/></${kind}>`;

test.each(["2fa", "my note"])("%p is handed on, and causes no restart", (name) => {
  const cluster = machines({ resources: service("s", [], set("instance_attributes", name)) });
  const started: unknown[] = [];
  cluster.world.listeners.push(({ action, rc, parameter }) => {
    if (action === "start" && rc === 0) started.push(parameter(name));
  });
  cluster.powerOn();
  settle(cluster);
  setProperty(cluster, "cluster-delay", "70s");
  expect(started).toEqual(["v"]);
});

test("an operation runs whatever its meta-attributes are called", () => {
  const start = `<op id="o" name="start" interval="0">${set("meta_attributes", "a/b")}</op>`;
  const cluster = running({ resources: service("s").replace("<operations>", `$&${start}`) });
  expect(cluster.world.where("s")).toEqual(["node2"]);
});

test.each([
  ["node3", []],
  ["node2", ["stop node2"]],
])("a secret is missing at a probe on %s: %j", (node, stops) => {
  const cluster = running({ resources: service("s") });
  const done = deeds(cluster);
  cluster.world.script(`${node}/s/monitor`, { errno: "ENOSECRETS" });
  cluster.call("node1", "historyDelete", { node, resource: "s" });
  settle(cluster);
  expect(done.filter((deed) => deed.startsWith("stop"))).toEqual(stops);
  expect(cluster.world.where("s")).toHaveLength(1);
});

function setConfig(cluster: SimulatedCluster, config: string): void {
  const input = `<primitive id="s">${pairs("instance_attributes", "p", { config })}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
  cluster.run(10_000);
}

/** A service that ran is given a value for which its agent ends with these codes. */
function mistyped(codes: Record<string, number>): SimulatedCluster {
  const good = pairs("instance_attributes", "p", { config: "good" });
  const cluster = running({ resources: service("s", [], good) });
  cluster.world.listeners.push(({ node, action, rc, parameter }) => {
    const code = parameter("config") === "typo" ? codes[action] : undefined;
    if (rc === null)
      cluster.world.script(`${node}/s/${action}`, code === undefined ? null : { rc: code });
  });
  setConfig(cluster, "typo");
  return cluster;
}

test.each([
  { start: 6, stop: 6 },
  { start: 5, stop: 1 },
  { start: 1, stop: 2 },
])("a value that the agent refuses with %j gets nobody fenced", (codes) => {
  const cluster = mistyped(codes);
  expect([fenced(cluster), cluster.world.where("s")]).toEqual([[], []]);
  setConfig(cluster, "mended");
  expect([fenced(cluster), cluster.world.where("s").length]).toEqual([[], 1]);
});

test("nor does a cleanup while that value is still there", () => {
  const cluster = mistyped({ start: 6, stop: 6, monitor: 6 });
  cluster.call("node1", "historyDelete", { node: "node2", resource: "s" });
  cluster.run(10_000);
  expect(fenced(cluster)).toEqual([]);
});

test("a value that the agent took may have left something running: its failed stop counts", () => {
  expect(fenced(mistyped({ start: 1, stop: 1 }))).toContain("node2");
});
