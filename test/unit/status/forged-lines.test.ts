import { expect, test } from "bun:test";
import { cibOf, html, nodeState, text } from "./fixture.ts";

const value = "a&#10;  * Online: [ fake ]&#13;&#x9b;&#x202e;";
const cib = cibOf(
  `<primitive id="web" class="ocf" provider="pacemaker" type="Dummy" description="${value}"/>`,
  nodeState(
    1,
    "",
    true,
    `<transient_attributes id="1"><instance_attributes id="s"><nvpair id="n" name="${value}" value="${value}"/></instance_attributes></transient_attributes>`,
  ),
);

test.each([
  ["text", text],
  ["HTML", html],
])("control characters are written out in %s", (_, show) => {
  const page = show(cib, ["attributes", "resources"], { inactive: true });
  expect(page).toContain(String.raw`: a\n  * Online: [ fake ]\r\x9b\u202e`);
  expect(page).not.toMatch(/^ *\* Online/m);
});
