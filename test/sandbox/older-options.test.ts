import { expect, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

const online = (id: number) =>
  `<node_state id="${id}" uname="node${id}" in_ccm="true" crmd="online" join="member" expected="member"/>`;
const running = (...ids: number[]) =>
  SMALL_CIB.replace("<cib ", '<cib dc-uuid="1" have-quorum="1" ').replace(
    "<status/>",
    `<status>${ids.map(online).join("")}</status>`,
  );

test("crm_mon -s answers as a Nagios plugin", () => {
  const said = toolShell(
    `for f in both one; do CIB_file=$f crm_mon -s; echo $?; done
    pcs -f both node standby node2; CIB_file=both crm_mon --simple-status; crm_mon -s; echo $?`,
    { both: running(1, 2), one: running(1) },
  );
  expect(said.split("\n")).toEqual([
    "CLUSTER OK: 2 nodes online, 1 resource instance configured",
    "0",
    "CLUSTER WARN: offline node: node2",
    "1",
    "CLUSTER OK: 1 node online, 1 standby node, 1 resource instance configured",
    "CLUSTER CRIT: Connection to cluster failed: Connection refused",
    "2",
    "",
  ]);
});

test.each(["--as-html=page", "--as-html page", "-h page"])("crm_mon %s writes a page", (option) => {
  const said = toolShell(`CIB_file=cib.xml crm_mon -1 ${option}; cat page`);
  expect(said).toMatch(/^Deprecation Warning: .* Use --output-as=html --output-to=page\n.*node2/s);
});

test("crm_resource --master bans only the promoted role", () => {
  const said = toolShell(`export CIB_file=cib.xml
    pcs resource create db ocf:pacemaker:Stateful --master
    crm_resource --ban -r db-master -N node1 --master; cat cib.xml`);
  expect(said).toMatch(/<rsc_location [^>]*rsc="db-master"[^>]*role="Promoted"/);
});

test("cluster setup --local writes the file of a sandbox's node", () => {
  const said = toolShell(`mkdir -p etc/corosync
    pcs cluster setup --local --name old 127.0.0.1 127.0.0.2; cat etc/corosync/corosync.conf`);
  expect(said).toContain("cluster_name: old");
});
