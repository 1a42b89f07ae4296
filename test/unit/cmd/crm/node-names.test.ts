import { expect, test } from "bun:test";
import { findNode } from "../../../../cmd/crm/common/node-names.ts";
import { main as crmAttribute } from "../../../../cmd/crm/crm_attribute.ts";
import { main as crmNode } from "../../../../cmd/crm/crm_node.ts";
import type { CibSource } from "../../../../internal/command-support/crm/cib-source.ts";
import { standIn } from "../../../../internal/command-support/crm/engine.ts";
import { capturing } from "../../../../internal/command-support/program/io.ts";
import { NOT_CONNECTED } from "../../../../internal/engine/node/tools/asked.ts";
import { isPlain } from "../../../../internal/engine/node/tools/search.ts";
import { applyCibRequest } from "../../../../internal/foundations/cib/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

const CIB = `<cib><configuration>
<nodes><node id="1" uname="One"/><node id="old" uname="old" type="remote"/></nodes>
<resources><primitive id="Far" class="ocf" provider="pacemaker" type="remote"/>
<primitive id="vm"><meta_attributes id="m"><nvpair id="n" name="remote-node" value="guest"/></meta_attributes></primitive>
</resources></configuration><status><node_state id="gone" remote_node="true"/></status></cib>`;

test.each([
  ["oNE", { uuid: "1", remote: false }],
  ["old", { uuid: "old", remote: true }],
  ["far", { uuid: "Far", remote: true }],
  ["guest", { uuid: "guest", remote: true }],
  ["gone", { uuid: "gone", remote: true }],
  ["vm", null],
])("node %s is looked up without waiting behind costly searches", async (name, known) => {
  const cib = parseXml(CIB);
  if (!cib.ok) throw new Error(cib.error.message);
  const request: CibSource["request"] = async (asked) => {
    expect(isPlain(asked.xpath!)).toBe(true);
    return applyCibRequest(cib.value, asked);
  };
  expect(await findNode({ request } as CibSource, name)).toEqual(known);
});

test.each([
  ["-n", 0, "far\n"],
  ["-N 0", 0, "far\n"],
  ["-N 1", 102, ""],
  ["-q", 102, ""],
])("an agent's crm_node %s, with no cluster to ask, ends with %d", async (line, code, stdout) => {
  const said = { stdout: "", stderr: "" };
  const run = () => capturing(said, () => crmNode(line.split(" ")));
  process.env["OCF_RESKEY_CRM_meta_on_node"] = "far";
  try {
    expect([await standIn.run(async () => NOT_CONNECTED, run), said.stdout]).toEqual([
      code,
      stdout,
    ]);
  } finally {
    delete process.env["OCF_RESKEY_CRM_meta_on_node"];
  }
});

test("with no cluster to ask, crm_attribute does not say that there is no such thing", async () => {
  const said = { stdout: "", stderr: "" };
  const run = () => capturing(said, () => crmAttribute("-N far -l reboot -n a -G".split(" ")));
  expect(await standIn.run(async () => NOT_CONNECTED, run)).toBe(102);
  expect(said.stderr).toContain("not connected");
});
