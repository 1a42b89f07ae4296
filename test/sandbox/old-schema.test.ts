/** The tools go by the words that the schema of a CIB has. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

const CLONE = `<clone id="c"><primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
<meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes></clone>`;

test.each([
  "crm_resource --ban --promoted -r c -N node2",
  "crm_resource --move --promoted -r c -N node2",
  "pcs resource ban c node2 --promoted",
  "pcs resource op add db monitor interval=7 role=Promoted --force",
])("%s spells the role as the schema does", (line) => {
  const said = toolShell(
    `for schema in 3.6 3.7; do sed s/4[.]0/$schema/ cib.xml >old.xml
      CIB_file=old.xml ${line} >log 2>&1; grep -o 'role="[A-Za-z]*"' old.xml; done`,
    { "cib.xml": SMALL_CIB.replace("<resources>", `<resources>${CLONE}`) },
  );
  expect(said).toBe('role="Master"\nrole="Promoted"\n');
});

test("of a property that has lost a value, the hint blames the value", () => {
  const said = toolShell(`CIB_file=cib.xml cibadmin --verbose --modify \\
    -X '<nvpair id="o-1" name="stonith-action" value="poweroff"/>'`);
  expect(said).toMatch(/Hint: .*value="poweroff" is no/);
});
