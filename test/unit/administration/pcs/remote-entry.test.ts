/** A remote node that has had an attribute, standby for example, shares its id with its connection. */
import { expect, test } from "bun:test";
import { toolShell } from "../../../harness/tool-shell.ts";
import { cibOf, pcs, pcsIn, primitive } from "./memory.ts";

const CONNECTION = '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>';
const CIB = cibOf(CONNECTION + primitive("web")).replace(
  "</nodes>",
  '<node id="far" uname="far" type="remote"/></nodes>',
);

test("remove-remote removes the connection and the node's entry", async () => {
  const world = { cib: CIB, corosyncConf: "" };
  const { code, cib } = await pcsIn(world, "cluster", "node", "remove-remote", "far");
  expect([code, cib.byId("far")?.name]).toEqual([0, undefined]);
});

test("resource delete points to remove-remote, in the original's words", async () => {
  const { stderr } = await pcs(cibOf(CONNECTION), "resource", "delete", "far");
  expect(stderr).toContain("removing a remote node: 'far', use 'pcs cluster node remove-remote'");
});

test.each([
  "constraint ticket add T far",
  "constraint order set far web",
  "constraint location far rule defined x",
  "resource relations far",
])("%s means the connection", async (line) => {
  expect((await pcs(CIB, ...line.split(" "))).code).toBe(0);
});

test.each(["resource group add both far web", "resource clone far"])(
  "%s is refused: the node would be gone, with its services running",
  async (line) => {
    const { code, stderr } = await pcs(CIB, ...line.split(" "));
    expect([code, stderr]).toEqual([1, expect.stringContaining("'far' connects to a remote node")]);
  },
);

test("crm_resource shows the connection as configured", () => {
  const line = "CIB_file=far.xml crm_resource -r far --query-xml-raw";
  expect(toolShell(line, { "far.xml": CIB })).toContain(CONNECTION);
}, 120_000);

test.each(["resource group add both far web", "resource clone far"])(
  "%s is also refused where a template names the connection's agent",
  async (line) => {
    const template = '<template id="t" class="ocf" provider="pacemaker" type="remote"/>';
    const cib = CIB.replace(CONNECTION, `${template}<primitive id="far" template="t"/>`);
    const { code, stderr } = await pcs(cib, ...line.split(" "));
    expect([code, stderr]).toEqual([1, expect.stringContaining("'far' connects to a remote node")]);
  },
);
