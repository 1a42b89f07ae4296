import { expect, test } from "bun:test";
import { schedule, Ties } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { cibOf, pairs, type Setting, service } from "../../../simulator/tests/clusters.ts";

function tiesOf(setting: Setting) {
  const cib = parseXml(cibOf(setting));
  if (!cib.ok) throw new Error(cib.error.message);
  const { working } = schedule(cib.value, { nowMs: 0, rules: "muster" });
  return { ties: new Ties(working), working };
}

/** The sets with several members. */
function setsOf(setting: Setting): string[] {
  const { ties, working } = tiesOf(setting);
  return [...new Set(working.resources.map((each) => ties.setOf(each)))]
    .filter((set) => set.length > 1)
    .map((set) =>
      set
        .map(({ id }) => id)
        .toSorted()
        .join(" "),
    );
}

const ABC = ["a", "b", "c"].map((id) => service(id)).join("");

function set(id: string, ids: string[], more = ""): string {
  const members = ids.map((each) => `<resource_ref id="${each}"/>`).join("");
  return `<resource_set id="${id}" ${more}>${members}</resource_set>`;
}

test("the members of a group are in one set, also if they are neither ordered nor colocated", () => {
  const loose = pairs("meta_attributes", "m", { ordered: "false", collocated: "false" });
  const { ties, working } = tiesOf({ resources: `<group id="g">${loose}${ABC}</group>` });
  const [a, b] = working.resourcesById.get("g")!.children;
  expect(ties.setOf(a!)).toBe(ties.setOf(b!));
});

test.each(["true", "false"])("a guest is tied to its machine, with is-managed=%s", (managed) => {
  const meta = pairs("meta_attributes", "m", { "remote-node": "guest", "is-managed": managed });
  const machine = service("vm", [], meta);
  expect(setsOf({ resources: ABC + machine })).toEqual(["guest vm"]);
});

test("utilization ties only where it decides the placement", () => {
  const loaded = ["x", "y"].map((id) =>
    service(id, [], pairs("utilization", `${id}-u`, { cpu: "1" })),
  );
  const resources = ABC + loaded.join("");
  expect(setsOf({ resources })).toEqual([]);
  expect(setsOf({ resources, properties: { "placement-strategy": "balanced" } })).toEqual(["x y"]);
});

test.each([
  ["a set of orders", `<rsc_order id="o">${set("s1", ["a", "b", "c"])}</rsc_order>`, ["a b c"]],
  [
    "an order after any of a set",
    `<rsc_order id="o">${set("s1", ["a", "b"], 'sequential="false" require-all="false"')}${set("s2", ["c"])}</rsc_order>`,
    ["a b c"],
  ],
  [
    "a set of colocations",
    `<rsc_colocation id="o" score="5">${set("s1", ["a", "c"])}</rsc_colocation>`,
    ["a c"],
  ],
  ["an optional order", '<rsc_order id="o" first="a" then="b" kind="Optional"/>', []],
  [
    "a shared location",
    `<rsc_location id="o" node="node1" score="5">${set("s1", ["a", "b"])}</rsc_location>`,
    [],
  ],
])("%s", (_, constraints, sets) => {
  expect(setsOf({ resources: ABC, constraints })).toEqual(sets);
});
