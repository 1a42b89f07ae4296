import { expect, setDefaultTimeout, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

const BUNDLE = `<bundle id="box"><podman image="i" replicas="2" promoted-max="1"/>
<network control-port="3122"/><primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></bundle>`;
const SETTLE = "crm_simulate -x cib.xml -S -O cib.xml";

function withBundle(lines: string): string {
  const cib = SMALL_CIB.replace("<resources>", `<resources>${BUNDLE}`);
  return toolShell(`export CIB_file=cib.xml; ${lines}`, { "cib.xml": cib });
}

test.each(["node2", "box-1"])("a bundle's promoted role is moved to %s", (node) => {
  const said = withBundle(`${SETTLE} -q true -u node1 -u node2 >/dev/null
    crm_resource --move --promoted -r box -N ${node} && crm_simulate -x cib.xml -R`);
  expect(said).toMatch(/Promote +db:1 .*box-1/);
});

test("not to a node without a replica", () => {
  const said = withBundle("crm_resource --move --promoted -r box -N node2; echo $?");
  expect(said).toMatch(/No replica of box runs on node2.*\n105\n$/s);
});

test("what has no roles is moved as a whole", () => {
  const said = withBundle(
    "crm_resource --move --promoted -r a -N node2 && grep cli-prefer cib.xml",
  );
  expect(said).toMatch(
    /^Ignoring --promoted option: a is not promotable\n.*"Started" node="node2"/,
  );
});

test("a replica is no node to restart its bundle on, but its host is named", () => {
  const said = withBundle(`${SETTLE} -q true -u node1 -u node2 >/dev/null
    sed -i '/<node .*"box-/d' cib.xml # crm_simulate has entered the replicas as members
    crm_resource --restart -r box -N box-1; echo $?`);
  expect(said).toMatch(/^box is not running on box-1 .*its host: node2\n.*\n105\n$/s);
});
