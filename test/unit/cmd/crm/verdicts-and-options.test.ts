/** What crm_verify finds in a configuration, and what the tools' rarer options mean. */
import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { main as cibadmin } from "../../../../cmd/crm/cibadmin.ts";
import { main as attribute } from "../../../../cmd/crm/crm_attribute.ts";
import { main as resource } from "../../../../cmd/crm/crm_resource.ts";
import { main as verify } from "../../../../cmd/crm/crm_verify.ts";
import { capturing } from "../../../../internal/command-support/program/io.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-originals-"));
const file = join(folder, "cib.xml");
afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Parts = Partial<
  Record<"schema" | "options" | "node" | "resources" | "constraints" | "more" | "operation", string>
>;

const dummy = (id: string, inner = "") =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${inner}</primitive>`;
const set = (kind: string, pairs: string) =>
  `<${kind} id="@">${pairs.replace(/([\w-]+)=([^ ]+)/g, '<nvpair id="@" name="$1" value="$2"/>')}</${kind}>`;
const meta = (pairs: string) => set("meta_attributes", pairs);
const ops = (...each: string[]) =>
  `<operations>${each.map((op) => `<op id="@" ${op}/>`).join("")}</operations>`;
const members = (more: string, ...ids: string[]) =>
  `<resource_set id="@" ${more}>${ids.map((id) => `<resource_ref id="${id}"/>`).join("")}</resource_set>`;

/** The resource `a` runs on n1. Each `@` becomes an id of its own. */
function cib({
  schema = "pacemaker-4.0",
  options = "stonith-enabled=false",
  node = "",
  resources = "",
  constraints = "",
  more = "",
  operation = "start",
}: Parts): string {
  let ids = 0;
  const up = 'in_ccm="true" crmd="online" join="member" expected="member"';
  return `<cib validate-with="${schema}" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
    <configuration><crm_config>${set("cluster_property_set", options)}</crm_config>
    <nodes><node id="1" uname="n1">${node}</node><node id="2" uname="n2"/></nodes>
    <resources>${dummy("a")}${resources}</resources><constraints>${constraints}</constraints>${more}</configuration>
    <status><node_state id="2" uname="n2" ${up}/><node_state id="1" uname="n1" ${up}><lrm id="1"><lrm_resources>
    <lrm_resource id="a" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="a_last_0" operation="${operation}"
      call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/></lrm_resource>
    </lrm_resources></lrm></node_state></status></cib>`.replaceAll('"@"', () => `"i${ids++}"`);
}

async function run(tool: typeof verify, line: string, text: string) {
  writeFileSync(file, text);
  const said = { stdout: "", stderr: "" };
  process.env["CIB_file"] = file;
  const code = await capturing(said, () => tool(line.split(" "))).finally(
    () => delete process.env["CIB_file"],
  );
  return { code, said: said.stdout + said.stderr, stored: readFileSync(file, "utf8") };
}

const CLONES = `<clone id="c">${dummy("d") + meta("interleave=true clone-min=1")}</clone>
  <clone id="k">${dummy("e") + meta("clone-node-max=2")}</clone>`;
const MONITOR = 'name="monitor" interval="5"';

test.each([
  ["fencing by watchdog alone", cib({ options: "have-watchdog=true stonith-watchdog-timeout=10" })],
  [
    "a colocation of score 0",
    cib({
      resources: CLONES,
      constraints: '<rsc_colocation id="@" rsc="c" with-rsc="k" score="0"/>',
    }),
  ],
  [
    "require-all beside clone-min",
    cib({
      resources: CLONES,
      constraints: '<rsc_order id="@" first="c" then="a" require-all="false"/>',
    }),
  ],
  [
    "an old role where none is read",
    cib({ resources: dummy("b", ops('name="start" interval="0" role="Master"')) }),
  ],
  [
    "an old role for a node that is gone",
    cib({ constraints: '<rsc_location id="@" rsc="a" node="gone" role="Master" score="1"/>' }),
  ],
  [
    "operations without a status",
    cib({ resources: dummy("b", ops(MONITOR, MONITOR)) }).replace(/<status>.*<\/status>/s, ""),
  ],
])("crm_verify finds no fault with %s", async (_, text) => {
  expect(await run(verify, `-V -x ${file}`, text)).toMatchObject({ code: 0, said: "" });
});

test.each<[string, Parts]>([
  [
    "'standby' is not allowed for stop",
    { more: `<op_defaults>${meta("on-fail=standby")}</op_defaults>` },
  ],
  ['Resetting "requires" for a', { resources: dummy("b", meta("provides=unfencing")) }],
  ["because 'default' is not valid", { resources: dummy("b", meta("requires=default")) }],
  ["resource b priority because 'x'", { resources: dummy("b", meta("priority=x")) }],
  [
    "'load-threshold' because '80' is invalid",
    { options: "stonith-enabled=false load-threshold=80" },
  ],
  ["without migrate_source and migrate_target", { operation: "migrate_to" }],
  [
    "Cannot interleave c and k",
    {
      resources: CLONES,
      constraints: `<rsc_colocation id="@" score="5">${members("", "k", "c")}</rsc_colocation>`,
    },
  ],
  [
    "Ignoring symmetrical",
    {
      constraints: `<rsc_order id="@" symmetrical="true">${members('kind="Serialize"', "a")}</rsc_order>`,
    },
  ],
  [
    "'t' is not a valid resource or tag",
    {
      resources: '<template id="t" class="lsb" type="x"/>',
      constraints: '<rsc_order id="@" first="t" then="a"/>',
    },
  ],
  ["Unsupported constraint type: x", { schema: "none", constraints: '<x id="@"/>' }],
  [
    "out-of-range index 10",
    {
      schema: "none",
      more: '<fencing-topology><fencing-level id="@" index="10"/></fencing-topology>',
    },
  ],
])("crm_verify says: %s", async (text, parts) => {
  expect(await run(verify, `-V -x ${file}`, cib(parts))).toMatchObject({
    code: 78,
    said: expect.stringContaining(text),
  });
});

test.each<[string, Parts]>([
  ["did you mean 'off'", { node: set("instance_attributes", "standby=of") }],
  ["did you mean 'monitor'", { resources: dummy("b", ops('name="monitr" interval="5"')) }],
  [
    "no-break space made 'nic'",
    { resources: dummy("b", set("instance_attributes", "ip=1\u00a0nic=x")) },
  ],
  [
    "@attribute cannot accompany @ref",
    {
      schema: "pacemaker-1.2",
      more: '<acls><acl_user id="u"><read id="@" ref="a" attribute="x"/></acl_user></acls>',
    },
  ],
])("a valid configuration gets the remark: %s", async (text, parts) => {
  expect(await run(verify, `-V -x ${file}`, cib(parts))).toMatchObject({
    code: 0,
    said: expect.stringContaining(text),
  });
});

const USUAL = cib({
  node: set("instance_attributes", "x=1 y=1") + set("instance_attributes", "y=2"),
  resources: `<clone id="c" description="old">${dummy("d", set("utilization", "cpu=1"))}</clone>
    <primitive id="gone" class="ocf" provider="none" type="none"/>`,
  constraints: '<rsc_location id="cli-prefer-a" rsc="a" node="n1" score="INFINITY"/>',
});

test.each<[string, typeof verify, number, RegExp]>([
  ["-r a -g type --element", resource, 0, /^Dummy\n$/],
  ["-r d -g cpu --element utilization", resource, 0, /^1\n$/],
  ["-r d -g cpu -m -z", resource, 0, /^1\n$/],
  ["-r a --element -p colour -v red", resource, 78, /Invalid configuration/],
  ["-r c -z -p cpu -v 2", resource, 0, /Set 'd' option/],
  ["-r c -z -d cpu", resource, 105, /No such object/],
  ["-r d -m -p x -v 1 -Q", resource, 0, /^$/],
  ["-r a -p x -v 1 --output-as=xml", resource, 0, /<resource-settings>\s*<primitive id="a">/],
  ["-r a -W --host-uname n9", resource, 105, /Node 'n9' not found/],
  ["-r a -B -u PT1H -Q", resource, 0, /^$/],
  ["-r a -M -N n2 --promoted", resource, 0, /Ignoring --promoted/],
  ["-r a -U -N n2", resource, 0, /^$/],
  ["-r a -U -N n2 --force", resource, 0, /Removing constraint: cli-prefer-a/],
  ["-r a -B --expired", resource, 64, /requires --clear/],
  ["-r gone --force-check", resource, 5, /could not be executed \(Not installed/],
  ["-N n1 -n y -q", attribute, 0, /^1\n2\n$/],
  ["-N n1 -n x -D -q", attribute, 0, /^$/],
  ["-N n1 -n x -l Forever -q", attribute, 0, /^1\n$/],
  ["-N n9 -t crm_config -n stonith-enabled -q", attribute, 0, /^false\n$/],
  ["-n x -v 1 --wait soon", attribute, 64, /must be one of/],
  ["-R", cibadmin, 70, /supply XML/],
  ["-Q -U joe -S namespace", cibadmin, 0, /<pcmk-access-denied:cib .*xmlns:/],
])("the options %s", async (line, tool, code, said) => {
  expect(await run(tool, line, USUAL)).toMatchObject({ code, said: expect.stringMatching(said) });
});

test.each([
  ["-p description -v new", '<clone id="c" description="new">'],
  ["-d description", '<clone id="c">'],
])("crm_resource --element %s", async (line, element) => {
  expect((await run(resource, `-r c --element ${line}`, USUAL)).stored).toContain(element);
});

test("an upgrade keeps an empty set that a permission names", async () => {
  const old = cib({
    schema: "pacemaker-2.5",
    options: "stonith_enabled=false",
    resources: dummy("b", '<meta_attributes id="own"/>'),
    more: '<acls><acl_role id="@"><acl_permission id="@" kind="write" reference="own"/></acl_role></acls>',
  });
  expect(await run(cibadmin, "-u -f", old)).toMatchObject({
    code: 0,
    stored: expect.stringContaining("pacemaker-4.0"),
  });
});
