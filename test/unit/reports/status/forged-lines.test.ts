import { expect, test } from "bun:test";
import { Element, Text } from "../../../../internal/foundations/xml/mod.ts";
import {
  fenceEventText,
  htmlPage,
  timeTexts,
} from "../../../../internal/reports/crm-output/mod.ts";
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

test.each([
  ["pre", {}],
  ["div", { class: "output" }],
])("an agent's output keeps its lines in %s", (name, attributes) => {
  const output = new Element(name, attributes, [new Text("<a\nb\x1b")]);
  expect(htmlPage(new Element("body", {}, [output]))).toContain("&lt;a\nb\\x1b");
});

test.each([true, false])("a fencing is one line (labelled: %p)", (labelled) => {
  const event = {
    target: "node2",
    action: "off",
    state: "failed",
    client: "a\nb",
    origin: "node1",
    delegate: null,
    completedMs: null,
    exitReason: "c\nd",
  } as const;
  const times = timeTexts(() => 0);
  expect(fenceEventText(event, [], { labelled, full: true }, times)).toMatch(/^.*a\\nb.*$/);
});
