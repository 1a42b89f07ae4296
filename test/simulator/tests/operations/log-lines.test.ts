/** What an administrator reads in the log of a healthy cluster. */
import { expect, test } from "bun:test";
import { running, service, settle } from "../clusters.ts";

test("each node logs what a change of the configuration did, without secrets", () => {
  const cluster = running({ resources: service("s", []) });
  const input = `<primitive id="s">
    <instance_attributes id="i"><nvpair id="p" name="password" value="hunter"/></instance_attributes>
    <meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes></primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
  settle(cluster);
  const change =
    /Change in configuration [\d.]+: set password of s \(the value is not logged\); disabled s$/;
  expect(cluster.log.filter((line) => change.test(line))).toHaveLength(3);
  expect(cluster.log.join()).not.toContain("hunter");
});

test("a probe that finds a resource running is no warning", () => {
  const cluster = running({ resources: service("s", []) });
  const before = cluster.log.length;
  cluster.call("node1", "reprobe", {});
  settle(cluster);
  const lines = cluster.log.slice(before);
  expect(lines.join("\n")).toMatch(/Probe found s already running on node\d/);
  expect(lines.filter((line) => line.includes("warning"))).toEqual([]);
});
