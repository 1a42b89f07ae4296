import { expect, test } from "bun:test";
import { overwrittenMembers, restoredStates } from "../../../../internal/engine/controller/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";

function cib(digest: string, callId = 5, attribute = "#digests-all"): Element {
  const parsed =
    parseXml(`<cib><status><node_state id="1"><lrm><lrm_rsc_op id="o" call-id="${callId}"
    op-digest="${digest}"/></lrm><transient_attributes><nvpair id="p" name="${attribute}" value="${digest}"/>
    </transient_attributes></node_state></status></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

const members = [{ uuid: "1", name: "node1", nodeId: 1 }] as Parameters<
  typeof overwrittenMembers
>[2];

test("new digests, as update-scsi-devices writes them, are no saved status", () => {
  expect(overwrittenMembers(cib("old"), cib("new"), members, true)).toEqual([]);
  expect(restoredStates(cib("old"), cib("new"), [])).toEqual([]);
});

test("any other difference is one", () => {
  expect(overwrittenMembers(cib("old"), cib("new", 4), members, true)).toEqual(["node1"]);
  expect(restoredStates(cib("old", 5, "pingd"), cib("new", 5, "pingd"), [])).toHaveLength(1);
});
