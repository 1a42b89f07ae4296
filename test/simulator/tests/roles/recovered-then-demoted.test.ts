import { expect, test } from "bun:test";
import { deeds, pairs, running, service, settle } from "../clusters.ts";

const MONITORS = [
  'name="monitor" interval="7s" role="Promoted"',
  'name="monitor" interval="11s" role="Unpromoted"',
];

function site() {
  const clone = `<clone id="c">${pairs("meta_attributes", "m", { promotable: "true" })}${service("db", MONITORS)}</clone>`;
  const cluster = running({ resources: clone });
  cluster.world.clones.add("db");
  const score = (node: string, value: string): void => {
    cluster.call("node1", "attributeUpdate", { name: "master-db", value, node });
    settle(cluster);
  };
  const fail = (): void => {
    cluster.world.script("node2/db/monitor", { rc: 9 });
    expect(cluster.runUntil(() => !cluster.settled(), 10_000, 1)).toBe(true);
    cluster.world.clearScripts();
    settle(cluster);
  };
  score("node2", "10");
  const done = deeds(cluster);
  const changes = (): string[] => done.splice(0).filter((each) => !each.startsWith("monitor"));
  return { score, fail, changes };
}

const RECOVERY = ["demote node2", "stop node2", "start node2", "promote node2"];

test("an instance that has recovered from a failed monitor is only demoted at the next switch", () => {
  const { score, fail, changes } = site();
  fail();
  expect(changes()).toEqual(RECOVERY);
  score("node3", "20");
  score("node1", "1");
  expect(changes()).toEqual(["demote node2", "promote node3"]);
});

test("its next failure is recovered from like the first", () => {
  const { score, fail, changes } = site();
  fail();
  score("node3", "20");
  score("node2", "30");
  changes();
  fail();
  expect(changes()).toEqual(RECOVERY);
});
