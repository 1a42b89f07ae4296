import { expect, setDefaultTimeout, test } from "bun:test";
import { toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

test("unstandby names a later set that keeps the node in standby", () => {
  const said = toolShell(`export CIB_file=cib.xml
    crm_attribute -N node1 --set-name own -n site -v a
    crm_attribute -N node1 -n standby -v on; crm_attribute -N node2 -n standby -v on
    pcs node unstandby --all`);
  expect(said).toBe(
    "Warning: 'standby' is still set in 'nodes-1', run 'crm_attribute --node node1 --name standby --delete'\n",
  );
});
