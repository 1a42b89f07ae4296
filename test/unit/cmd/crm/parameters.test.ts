/** Which value the tools read and change, where a configuration holds more than one. */
import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { main as attribute } from "../../../../cmd/crm/crm_attribute.ts";
import { main as resource } from "../../../../cmd/crm/crm_resource.ts";
import { main as verify } from "../../../../cmd/crm/crm_verify.ts";
import { capturing } from "../../../../internal/command-support/program/io.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-parameters-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const dummy = (id: string, inner = "") =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${inner}</primitive>`;
const set = (kind: string, id: string, name: string, value: string, rule = "") =>
  `<${kind}_attributes id="${id}-set" score="${rule === "" ? 0 : 1}">${rule}<nvpair id="${id}" name="${name}" value="${value}"/></${kind}_attributes>`;
const ON_N2 =
  '<rule id="rule"><expression id="test" attribute="#uname" operation="eq" value="n2"/></rule>';

const CIB = `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config/>
<nodes><node id="1" uname="n1">${set("instance", "site", "site", "a")}</node><node id="2" uname="n2"/></nodes>
<resources>
${dummy("ip", set("instance", "special", "nic", "eth1", ON_N2) + set("instance", "usual", "nic", "eth0"))}
${dummy("twin", '<instance_attributes id-ref="usual-set"/>')}${dummy("apart")}
<group id="g">${dummy("g1", set("meta", "role", "target-role", "Stopped"))}${dummy("g2")}</group>
</resources>
<constraints>
<rsc_colocation id="c1" rsc="ip" with-rsc="g" score="INFINITY"/>
<rsc_colocation id="c2" rsc="twin" with-rsc="ip" score="5"/>
<rsc_colocation id="c3" rsc="ip" with-rsc="twin" score="5"/>
<rsc_colocation id="c4" rsc="apart" with-rsc="g" score="-5"/>
</constraints>
<rsc_defaults>${set("meta", "sticky", "resource-stickiness", "7")}</rsc_defaults>
</configuration><status><node_state id="1" uname="n1"/><node_state id="2" uname="n2"/></status></cib>`;

function values(text: string): Map<string, string | null> {
  const cib = parseXml(text);
  if (!cib.ok) throw new Error(cib.error.message);
  return new Map([...cib.value.descendants("nvpair")].map((pair) => [pair.id, pair.get("value")]));
}

/** `changed` has the values that became others, by id; null for one that is gone. */
async function run(
  tool: typeof resource,
  line: string,
  env: Record<string, string> = {},
  cib = CIB,
) {
  const file = join(folder, "cib.xml");
  writeFileSync(file, cib);
  const said = { stdout: "", stderr: "" };
  Object.assign(process.env, env, { CIB_file: file });
  const code = await capturing(said, () => tool(line.split(" "))).finally(() => {
    for (const name of ["CIB_file", ...Object.keys(env)]) delete process.env[name];
  });
  const [before, after] = [values(cib), values(readFileSync(file, "utf8"))];
  const ids = [...before.keys(), ...after.keys()].filter((id) => before.get(id) !== after.get(id));
  const changed = Object.fromEntries(ids.map((id) => [id, after.get(id) ?? null]));
  return { code, changed, shown: said.stdout };
}

type Case = [line: string, code: number, changed: Record<string, string | null>];
const OF_GROUP = { "g-meta_attributes-target-role": "Started" };

test.each<Case>([
  ["-r ip -p nic -v x", 109, {}],
  ["-r ip -d nic", 109, {}],
  ["-r ip -p nic -v x -i usual", 0, { usual: "x" }],
  ["-r ip -p nic -i usual -v ", 64, {}],
  ["-r g1 -p target-role -v Started", 109, {}],
  ["-r g -m -p target-role -v Started", 0, { ...OF_GROUP, role: "Started" }],
  ["-r g -m -p target-role -v Started --force", 0, OF_GROUP],
  ["-r g -m -d target-role", 105, { role: null }],
  [
    "-r g -m -p x -v 1 -s own --recursive",
    0,
    { "own-x": "1", "ip-meta_attributes-x": "1", "twin-meta_attributes-x": "1" },
  ],
])("crm_resource %s", async (line, code, changed) => {
  const done = await run(resource, line);
  expect([done.code, done.changed]).toEqual([code, changed]);
});

