/** What is written into a CIB of an old schema must be valid in that schema: Pacemaker may come back. */
import { expect, test } from "bun:test";
import { readFileSync, writeFileSync } from "node:fs";
import { main as resource } from "../../../../cmd/crm/crm_resource.ts";
import { main as pcs } from "../../../../cmd/pcs/main.ts";
import { capturing } from "../../../../internal/command-support/program/io.ts";
import {
  bootstrapChanges,
  propertyChange,
} from "../../../../internal/engine/controller/bootstrap.ts";
import type { DcOptions } from "../../../../internal/engine/controller/dc-types.ts";
import { cibRules } from "../../../../internal/engine/node/group/cib-rules.ts";
import { startStateChanges } from "../../../../internal/engine/node/start-state.ts";
import {
  applyCibRequest,
  type CibRequest,
  stopsOrphans,
} from "../../../../internal/foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { scratch } from "../../../harness/scratch.ts";

const path = scratch();
const N2 = { uuid: "2", nodeId: 2, name: "n2" };

function parsed(text: string): Element {
  const result = parseXml(text);
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

function old(schema: string, properties = ""): Element {
  return parsed(`<cib validate-with="pacemaker-${schema}" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">${properties}
</cluster_property_set></crm_config><nodes><node id="1" uname="n1" type="member"/></nodes>
<resources><master id="ms"><primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
</master></resources><constraints/></configuration><status/></cib>`);
}

function applied(cib: Element, request: CibRequest): Element {
  const result = applyCibRequest(cib, request, cibRules);
  if (!result.ok) throw new Error(result.error.message);
  return result.value.cib;
}

async function after(tool: typeof resource, line: string, cib: Element): Promise<Element> {
  const file = path("cib.xml");
  writeFileSync(file, printXml(cib));
  process.env["CIB_file"] = file;
  await capturing({ stdout: "", stderr: "" }, () => tool(line.split(" "))).finally(() => {
    delete process.env["CIB_file"];
  });
  return parsed(readFileSync(file, "utf8"));
}

test.each([
  ["3.7", "--ban --promoted", "Promoted"],
  ["3.6", "--ban --promoted", "Master"],
  ["1.2", "--move --promoted --lifetime PT1H", "Master"],
  ["1.2", "--move", "Started"],
  ["1.0", "--move", null],
])("in schema %s, %s writes the role %p", async (schema, words, role) => {
  const cib = await after(resource, `-r ms -N n1 ${words}`, old(schema));
  expect(cib.descendants("rsc_location").map((each) => each.get("role"))).toEqual([role]);
});

test("a remote node's operation that needs a newer schema gets it", async () => {
  const line = "cluster node add-remote r1 r1 op monitor on-fail=demote";
  expect((await after(pcs, line, old("2.10"))).byId("r1")?.name).toBe("primitive");
});

test("the oldest schema has no place for who made a change", () => {
  const stamp = { origin: "n1", client: "cibadmin", user: "root", lastWritten: "today" };
  const names = ["update-origin", "update-client", "update-user", "cib-last-written"];
  const stamped = (before: Element) => {
    const cib = applied(before, { ...propertyChange(before, { a: "b" })!, stamp });
    return names.filter((name) => cib.has(name));
  };
  expect(stamped(old("1.0").set("update-user", "root"))).toEqual(["cib-last-written"]);
  expect(stamped(old("1.2"))).toEqual(names);
});

test.each([
  ["1.0", "member"],
  ["1.2", null],
])("a node that joins in schema %s is recorded with the type %p", (schema, type) => {
  const options = { configured: [N2], dcVersion: "3", clusterName: "c" } as DcOptions;
  const byDc = bootstrapChanges(old(schema), options, "1", true);
  for (const changes of [byDc, startStateChanges(old(schema), N2, "standby")]) {
    expect(changes.reduce(applied, old(schema)).byId("2", "node")?.get("type")).toBe(type);
  }
});

test("a property that the cluster writes is changed under the id that it has", () => {
  const before = old("1.2", '<nvpair id="option-1" name="dc-version" value="1.1.6"/>');
  const cib = applied(before, propertyChange(before, { "dc-version": "3" })!);
  expect(cib.descendants("nvpair").map((pair) => pair.get("value"))).toEqual(["3"]);
});

test("is-managed-default lets deleted resources run on", () => {
  const cib = old("1.2", '<nvpair id="p" name="is-managed-default" value="false"/>');
  expect(stopsOrphans({ cib, nowMs: 0 }, "n1")).toBe(false);
  expect(stopsOrphans({ cib: old("1.2"), nowMs: 0 }, "n1")).toBe(true);
});
