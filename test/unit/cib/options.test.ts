import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  CLUSTER_OPTIONS,
  ClusterProperties,
  findClusterOption,
  propertiesOf,
} from "../../../internal/cib/mod.ts";
import { parseXml } from "../../../internal/xml/mod.ts";

const read = (path: string): string =>
  readFileSync(join(import.meta.dir, "../../..", path), "utf8");
const PAGE = read("packaging/docs/cluster-options.md");
const ROWS = new Map(
  Array.from(PAGE.matchAll(/^\| `(.+?)` \| (.+) \|$/gm), ([, name, rest]) => [
    name,
    rest!.split(" | "),
  ]),
);
const NAMES = CLUSTER_OPTIONS.map(({ name }) => name);

test("the page has the options of the table, and no others", () => {
  expect([...ROWS.keys()].sort()).toEqual(NAMES.toSorted());
});

test.each(NAMES)("the page gives the default and a test of %s, or why it has no effect", (name) => {
  const { noEffect, default: fallback = "none" } = findClusterOption(name)!;
  const [first, , file] = ROWS.get(name)!;
  expect(first).toBe(noEffect ?? fallback);
  if (noEffect === undefined) expect(read(`test/${file}`)).toContain(name);
  expect(new ClusterProperties().get(name)).not.toBeNull();
});

test("a wrong value is the default and is told; an old name or word still counts", () => {
  const written = { "dc-deadtime": "soon", stonith_enabled: "No", "stonith-action": "poweroff" };
  const properties = new ClusterProperties(new Map(Object.entries(written)));
  expect(properties.get("dc-deadtime")).toBe(20_000);
  expect(properties.get("stonith-enabled")).toBe(false);
  expect(properties.get("stonith-action")).toBe("off");
  expect(properties.faults()).toEqual([expect.stringContaining("'dc-deadtime' because 'soon'")]);
});

test("a set with a rule counts during its local hours", () => {
  const parsed = parseXml(`<cib><configuration><crm_config><cluster_property_set id="s">
    <rule id="r"><date_expression id="d" operation="date_spec"><date_spec id="h" hours="8"/>
    </date_expression></rule><nvpair id="p" name="transition-delay" value="PT5S"/>
    </cluster_property_set></crm_config></configuration></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const delayAt = (offset: number): number =>
    propertiesOf({ cib: parsed.value, nowMs: 0, timeZone: () => ({ offset, name: "" }) }).get(
      "transition-delay",
    );
  expect([0, 8 * 3600].map(delayAt)).toEqual([0, 5_000]);
});

test.each([
  ["stonith-max-attempts", "0"],
  ["cluster-ipc-limit", "-1"],
])("%s=%s is invalid", (name, value) => {
  expect(new ClusterProperties(new Map([[name, value]])).faults()).toHaveLength(1);
});
