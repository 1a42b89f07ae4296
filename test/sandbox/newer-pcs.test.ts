/** What pcs has gained since 0.12.0, and crm_report, on files. */
import { expect, test } from "bun:test";
import { toolShell } from "../harness/tool-shell.ts";

const onFile = (lines: string) => toolShell(`export CIB_file=$PWD/cib.xml\n${lines}`);

test("a description is set, shown and removed", () => {
  const said = onFile(`pcs resource description a "the shop"; pcs cib element description a
    pcs resource description a ""; pcs resource description a; pcs resource description o x`);
  expect(said).toMatch(/^the shop\nError: 'o' is .* descriptions are only supported for /);
});

test("rename-cib replaces whole names, and no port", () => {
  const said = onFile(`pcs constraint location a prefers node1 --force
    pcs constraint location a rule '#uname eq node1'
    cibadmin -C -o resources -X '<primitive id="f" class="stonith" type="fence_x">
      <instance_attributes id="i"><nvpair id="l" name="pcmk_host_list" value="node1 node11"/>
      <nvpair id="m" name="pcmk_host_map" value="node2:node1;node1:1,2"/></instance_attributes></primitive>'
    pcs stonith level add 1 node1 f; pcs cluster node rename-cib node1 new; cat cib.xml`);
  const renamed = [
    'node="new"',
    'value="new"',
    'target="new"',
    "new node11",
    "node2:node1;new:1,2",
  ];
  for (const text of renamed) expect(said.slice(said.indexOf("<cib"))).toContain(text);
});

test.each(["node attribute", "node utilization", "alert config"])(
  "the commands of %s make the same configuration again",
  (noun) => {
    const said = onFile(`cp cib.xml empty.xml
      pcs node attribute node1 'rack=a b'; pcs node utilization node2 cpu=2 2>/dev/null
      pcs alert create path=/x 'description=a b' options k=v meta timeout=5
      pcs alert recipient add alert value=root
      pcs ${noun} --output-format=json >first; pcs ${noun} >text
      pcs ${noun} --output-format=cmd | CIB_file=empty.xml sh
      echo ==; CIB_file=empty.xml pcs ${noun} 2>/dev/null | diff - text; cat first`);
    const { nodes, alerts } = JSON.parse(said.split("==\n")[1]!);
    if (noun === "alert config") expect(alerts[0].recipients[0].value).toBe("root");
    else expect(nodes[1].utilization[0].nvpairs[0]).toMatchObject({ name: "cpu", value: "2" });
  },
);

test("a secret is shown only when asked for", () => {
  const said =
    onFile(`mkdir -p var/lib/pacemaker/lrm/secrets/a; echo hunter2 >var/lib/pacemaker/lrm/secrets/a/fake
    pcs resource update a fake=lrm:// 2>/dev/null; pcs resource config; echo ==; pcs resource config --show-secrets`);
  const [plain, shown] = said.split("==\n");
  expect(plain).not.toContain("hunter2");
  expect(shown).toContain("    Secret Attributes:\n      fake=hunter2\n");
});

test("remove_nodes_from_cib edits the file of a stopped node", () => {
  const said = toolShell(`mkdir -p var/lib/pacemaker/cib; cp cib.xml var/lib/pacemaker/cib
    pcs cluster remove_nodes_from_cib node2; grep uname var/lib/pacemaker/cib/cib.xml`);
  expect(said.trim()).toBe('<node id="1" uname="node1"/>');
});

const NODE = `mkdir -p var/lib/pacemaker/cib etc/corosync
  printf 'totem {\\n token: 3000\\n key: RINGKEY\\n}\\n' >etc/corosync/corosync.conf
  sed 's|name="fake" value="[^"]*"/>|name="password" value="hunter22"/><nvpair id="p" name="pin" value="77119"/>|' \\
    cib.xml >var/lib/pacemaker/cib/cib.xml
  echo 'login with hunter22 and pin=77119 failed' >app.log`;

test("a report has the configuration and logs, and no secret", () => {
  const said = toolShell(`${NODE}
    crm_report -f "2020-1-2 3:04:05" -S -l app.log -p 'pi.*' out >/dev/null; stat -c %a out.tar.bz2
    tar -xf out.tar.bz2; cat out/*/*; muster incident replay out/incident.json.zst >/dev/null; echo $?`);
  expect(said).toMatch(/^600\n.*uname="node2".*token: 3000.*login with .* failed\n0\n$/s);
  expect(said).not.toMatch(/hunter22|77119|RINGKEY/);
});

