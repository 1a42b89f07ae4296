/** A refresh names a node where no probe can run. */
import { describe, expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  pairs,
  running,
  service,
  setMeta,
  setProperty,
  settle,
} from "../clusters.ts";

const LIMIT_MS = 60_000;

const DB = `<clone id="dbs">${pairs("meta_attributes", "dbs-m", { promotable: "true" })}
  ${service("db").replace("Dummy", "Stateful")}</clone>`;

describe.each([
  ["far1", "far1", connectionTo("far1", ['name="monitor" interval="60s" timeout="30s"'])],
  ["guest", "vm", service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }))],
])("on %s", (node, id, xml) => {
  function site(): Site {
    const promoted = `<rsc_location id="p" rsc="dbs" role="Promoted" node="${node}" score="1000"/>`;
    const cib = cibOf({
      resources: service("app") + DB + xml,
      constraints: place("app", node) + place(id, "node2") + promoted,
      device: { pcmk_host_list: "node1 node2 node3 far1" },
    });
    const score = pairs("instance_attributes", "n3", { "master-db": "5" });
    const cluster = new Site(1, cib.replace('uname="node3"/>', `uname="node3">${score}</node>`));
    settle(cluster);
    return cluster;
  }

  function silence(cluster: Site): void {
    Object.assign(cluster.outposts.find(({ name }) => name === node)!, { hurt: true, cut: true });
  }

  function refreshBeforeProbes(cluster: Site): void {
    setProperty(cluster, "transition-delay", "1s");
    cluster.call("node1", "reprobe", { node });
  }

  function expectNothingTwice(cluster: Site): void {
    cluster.run(200_000);
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
  }

  test.each([
    ["historyDelete", { node, resource: "app" }, false],
    ["historyDelete", { node, resource: "db" }, false],
    ["reprobe", { node }, false],
    ["reprobe", {}, true],
  ] as const)(
    `nothing is forgotten while it is silent and ${id} is unmanaged: %s %j`,
    (command, body, succeeds) => {
      const cluster = site();
      setMeta(cluster, id, { "is-managed": "false" });
      silence(cluster);
      const answers: boolean[] = [];
      cluster.machine("node1").request(command, body, ({ ok }) => answers.push(ok));
      expectNothingTwice(cluster);
      cluster.call("node1", "historyDelete", { node: "node2", resource: node });
      expectNothingTwice(cluster);
      expect(answers).toEqual([succeeds]);
    },
    LIMIT_MS,
  );

  test(
    `nothing runs twice when ${id} is disabled between a refresh and the probes`,
    () => {
      const cluster = site();
      cluster.world.script("node2/vm/stop", { takesMs: 8_000 });
      refreshBeforeProbes(cluster);
      setMeta(cluster, id, { "target-role": "Stopped" });
      expectNothingTwice(cluster);
    },
    LIMIT_MS,
  );
});

test(
  "a member whose ring alone runs holds up no later start",
  () => {
    const cluster = running({ resources: service("app") });
    cluster.machine("node2").shutDown();
    cluster.run(20_000);
    cluster.call("node1", "historyDelete", { node: "node2", resource: "app" });
    for (const role of ["Stopped", "Started"]) setMeta(cluster, "app", { "target-role": role });
    expect(cluster.world.where("app").length).toBe(1);
  },
  LIMIT_MS,
);