test("parameters are read with their rules and references", async () => {
  expect((await run(resource, "-r ip -g nic")).shown).toBe("eth0\n");
  expect((await run(resource, "-r twin -g nic")).shown).toBe("eth0\n");
  expect((await run(resource, "-r ip --digests -N n1 --output-as=xml")).shown).toContain("eth0");
  expect((await run(resource, "-r ip --digests -N n2 --output-as=xml")).shown).toContain("eth1");
});

test.each<Case>([
  ["-N n1 -t rsc_defaults -n resource-stickiness -v 1", 0, { sticky: "1" }],
  ["-N n1 -t rsc_defaults -n resource-stickiness -D", 0, { sticky: null }],
  ["-N n1 -t op_defaults -n timeout -v 5", 0, { "op_defaults-options-timeout": "5" }],
  ["-N n1 -t crm_config -n x -v 1", 0, { "cib-bootstrap-options-x": "1" }],
  ["-N n1 -t nodes -l reboot -n site -v b", 0, { "status-1-site": "b" }],
])("crm_attribute %s", async (line, code, changed) => {
  const done = await run(attribute, line);
  expect([done.code, done.changed]).toEqual([code, changed]);
});

test.each([
  ["host", ""],
  ["Host", ""],
  ["host", " -N auto"],
])("an agent in a container sets the attribute of its %s%s", async (target, node) => {
  const done = await run(attribute, `-p ip -v 5${node}`, {
    OCF_RESKEY_CRM_meta_on_node: "n1",
    OCF_RESKEY_CRM_meta_container_attribute_target: target,
    OCF_RESKEY_CRM_meta_physical_host: "n2",
  });
  expect(done.changed).toEqual({ "status-2-master-ip": "5" });
});

test("a master of an old schema takes a new meta attribute", async () => {
  const master = `<resources><master id="ms">${dummy("db")}</master>`;
  const old = CIB.replace("pacemaker-4.0", "pacemaker-2.10").replace("<resources>", master);
  const done = await run(resource, "-r ms --meta -p is-managed -v false", {}, old);
  expect(done).toMatchObject({ code: 0, changed: { "ms-meta_attributes-is-managed": "false" } });
});

const NO_PARAMETERS = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

test.each([
  ["fake=x password=s", "3e92e306c3ec35eb1c4f5b73267c9c56", "2f3053c186c302267ea73444a8af3d19"],
  [
    "CRM_meta_interval=10000 CRM_meta_timeout=5000",
    "79643b49fcd2a15282788271c56eddb4",
    NO_PARAMETERS,
  ],
])("digests with %s", async (overrides, all, open) => {
  const { shown } = await run(resource, `-r apart --digests -N n1 ${overrides}`);
  expect(shown).toBe(`${all} (all parameters)\n${open} (non-private parameters)\n`);
});

/** The CIB with a resource started on n1; `recorded` are further attributes of that start. */
function started(id: string, type: string, recorded = ""): string {
  return CIB.replace(
    '<node_state id="1" uname="n1"/>',
    `<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources><lrm_resource id="${id}" class="ocf" provider="pacemaker" type="${type}">
<lrm_rsc_op id="${id}_last_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:x" ${recorded}/>
</lrm_resource></lrm_resources></lrm></node_state>`,
  );
}

test("the history says what is private and what can be reloaded; groups have no digests", async () => {
  const cib = started(
    "ip",
    "Dummy",
    'op-secure-params=" nic " op-force-restart=" state " op-restart-digest="x"',
  );
  expect((await run(resource, "-r ip --digests -N n1", {}, cib)).shown).toEndWith(
    `${NO_PARAMETERS} (non-private parameters)\n${NO_PARAMETERS} (non-reloadable parameters)\n`,
  );
  expect((await run(resource, "-r g --digests -N n1")).code).toBe(3);
});

test("crm_verify tells of discovery that is disabled on a remote node", async () => {
  const disabled = set("instance", "off", "resource-discovery-enabled", "false");
  const cib = started("r", "remote")
    .replace("<resources>", `$&${dummy("r").replace("Dummy", "remote")}`)
    .replace("<nodes>", `$&<node id="r" uname="r" type="remote">${disabled}</node>`)
    .replace("<status>", '$&<node_state id="r" uname="r" remote_node="true"/>');
  const { shown } = await run(verify, "-L --output-as=xml", {}, cib);
  expect(shown).toContain("resource-discovery-enabled node attribute is deprecated");
});
