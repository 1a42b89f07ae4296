import { expect, test } from "bun:test";
import { join } from "node:path";
import { toolShell } from "../../harness/tool-shell.ts";

const PACKAGING = join(import.meta.dir, "../../../packaging");
const DATA_FILES = `${process.execPath} ${PACKAGING}/data-files.ts .`;

test("the agents run as files, and those of other packages are left out", () => {
  const said = toolShell(`${DATA_FILES}; cd usr/lib/ocf/resource.d; ls
    export OCF_RESKEY_state=$HOME/state OCF_RESOURCE_INSTANCE=a
    for action in monitor start monitor; do pacemaker/Dummy $action; echo $?; done
    $HOME/usr/sbin/fence_watchdog -o metadata | grep -c '<resource-agent'`);
  expect(said).toBe("muster\npacemaker\n7\n0\n0\n1\n");
});

test.skipIf(Bun.which("xmllint") === null)("libxml2 validates a CIB with the schema files", () => {
  const said = toolShell(`${DATA_FILES}; sed 's/ provider="pacemaker"//' cib.xml >bad.xml
    for version in 1.2 3.10 4.0; do for file in cib.xml bad.xml; do
      xmllint --noout --relaxng usr/share/muster/schemas/pacemaker-$version.rng $file 2>/dev/null; echo -n "$? "
    done; done`);
  expect(said).toBe("0 3 0 3 0 3 ");
});

test("each cluster option is in the meta-data of one daemon, with a type that crmsh knows", () => {
  const names = `grep -o 'parameter name="[^"]*' | cut -d'"' -f2 | sort`;
  const said = toolShell(`for d in based controld schedulerd; do pacemaker-$d metadata; done >all
    crm_attribute --list-options=cluster --all --output-as=xml | ${names} | diff - <(<all ${names})
    pacemaker-based metadata | ${names}
    pacemaker-controld metadata | grep -c 'name="fencing-reaction"'
    pacemaker-fenced metadata | tee -a all | grep -c 'name="pcmk_host_list"'
    grep -o 'type="[^"]*' all | cut -d'"' -f2 | sort -u | xargs
    pacemaker-fenced; echo $?`);
  expect(said).toMatch(
    /^cluster-ipc-limit\nenable-acl\n1\n1\nboolean integer percentage select string time\n.*pacemakerd.*\n64\n$/,
  );
});

test("pcs cluster setup puts the ring's log where the distribution's family has it", () => {
  const setup =
    "pcs cluster setup c a addr=127.0.0.1 --corosync_conf out --overwrite &>/dev/null; grep -o '/var.*' out";
  expect(
    toolShell(`${setup}; mkdir -p etc/sysconfig; touch etc/sysconfig/pacemaker; ${setup}`),
  ).toBe("/var/log/corosync/corosync.log\n/var/log/cluster/corosync.log\n");
});
