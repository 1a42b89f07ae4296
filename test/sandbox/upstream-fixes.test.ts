/** Faults of Pacemaker 3.0.0 that 3.0.1 and 3.0.2 mended, tried on CIB files. */
import { expect, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

const PRELUDE = `export CIB_file=cib.xml
  p() { pcs -f cib.xml "$@" >/dev/null 2>&1 || echo "failed: $*"; }
  settle() { for _ in 1 2; do crm_simulate -x cib.xml -S -O cib.xml "$@" >/dev/null; done; }
`;
const run = (lines: string, files = {}) => toolShell(PRELUDE + lines, files);

test("an XPath that selects an attribute deletes that attribute, and no element", () => {
  const said = run(`
    for n in 1 2; do cibadmin -M -X "<node id='$n' description='d'/>"; done
    cibadmin --delete --xpath '//node/@description'; cibadmin -Q -o nodes
    cibadmin --replace --xpath '//@description' -X '<node id="3" uname="n3"/>'; echo "code $?"
    cibadmin --delete-all --force --xpath '//attribute::description'; cibadmin -Q -o nodes`);
  const nodes = (rest: string) =>
    `<nodes>\n  <node id="1" uname="node1"/>\n  <node id="2" uname="node2"${rest}/>\n</nodes>\n`;
  expect(said).toBe(
    `${nodes(' description="d"')}Call failed: No such device or address\ncode 105\n${nodes("")}`,
  );
});

test("the whole CIB can be replaced by XPath", () => {
  const next = SMALL_CIB.replace('epoch="1"', 'epoch="5"').replace("node2", "other");
  const said = run("cibadmin -R --xpath /cib -x next.xml; crmadmin -Nq", { "next.xml": next });
  expect(said).toBe("node1\nother\n");
});

test("promoted with promoted by a node attribute allows every node with that value", () => {
  const said = run(`settle -u node1 -u node2 -u node3 -q true
    p node attribute node1 room=a; p node attribute node2 room=a; p node attribute node3 room=b
    p resource create store ocf:pacemaker:Stateful promotable
    p resource create cache ocf:pacemaker:Stateful promotable promoted-max=3
    crm_attribute -N node1 -n master-store -v 50
    for n in 1 2 3; do crm_attribute -N node$n -n master-cache -v 10; done
    p constraint colocation add Promoted cache-clone with Promoted store-clone node-attribute=room
    settle; crm_mon -1 --resource cache-clone`);
  expect(said).toContain("* Promoted: [ node1 node2 ]");
});

test("an unmanaged group on an unclean node stays in the status", () => {
  const said = run(`p resource group add shop a; settle -u node1 -q true
    p resource meta shop maintenance=true; crm_attribute -n stonith-enabled -v true
    crm_simulate -x cib.xml --node-fail node1 --save-input cib.xml >/dev/null; crm_mon -1r`);
  expect(said).toContain("UNCLEAN");
  expect(said).toContain("Resource Group: shop");
});

test("a cloned group is known by its own id, and its promoted instance is shown", () => {
  const said = run(`p resource create b ocf:pacemaker:Stateful; p resource group add g b
    p resource promotable g; crm_attribute -N node1 -n master-b -v 5
    settle -u node1 -u node2 -q true
    for id in g-clone b g; do crm_resource -r $id --locate | sort; done
    crm_resource -r g-clone --ban --promoted -Q; crm_resource -r g-clone --clear
    p resource ban g node2; crm_resource -r g --clear; crm_resource -r g --cleanup -N node1`);
  expect(said).toBe(`resource g-clone is running on: node1 Promoted
resource g-clone is running on: node2
resource b is running on: node1 Promoted
resource b is running on: node2
resource g is running on: node1 Promoted
Removing constraint: cli-ban-g-clone-on-node1
Removing constraint: cli-ban-g-on-node2
Dry run: skipping clean-up of b:0 on node1 due to CIB_file
Dry run: skipping clean-up of b:1 on node1 due to CIB_file
`);
});

test("the parameters of a globally unique clone's primitive are reached by its id", () => {
  const said = run("p resource clone a meta globally-unique=true; crm_resource -r a -g fake");
  expect(said).toBe("Schlüssel\n");
});

test("stonith_admin refuses a timeout that is out of range", () => {
  expect(run("stonith_admin -L -t -5; echo $?")).toBe(
    'Integer value "-5" for -t out of range\n64\n',
  );
});

test.each([
  "cibadmin -R -x deep.xml",
  "crm_verify -x deep.xml",
  "crm_diff -o cib.xml -n deep.xml",
  "crm_simulate -x deep.xml",
  "CIB_file=deep.xml crm_mon -1",
  "pcs -f deep.xml resource config",
  "pcs -f cib.xml cluster cib-push deep.xml",
])("'%s' names the limit that its input exceeds", (command) => {
  const files = { "deep.xml": `${"<a>".repeat(5000)}${"</a>".repeat(5000)}` };
  expect(run(command, files)).toMatch(/nested too deeply: the limit is \d+ levels/);
});
