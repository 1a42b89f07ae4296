import { expect, test } from "bun:test";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

test("a checkpoint is read in the encoding that it declares", async () => {
  const stored = `<?xml version="1.0" encoding="ISO-8859-1"?><cib><configuration><crm_config/><nodes/>
    <resources><primitive id="a" class="lsb" type="a" description="Büro"/></resources>
    <constraints/></configuration></cib>`;
  const run = await pcsInWorld("config checkpoint view 77", false, (env) => ({
    ...env,
    systemBytes: async () => Buffer.from(stored, "latin1"),
  }));
  expect(run).toMatchObject({ code: 0, stdout: expect.stringContaining("Büro") });
});
