/** What an administrator tries without a cluster. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

test("an agent run by hand gets a clone's plain name, its timeout and overrides", () => {
  const clone = SMALL_CIB.replace(/<primitive.*<\/primitive>/s, '<clone id="c">$&</clone>').replace(
    '"pacemaker"',
    '"t"',
  );
  const agent =
    "#!/bin/sh\necho $OCF_RESOURCE_INSTANCE $OCF_RESKEY_CRM_meta_timeout $OCF_RESKEY_fake\n";
  const lines = `install -D agent usr/lib/ocf/resource.d/t/Dummy; export CIB_file=clone
    pcs resource op add a start timeout=5min; pcs resource debug-start a
    crm_resource -r c --force-check -T 70 fake=x`;
  expect(toolShell(lines, { clone, agent })).toMatch(/\na 300000 Schlüssel\n.*\na 70000 x\n/s);
});

test("by hand, an unknown exit code is an error, and the agent's last reason counts", () => {
  const cib = SMALL_CIB.replace('"pacemaker"', '"t"');
  const agent = `#!/bin/sh
    echo ocf-exit-reason:first >&2; echo "$OCF_EXIT_REASON_PREFIX"last >&2; exit 42`;
  const lines = `install -D agent usr/lib/ocf/resource.d/t/Dummy
    CIB_file=cib crm_resource -r a --force-start; echo $?`;
  expect(toolShell(lines, { cib, agent })).toMatch(/returned 1 \(Error occurred: last\).*\n1\n$/s);
});

test("debug-start leaves a note for the engine, and debug-stop removes it", () => {
  const lines = `mkdir -p run/muster; export CIB_file=cib.xml
    for action in start stop; do
      pcs resource debug-$action a >/dev/null; echo $action $(ls run/muster/forced-starts)
    done`;
  expect(toolShell(lines)).toBe("start a\nstop\n");
});

test("a forced start that fails leaves no note, and keeps that of an earlier start", () => {
  const cib = SMALL_CIB.replace('"pacemaker"', '"t"');
  const agent = "#!/bin/sh\nexit $OCF_RESKEY_fake\n";
  const lines = `install -D agent usr/lib/ocf/resource.d/t/Dummy; mkdir -p run/muster
    for code in 1 0 1; do
      CIB_file=cib crm_resource -r a --force-start fake=$code >/dev/null 2>&1
      echo $? $(ls run/muster/forced-starts)
    done`;
  expect(toolShell(lines, { cib, agent })).toBe("1\n0 a\n1 a\n");
});

test("corosync -t misses the key", () => {
  const conf = `totem {\nversion: 2\ncluster_name: c\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}
    nodelist {\nnode {\nname: n\nnodeid: 1\nring0_addr: 127.0.0.1\n}\n}\n`;
  expect(toolShell("MUSTER_NODE=n corosync -t -c conf; echo $?", { conf })).toMatch(
    /Could not open .*authkey.*\n8\n$/s,
  );
});

const meta = (name: string, value: string): string =>
  `<meta_attributes id="m"><nvpair id="m-1" name="${name}" value="${value}"/></meta_attributes>`;
const monitor = (id: string, more: string, inner = ""): string =>
  `<op id="op${id}" name="monitor" interval="${id}" ${more}>${inner}</op>`;
/** As the original, crm_verify finds fault with a monitor only where a node could run it. */
const ONLINE = '<node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member"/>';
const withInside = (xml: string): string =>
  SMALL_CIB.replace("</primitive>", `${xml}$&`).replace("<status/>", `<status>${ONLINE}</status>`);

test.each([
  ["only makes sense for promotable clones", meta("target-role", "Promoted")],
  ["because fencing is disabled", meta("requires", "Unfencing")],
  ["explicit value '#default' is deprecated", meta("priority", "#default")],
  ["Slave role is deprecated", `<operations>${monitor("5", 'role="Slave"')}</operations>`],
  ["'demote' is not allowed", `<operations>${monitor("5", 'on-fail="demote"')}</operations>`],
])("crm_verify says: %s", (words, xml) => {
  const said = toolShell("crm_verify -V -x odd; echo $?", { odd: withInside(xml) });
  expect(said).toContain(words);
  expect(said).toEndWith("\n78\n");
});

test("an old CIB is upgraded, and operations keep the timeout that they shared", () => {
  const shared = meta("timeout", "33").replaceAll("meta_", "instance_");
  const users = ["6", "7"]
    .map((id) => monitor(id, "", '<instance_attributes id-ref="m"/>'))
    .join("");
  const old = withInside(`<operations>${monitor("5", "", shared)}${users}</operations>`)
    .replace("-4.0", "-1.2")
    .replace("<node ", '<node type="normal" ');
  const lines =
    "CIB_file=old cibadmin --upgrade --force && crm_verify -x old && grep -c 'value=.33' old";
  expect(toolShell(lines, { old })).toBe("3\n");
});

test("attrd_updater takes the line that the original's SysInfo gives it", () => {
  const said = toolShell("attrd_updater -d -d 0 -S status -n '#health_disk' -v red");
  expect(said).toContain("Could not update #health_disk=red: Connection refused");
});

const withResource = (xml: string): string => SMALL_CIB.replace(/<primitive.*<\/primitive>/s, xml);
const INIT_SCRIPT = '#!/bin/sh\necho "ran $1 trace=$OCF_TRACE_RA"; exit 3\n';

test.each(["app", "/opt/app"])("the init script %s is asked for its status by hand", (type) => {
  const cib = withResource(`<primitive id="a" class="lsb" type="${type}"/>`);
  const lines = `install -D script etc/init.d/app; install -D script opt/app
    pcs -f cib resource create b lsb:${type} && CIB_file=cib crm_resource -r b --force-check -V; echo $?`;
  expect(toolShell(lines, { cib, script: INIT_SCRIPT })).toMatch(/ran status trace=\n.*7\n$/s);
});

test.each([
  ["systemd standard is unsupported", '<primitive id="a" class="systemd" type="app"/>'],
  [
    "runs in a bundle",
    '<bundle id="b"><podman image="i"/><network control-port="3121"/><primitive id="a" class="lsb" type="app"/></bundle>',
  ],
])("nothing is started by hand: %s", (words, xml) => {
  const lines =
    "install -D script etc/init.d/app; CIB_file=cib crm_resource -r a --force-start; echo $?";
  const said = toolShell(lines, { cib: withResource(xml), script: INIT_SCRIPT });
  expect(said).toContain(words);
  expect(said).toEndWith("\n3\n");
});

test("crm_verify tells of a score on an order's set", () => {
  const order =
    '<rsc_order id="order"><resource_set id="set" score="0"><resource_ref id="a"/></resource_set></rsc_order>';
  const cib = SMALL_CIB.replace("<constraints/>", `<constraints>${order}</constraints>`);
  expect(toolShell("crm_verify -V -x cib", { cib })).toContain("'score' in rsc_order");
});

test("an agent run by hand can read a parameter with a hyphen, as in the cluster", () => {
  const cib = SMALL_CIB.replace('"pacemaker"', '"t"');
  const agent = "#!/bin/sh\necho got $OCF_RESKEY_my_port\n";
  const lines = `install -D agent usr/lib/ocf/resource.d/t/Dummy
    CIB_file=cib crm_resource -r a --force-check my-port=7`;
  expect(toolShell(lines, { cib, agent })).toContain("got 7\n");
});
