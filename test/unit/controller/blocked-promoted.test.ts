/** An instance that the cluster cannot demote or stop may still be promoted. */
import { expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, connectionTo, pairs, service, settle } from "./stage.ts";

const role = (node: string): string =>
  `<rsc_location id="role" rsc="dbs" role="Promoted" node="${node}" score="100"/>`;

function promotedOn(home: string): Site {
  const operations = [
    'name="monitor" interval="7s" role="Promoted"',
    'name="monitor" interval="11s" role="Unpromoted"',
    'name="stop" interval="0" on-fail="block"',
  ];
  const db = service("db", operations).replace("Dummy", "Stateful");
  const clone = `<clone id="dbs">${pairs("meta_attributes", "c", { promotable: "true" })}${db}</clone>`;
  const constraints = place("far1", "node1") + role(home);
  const cluster = new Site(1, cibOf({ resources: connectionTo("far1") + clone, constraints }));
  cluster.run(10_000);
  for (const machine of cluster.machines)
    machine.request("attributeUpdate", { name: "master-db", value: "10" }, () => {});
  settle(cluster);
  expect(promoted(cluster)).toEqual([home]);
  return cluster;
}

/** The role is moved from there to node3. Any stop there fails. */
function afterMove(home: string, demote: { rc?: number }): Site {
  const cluster = promotedOn(home);
  cluster.world.script(`${home}/db/demote`, demote);
  cluster.world.script(`${home}/db/stop`, { rc: 1 });
  const input = role("node3");
  cluster.cib("node1", { operation: "modify", scope: "constraints", input });
  cluster.run(60_000);
  return cluster;
}

function promoted({ world }: Site): string[] {
  return world.where("db").filter((node) => world.isPromoted(node, "db"));
}

test.each(["node2", "far1"])(
  "no other is promoted beside it until a cleanup: %s",
  (home) => {
    const cluster = afterMove(home, { rc: 1 });
    expect(promoted(cluster)).toEqual([home]);
    cluster.world.clearScripts();
    cluster.world.kill(home, "db");
    cluster.call("node1", "attributeClearFailures", {});
    cluster.call("node1", "historyDelete", { node: home, resource: "db" });
    cluster.run(30_000);
    expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
  },
  60_000,
);

test("one that was demoted holds no other back", () => {
  const cluster = afterMove("node2", {});
  cluster.world.kill("node2", "db");
  cluster.run(60_000);
  expect(cluster.log.join("\n")).toMatch(/db_stop_0 on node2 .* failed/);
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
}, 60_000);

test.each(["is in maintenance", "blocks"])(
  "one that clone-max drops holds its place while it %s",
  (why) => {
    const cluster = promotedOn("far1");
    const modify = (scope: string, input: string): void => {
      cluster.cib("node1", { operation: "modify", scope, input, allowCreate: true });
      cluster.run(20_000);
    };
    const maintain = (maintenance: string): void =>
      modify(
        "nodes",
        `<nodes><node id="far1" uname="far1" type="remote">${pairs("instance_attributes", "n", { maintenance })}</node></nodes>`,
      );
    if (why === "blocks")
      for (const task of ["demote", "stop"]) cluster.world.script(`far1/db/${task}`, { rc: 1 });
    else maintain("true");
    modify("resources", pairs("meta_attributes", "c", { "clone-max": "3" }));
    expect(promoted(cluster)).toEqual(["far1"]);
    cluster.world.clearScripts();
    maintain("false");
    cluster.call("node1", "attributeClearFailures", {});
    cluster.call("node1", "historyDelete", { node: "far1", resource: "db" });
    cluster.run(20_000);
    expect([
      promoted(cluster).length,
      cluster.world.where("db").length,
      cluster.world.violations,
    ]).toEqual([1, 3, []]);
  },
  60_000,
);
