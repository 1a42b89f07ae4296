import { expect, test } from "bun:test";
import { unpackConstraints, unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import {
  evaluateRule,
  fromEpoch,
  unpackNvpairs,
} from "../../../../internal/foundations/cib/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";

const input = { now: fromEpoch(0), nodeAttribute: () => null };

function cibWith(inResource: string, inConstraint: string): Element {
  const parsed = parseXml(`<cib validate-with="pacemaker-4.0"><configuration><crm_config/>
    <nodes><node id="1" uname="n1"/></nodes>
    <resources><primitive id="a" class="systemd" type="a"/>
      <primitive id="b" class="systemd" type="b">${inResource}</primitive></resources>
    <constraints>
      <rsc_location id="of-a" rsc="a"><rule id="cut-off" score="-INFINITY">
        <expression id="e" attribute="pingd" operation="not_defined"/></rule></rsc_location>
      <rsc_location id="of-b" rsc="b">${inConstraint}</rsc_location>
    </constraints></configuration><status/></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

const SHARED = '<rule id-ref="cut-off"/>';

test.each([
  [SHARED, -1_000_000],
  [`<rule id="own" score="7">${SHARED}${SHARED}</rule>`, 7],
])("a location constraint follows %s", (rule, score) => {
  const ws = unpackStatus(cibWith("", rule), { nowMs: 0 });
  unpackConstraints(ws);
  const { nodes } = ws.locations.find(({ id }) => id === "of-b")!;
  expect(nodes.map((node) => node.score)).toEqual([score]);
});

test("a set of pairs follows a rule's id-ref", () => {
  const set = `<meta_attributes id="m">${SHARED}<nvpair id="p" name="x" value="1"/></meta_attributes>`;
  const resource = cibWith(set, SHARED).byId("b")!;
  expect(unpackNvpairs(resource, "meta_attributes", input).get("x")).toBe("1");
});

test.each(["own", "nothing"])("a reference to %s does not hold", (id) => {
  const cib = cibWith("", `<rule id="own" score="1"><rule id-ref="${id}"/></rule>`);
  expect(evaluateRule(cib.byId("own")!, input)).toBe(false);
});
