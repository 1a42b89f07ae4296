/** A monitor whose first result is a failure leaves its own entry pending. */
import { expect, test } from "bun:test";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { type Paper, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

function failedAtOnce(paper: Paper, id: string): Element {
  const cib = paperCluster(paper);
  const monitor = cib.byId(`${id}_monitor_10000`)!;
  const key = monitor.get("transition-key");
  const failure = monitor.clone().set("id", `${id}_last_failure_0`);
  monitor.parent!.append(failure.set("rc-code", "1").set("transition-magic", `0:1;${key}`));
  monitor.set("call-id", "-1").set("op-status", "-1").set("rc-code", "193");
  monitor.set("transition-magic", `-1:193;${key}`);
  return cib;
}

const steps = (copy: ClusterCopy): string[] =>
  forecastOf(copy).steps.map(({ action, resource }) => `${action} ${resource}`);

test("the recovery is foretold, once", () => {
  const resources = `<group id="g">${service("a")}${service("b")}</group>`;
  const copy = new ClusterCopy(failedAtOnce({ resources }, "a"), TIME);
  expect(steps(copy)).toEqual(["stop b", "stop a", "start a", "start b"]);
  expect([...copy.unknowns]).toEqual([]);
});

test("what is blocked does not leave a node on standby", () => {
  const copy = new ClusterCopy(failedAtOnce({ resources: service("a", "", "block") }, "a"), TIME);
  copy.setAttribute("node1", "standby", "on");
  expect(steps(copy)).toEqual([]);
});

test("what was stopped for it stays stopped", () => {
  const copy = new ClusterCopy(failedAtOnce({ resources: service("a", "", "stop") }, "a"), TIME);
  copy.settle();
  expect(copy.settle().resourcesById.get("a")?.activeOn).toEqual([]);
});