test("a value that -p names is removed wherever a log has it", () => {
  const said =
    toolShell(`${NODE}; cp cib.xml var/lib/pacemaker/cib; echo 'no Schlüssel fits' >app.log
    crm_report -f 2020-1-2 -S -l app.log -p fake -d out >/dev/null; cat out/*/log-*`);
  expect(said).toBe("no **removed** fits\n");
});

test("a report has the configurations of its period, also from another node's part", () => {
  const said = toolShell(`${NODE}; cd var/lib/pacemaker/cib
    for day in 1 2 4 6; do cp cib.xml cib-$day.raw; touch -d 2020-01-0$day cib-$day.raw; done; cd
    crm_report -f 2020-1-3 -t 2020-1-5 -S -d out >/dev/null
    muster incident part --period $(date -d 2020-01-03 +%s)000-$(date -d 2020-01-05 +%s)000 | grep -o 'cib-..raw'
    ${process.execPath} -e 'console.write(Bun.zstdDecompressSync(await Bun.stdin.bytes()))' \\
      <out/incident.json.zst | grep -o 'cib-..raw'`);
  expect(said).toBe("cib-2.raw\ncib-4.raw\n".repeat(2));
});

test("pcs works for a caller that ignores SIGCHLD", () => {
  const said = onFile(`(trap '' CHLD; exec pcs resource create b ocf:pacemaker:Dummy); echo $?`);
  expect(said).toBe("0\n");
});

test("pcs cluster report does not overwrite a report unasked", () => {
  const said = toolShell(`${NODE}; pcs cluster report out; pcs cluster report out`);
  expect(said).toMatch(/available in \S+\/out.tar.bz2\nError: out.tar.bz2 already exists/);
});

test.each([
  ["out", "--from"],
  ["-f yesterday", "'yesterday' is not a time"],
  ["-f 2020-13-01", "is not a time"],
  ["-f 2020-01-02 -t 2020-01-01", "is later than"],
  ["-f 2020-01-01 -S -l none out", "cannot read none"],
])("crm_report %s is refused", (words, cause) => {
  expect(toolShell(`crm_report ${words}; echo $?; ls`)).toMatch(
    new RegExp(`${cause}.*\\n1\\ncib.xml\\n$`),
  );
});

test("new SCSI devices restart nothing, unlike an ordinary update", () => {
  const said = onFile(`crm_attribute -n stonith-enabled -v true
    cibadmin -C -o resources -X '<primitive id="disks" class="stonith" type="fence_scsi">
      <instance_attributes id="i"><nvpair id="d" name="devices" value="/dev/a"/></instance_attributes>
      <meta_attributes id="m"><nvpair id="p" name="provides" value="unfencing"/></meta_attributes>
      <operations><op id="op" name="monitor" interval="60s"/></operations></primitive>'
    crm_simulate -x cib.xml -u node1 -u node2 -q true -S -O cib.xml -G graph >/dev/null
    for node in node1 node2; do # What the controller records of an unfencing, and crm_simulate does not.
      crm_attribute -N $node -l reboot -n '#node-unfenced' -v 1700000000
      for kind in all secure; do
        crm_attribute -N $node -l reboot -n "#digests-$kind" -v $(grep -o -m1 "digests_$kind=[^ /]*" graph | cut -d'"' -f2)
      done
    done; cp cib.xml plain.xml
    actions() { crm_simulate -x $1 -R | sed -n '/^Transition Summary/,$p'; }
    pcs stonith update-scsi-devices disks add /dev/b; grep -c /dev/a,/dev/b cib.xml; actions cib.xml; echo ==
    CIB_file=plain.xml crm_resource -r disks -p devices -v /dev/a,/dev/b; actions plain.xml`);
  const [restartless, ordinary] = said.split("==\n");
  expect(restartless).toBe("1\nTransition Summary:\n");
  expect(ordinary).toMatch(/Fence \(on\).*Restart +a /s);
});

test("pacemakerd, crm_ticket and crm_node take the options of the originals", () => {
  const said = toolShell(`pacemakerd -F --output-as=xml --output-to=f -p /x; grep -c '<feature>' f
    crm_ticket -x cib.xml -t T -g -f >/dev/null; crm_ticket --xml-file cib.xml -t T -G granted
    crm_node --corosync --version | head -1; pacemakerd now; echo $?`);
  expect(said).toMatch(/^2\ntrue\nPacemaker .*\npacemakerd: .*now.*\n64\n$/);
});

test("resource meta takes a bundle that has a resource", () => {
  const said =
    onFile(`pcs resource bundle create b container docker image=x network control-port=3122
    pcs resource create in ocf:pacemaker:Dummy bundle b; pcs resource meta b priority=3
    pcs resource config b`);
  expect(said).toMatch(
    /^Bundle: b.*Meta Attributes: b-meta_attributes\n +priority=3\n +Resource: in/s,
  );
});
