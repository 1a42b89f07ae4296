import { expect, test } from "bun:test";
import { copyCluster } from "../../../../internal/administration/pcs/dry-run/copy.ts";
import { whatIf } from "../../../../internal/administration/pcs/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { paperCluster, service, TIME, withRemote } from "../../../harness/paper-cluster.ts";

const votes = (expected: number, needed: number, flag = ""): string =>
  `Expected votes: ${expected}\nTotal votes: 2\nQuorum: ${needed}\nFlags: ${flag}\n1 1 NR node1\n2 1 NR node2\n`;
const TWO_NODE = votes(2, 1, "2Node");

/** node1, which runs the service, and node2. */
function pair(policy = "stop"): Element {
  return paperCluster({
    resources: service("a"),
    properties: `have-watchdog=true stonith-watchdog-timeout=10 no-quorum-policy=${policy}`,
    event: (copy) => copy.confirmDown("node3"),
  });
}

test.each([
  ["node-dies", "node1", "stop", "node2", TWO_NODE],
  ["node-dies", "node2", "stop", "node1", TWO_NODE],
  ["node-stops", "node1", "stop", "node2", TWO_NODE],
  ["node-stops", "node2", "freeze", "node1", votes(3, 2)],
  ["node-dies", "node2", "ignore", "node1", votes(3, 2)],
] as const)("%s %s, policy %s: the watchdog resets %s", async (kind, node, policy, reset, ring) => {
  const forecast = await whatIf(pair(policy), { kind, node }, TIME, ring);
  if (!forecast.ok) throw new Error(forecast.error);
  expect(forecast.value.placement).toMatchObject([{ resource: "a", nodes: [] }]);
  expect(forecast.value.outages.at(-1)).toMatchObject({ resource: "a", to: null });
  expect(forecast.value.warnings.join()).toContain(`${reset} would be reset by its watchdog`);
});

test("the winner of a tie goes on", async () => {
  const ring = votes(2, 2, "AutoTieBreaker");
  const forecast = await whatIf(pair(), { kind: "node-dies", node: "node2" }, TIME, ring);
  expect(forecast).toMatchObject({ value: { outages: [], warnings: [] } });
});

test("nodes that shut down together are not reset", () => {
  const copy = copyCluster(pair(), TIME, TWO_NODE);
  for (const node of ["node1", "node2"]) copy.stopNode(node);
  expect(forecastOf(copy).warnings).toEqual([]);
});

test("the DC counts on its watchdog when a pushed configuration does not name it", () => {
  const copy = copyCluster(pair(), TIME, votes(3, 2));
  for (const each of copy.cib.descendants("nvpair"))
    if (each.get("name") === "have-watchdog") each.remove();
  expect(forecastOf(copy).warnings).toEqual([]);
});

test("a tie goes to the lowest node that was there", async () => {
  const cib = paperCluster({ resources: service("a"), event: (copy) => copy.confirmDown("node1") });
  const ring = votes(2, 2, "AutoTieBreaker").replace("1 1 NR node1", "3 1 NR node3");
  const forecast = await whatIf(cib, { kind: "node-dies", node: "node3" }, TIME, ring);
  expect(forecast).toMatchObject({ value: { outages: [], warnings: [] } });
});

test("a timeout for watchdogs may end the daemon of a remote node", () => {
  const copy = copyCluster(paperCluster(withRemote()), TIME, "");
  const properties = copy.cib.ensure("configuration").ensure("crm_config");
  setPair(properties, "cluster_property_set", "stonith-watchdog-timeout", "10");
  expect(forecastOf(copy).warnings.join()).toContain(
    "On far, Pacemaker's own pacemaker-remoted shuts down",
  );
});
