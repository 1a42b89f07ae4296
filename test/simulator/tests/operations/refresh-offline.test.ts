/** A failure in the history of a node that is shut down can keep a resource off all nodes. */
import { expect, test } from "bun:test";
import { cleanupOf, offlineFailures } from "../../../../internal/engine/controller/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

test.each([
  ["offline", "down", "stop", 0, true],
  ["offline", "down", "stop", 1, false],
  ["offline", "down", "start", 0, false],
  ["offline", "down", "monitor", 7, true],
  ["offline", "down", "monitor", 5, true],
  ["offline", "down", "monitor", 0, false],
  ["offline", "member", "stop", 0, false],
  ["online", "member", "stop", 0, false],
])("%s, expected %s, last %s with %d: deleted in the CIB: %p", (crmd, expected, task, rc, gone) => {
  const cib = parseXml(`<cib><status><node_state uname="n" crmd="${crmd}" expected="${expected}">
    <lrm><lrm_resources><lrm_resource id="x">
    <lrm_rsc_op id="x_last_failure_0" operation="monitor" rc-code="6" op-status="0"/>
    <lrm_rsc_op id="x_last_0" operation="${task}" rc-code="${rc}" op-status="0"/>
    </lrm_resource></lrm_resources></lrm></node_state></status></cib>`);
  expect(cib.ok && cleanupOf(cib.value, "n", "x").offline !== null).toBe(gone);
  expect(cib.ok && offlineFailures(cib.value, "n").length).toBe(Number(gone));
  const hasLeft = expected === "down";
  expect(cib.ok && cleanupOf(cib.value, "n", "never-there").offline !== null).toBe(hasLeft);
});
