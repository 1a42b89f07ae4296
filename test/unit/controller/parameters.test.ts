/** Parameters that cannot reach an agent in the usual way. */
import { expect, test } from "bun:test";
import { deeds, machines, running, service, setProperty, settle } from "./stage.ts";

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
