/** The environment says which CIB is meant, and no other is touched. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { Paths } from "../../internal/host/os/paths.ts";
import { toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

test("in the shell of crm_shadow every tool works on the copy", () => {
  const said = toolShell(`export SHELL=/bin/bash CIB_file=cib.xml; cp cib.xml before
    echo 'pcs resource disable a; crm_shadow -p | grep -c Stopped; cibadmin --erase --force; exit 7' | crm_shadow --create test
    echo $?; cmp cib.xml before; grep -c primitive .cib/shadow.test
    echo 'echo shell' | crm_shadow --batch --switch test | tail -1`);
  expect(said).toEndWith("crm_shadow shell\n1\n7\n0\n\texport CIB_shadow=test\n");
});

test("a file on the command line comes before the shadow copy", () => {
  const said = toolShell(`crm_shadow -b -e test >log; export CIB_shadow=test
    pcs -f cib.xml resource ban a node1 2>log; grep -c cli-ban cib.xml`);
  expect(said).toBe("1\n");
});

test.each([
  ["cibadmin --erase --force", 102],
  ["crm_resource --wait", 102],
  ["crm_mon -1", 102],
  ["crm_node -f -R node2", 102],
  ["attrd_updater -n a -U b", 102],
  ["stonith_admin -C node2", 102],
  ["pcs resource delete a", 1],
])("%s refuses another machine's CIB", (line, code) => {
  const said = toolShell(`CIB_server=127.0.0.1 CIB_port=9 ${line}; echo $?`);
  expect(said).toContain("unset CIB_server and CIB_port");
  expect(said).toEndWith(`\n${code}\n`);
});

test.each(["CIB_file=cib.xml", "CIB_shadow=test"])("with %s no live node is removed", (choice) => {
  const socket = `.${Paths.engineSocket}`;
  const said = toolShell(`mkdir -p $(dirname ${socket}); touch ${socket}
    ${choice} crm_node -f -R node2; echo $?`);
  expect(said).toEndWith("unset CIB_shadow and CIB_file\n102\n");
});

test("a guest node of a shadow copy comes and goes without its machine", () => {
  const said = toolShell(`cp cib.xml shadow.test; export CIB_shadow=test CIB_shadow_dir=.
    pcs cluster node add-guest guest a remote-addr=127.0.0.1; echo added $?
    pcs cluster node remove-guest guest; echo removed $?; grep -c remote-node shadow.test`);
  expect(said).toContain("added 0\n");
  expect(said).toContain("Removing 'pacemaker authkey' from 'guest' was skipped");
  expect(said).toEndWith("removed 0\n0\n");
});

test("a running resource is deleted from a shadow copy, where nothing could stop it", () => {
  const said = toolShell(`
    crm_simulate -x cib.xml -S --quorum true --node-up node1 -O shadow.test >log
    export CIB_shadow=test CIB_shadow_dir=.
    grep -c a_start_0 shadow.test; pcs resource delete a 2>log; echo $?
    grep -c '<primitive.* id="a"' shadow.test`);
  expect(said).toBe("1\n0\n0\n");
});

test("a reset makes the shadow copy that is not there yet, and enters it", () => {
  const said = toolShell(`export SHELL=/bin/bash CIB_file=cib.xml
    echo 'crm_shadow --which' | crm_shadow --reset test --force; echo $?`);
  expect(said).toEndWith("crm_shadow shell\ntest\n0\n");
});

test("no shell is opened for a copy without a name, where tools would change the cluster", () => {
  const said = toolShell(`export SHELL=/bin/bash CIB_file=cib.xml; cp cib.xml before
    echo 'cibadmin --erase --force' | crm_shadow --create ""; echo $?; cmp cib.xml before`);
  expect(said).toBe("crm_shadow: The name of the shadow instance is empty\n64\n");
});

test("an empty name opens no shell, whose commands would go to the cluster", () => {
  const said = toolShell(`export SHELL=/bin/bash CIB_file=cib.xml
    echo 'echo shell' | crm_shadow --create "" 2>log; echo $?`);
  expect(said).toBe("64\n");
});
