/** `pcs resource move` refuses beforehand what would move back, whatever kind of resource it is. */
import { expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

const primitive = (id: string) =>
  `<primitive id="${id}" class="ocf" provider="test" type="Dummy"/>`;
const set = (tag: string, id: string, name: string, value: string) =>
  `<${tag} id="${id}"><nvpair id="${id}-1" name="${name}" value="${value}"/></${tag}>`;
const clone = (name: string, value: string, inner: string) =>
  `<clone id="web">${set("meta_attributes", "m", name, value)}${inner}</clone>`;
const group = (id: string) => `<group id="${id}">${primitive("a")}${primitive("b")}</group>`;

const KINDS: Record<string, string> = {
  group: group("web"),
  "cloned group": clone("clone-max", "1", group("g")),
  bundle: '<bundle id="web"><podman image="x"/></bundle>',
  "promotable clone": clone("promotable", "true", primitive("a")),
};

function cibOf(kind: string, preference: number): string {
  const node = (id: number, score: string) =>
    `<node id="${id}" uname="node${id}">${set("instance_attributes", `n${id}`, "master-a", score)}</node>`;
  const state = (id: number) =>
    `<node_state id="${id}" uname="node${id}" in_ccm="true" crmd="online" join="member" expected="member"/>`;
  const role = kind === "promotable clone" ? 'role="Promoted"' : "";
  return (
    '<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-4.0" have-quorum="1" ' +
    'dc-uuid="1" crm_feature_set="3.20.0"><configuration><crm_config>' +
    set("cluster_property_set", "p", "stonith-enabled", "false") +
    `</crm_config><nodes>${node(1, "10")}${node(2, "5")}</nodes><resources>${KINDS[kind]}</resources>` +
    `<constraints><rsc_location id="l" rsc="web" node="node1" score="${preference}" ${role}/></constraints>` +
    `<rsc_defaults>${set("meta_attributes", "d", "resource-stickiness", "2")}</rsc_defaults>` +
    `</configuration><status>${state(1)}${state(2)}</status></cib>`
  );
}

/** Moves `web` from node1 in a cluster that crm_simulate plays. */
async function move(kind: string, preference: number, more = "") {
  const promoted = kind === "promotable clone" ? " --promoted" : "";
  const adapt = (env: PcsEnvironment): PcsEnvironment => {
    const settled = async (text: string): Promise<Element> => {
      const run = await env.simulate(text);
      const cib = parseXml(run.ok ? run.value.cib : "");
      if (!cib.ok) throw new Error("the simulation has failed");
      return cib.value;
    };
    let current = settled(cibOf(kind, preference));
    return {
      ...env,
      tool: async () => ({ code: 0, stdout: "", stderr: "" }),
      cib: {
        ...env.cib,
        read: async () => ok((await current).clone()),
        async write(before, after) {
          const next = (await current).clone();
          next.first("configuration")!.replaceWith(after.first("configuration")!.clone());
          // As ocf:pacemaker:Stateful does when it is promoted and demoted.
          next.byId("n1-1")!.set("value", "5");
          next.byId("n2-1")!.set("value", "10");
          current = settled(printXml(next));
          return env.cib.write(before, after);
        },
      },
    };
  };
  return pcsInWorld(`resource move web node2${promoted}${more}`, false, adapt);
}

test.each(Object.keys(KINDS))("a %s that prefers its node is not moved", async (kind) => {
  const run = await move(kind, 50);
  expect([run.code, run.changes]).toEqual([1, []]);
  expect(run.stderr).toContain("Unable to ensure that moved resource 'web' will stay");
  expect(run.stderr).toContain("'pcs resource move-with-constraint web node2");
});

test.each([
  ["group", " --strict"],
  ["promotable clone", ""],
])("a %s that would stay is moved%s", async (kind, more) => {
  const run = await move(kind, 0, more);
  expect(run.stderr).toMatch(/resource 'web' is (running|promoted) on node 'node2'/);
  expect(run.code).toBe(0);
});
