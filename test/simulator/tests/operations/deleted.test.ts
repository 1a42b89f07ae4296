import { describe, expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import { fenced, pairs, running, service, settle, standby } from "../clusters.ts";

const stop = (onFail: string): string[] => [`name="stop" interval="0" on-fail="${onFail}"`];

function remove(cluster: SimulatedCluster): void {
  cluster.cib("node1", { operation: "delete_all", xpath: '//resources/*[@id!="fence"]' });
  settle(cluster);
}

describe.each([
  ["blocks", service("s", stop("block"))],
  ["is ignored", service("s", stop("ignore"))],
  ["blocks, in a clone", `<clone id="all">${service("s", stop("block"))}</clone>`],
  [
    "blocks by reference",
    `${service("t", stop("block"))}${service("s")}`
      .replace("<operations>", '<operations id="shared">')
      .replace("<operations>", '<operations id-ref="shared">'),
  ],
  [
    "blocks by its template",
    `${service("t", stop("block")).replaceAll("primitive", "template")}<primitive id="s" template="t"/>`,
  ],
])("a service whose failed stop %s", (_, resources) => {
  test.each(["after", "before"])("is deleted %s that stop: nobody is fenced", (when) => {
    const cluster = running({ resources });
    cluster.world.script("node2/s/stop", { rc: 1 });
    if (when === "after") standby(cluster, 2);
    settle(cluster);
    remove(cluster);
    expect(fenced(cluster)).toEqual([]);
    // A deleted clone is one resource, blocked everywhere until the cleanup.
    cluster.call("node1", "historyDelete", { resource: "s", node: "node2" });
    settle(cluster);
    expect([fenced(cluster), cluster.world.where("s")]).toEqual([[], ["node2"]]);
  });
});

test("the failed stop of a deleted service without on-fail is fenced", () => {
  const cluster = running({ resources: service("s", stop("block")) });
  cluster.cib("node1", { operation: "delete", xpath: '//op[@name="stop"]' });
  cluster.world.script("node2/s/stop", { rc: 1 });
  remove(cluster);
  expect(fenced(cluster)).toEqual(["node2"]);
});

test("a service is stopped with the parameters that it was started with", () => {
  const address = (ip: string): string => pairs("instance_attributes", "s-set", { ip });
  const cluster = running({ resources: service("s", [], address("old")) });
  const given: string[] = [];
  cluster.world.listeners.push(({ action, rc, parameter }) => {
    if (rc === 0 && action !== "meta-data") given.push(`${action} ${parameter("ip")}`);
  });
  cluster.cib("node1", { operation: "modify", scope: "resources", input: address("new") });
  settle(cluster);
  remove(cluster);
  expect(given).toEqual(["stop old", "start new", "stop new"]);
});

const slow = (id: string) => service(id, ['name="stop" interval="0" timeout="5min"']);

test.each([
  ["service", slow("s")],
  ["clone", `<clone id="all">${slow("s")}</clone>`],
  [
    "service with a template",
    `${slow("t").replaceAll("primitive", "template")}<primitive id="s" template="t"/>`,
  ],
])("a deleted %s keeps its stop timeout", (_, resources) => {
  const cluster = running({ resources });
  cluster.world.script("*/s/stop", { takesMs: 100_000 });
  cluster.cib("node1", { operation: "delete_all", xpath: '//resources/*[@id!="fence"]' });
  cluster.run(220_000);
  expect([fenced(cluster), cluster.world.where("s")]).toEqual([[], []]);
});
