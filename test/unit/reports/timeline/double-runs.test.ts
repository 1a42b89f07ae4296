/** A service is found on two nodes: started at boot, by hand, or by both sides of a split. */
import { expect, test } from "bun:test";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { schedulerThread } from "../../../../cmd/engine/scheduler-thread.ts";
import { doubleRuns, schedule } from "../../../../internal/engine/scheduler/mod.ts";
import type { Log } from "../../../../internal/foundations/ports/mod.ts";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";
import { BEGIN_MS, operation, records, timeline } from "./records.ts";

const calm = paperCluster({ resources: `<group id="g">${service("a")}${service("b")}</group>` });

/** The probe of `a` on node2 ended with this code, while the group runs on node1. */
function probed(code: number, state = 'in_ccm="true" crmd="online"'): Element {
  const probe = `<lrm_rsc_op id="a_last_0" operation="monitor" operation_key="a_monitor_0" interval="0"
    call-id="5" op-status="0" rc-code="${code}" transition-key="1:1:7:x"/>`;
  const node2 = `<node_state id="2" uname="node2" ${state} join="member" expected="member"><lrm id="2"><lrm_resources>
    <lrm_resource id="a" class="ocf" provider="test" type="svc">${probe}</lrm_resource></lrm_resources></lrm></node_state>`;
  const parsed = parseXml(printXml(calm).replace(/<node_state id="2".*?<\/node_state>/s, node2));
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

test.each<[string, Element, string[][]]>([
  ["found running", probed(0), [["node1", "node2"]]],
  ["found stopped", probed(7), []],
  ["a failed probe", probed(1), []],
  ["a lost node", probed(0, 'in_ccm="false" crmd="offline"'), []],
])("only what was seen counts as running twice: %s", (_, cib, expected) => {
  expect(doubleRuns(schedule(cib, TIME).working).map(({ nodes }) => nodes)).toEqual(expected);
});

test("it is the cause of the outage, also of what depends on it, and not the node that joined", () => {
  const node1 = records("node1", [
    operation(1, "a_start_0", "node1"),
    operation(2, "b_start_0", "node1"),
    [20, "[TOTEM ] A new membership (1.9) was formed. Members joined: 2"],
    operation(22, "a_monitor_0", "node2"),
    operation(24, "b_stop_0", "node1"),
    operation(25, "a_stop_0", "node2"),
    operation(26, "a_stop_0", "node1"),
    operation(27, "a_start_0", "node1"),
    operation(28, "b_start_0", "node1"),
  ]);
  node1.inputs = [
    { file: "pe-input-1.zst", xml: printXml(calm), savedMs: BEGIN_MS + 5_000 },
    { file: "pe-input-2.zst", xml: printXml(probed(0)), savedMs: BEGIN_MS + 23_000 },
  ];
  const { outages } = timeline(node1);
  expect(outages.map(({ cause }) => cause)).toEqual(["a ran on node1 and node2 at once"]);
  expect(outages[0]?.remedy[0]).toStartWith("check the data of a");
});

test("the DC logs it as an error", async () => {
  const folder = mkdtempSync(join(tmpdir(), "double-runs-"));
  const errors: string[] = [];
  const log = {
    write: (level: string, text: string) => void (level === "error" && errors.push(text)),
  } as Log;
  const { promise, resolve } = Promise.withResolvers<number>();
  schedulerThread({ folder, log }, resolve).run(1, probed(0), TIME);
  await promise;
  rmSync(folder, { recursive: true, force: true });
  expect(errors).toEqual(["a is active on node1 and node2 at once"]);
}, 30_000);
