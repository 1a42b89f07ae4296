import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { install, must, on, until } from "../../harness/machines.ts";
import { allOnline, holderOf, rest } from "../../harness/services.ts";
import { ensureUnharmed, linesOf, reboots, runsOn } from "./common.ts";

const SECRETS = "/var/lib/pacemaker/lrm/secrets";
const EVENTS = 100;

function keepSecret({ nodes }: Cluster, resource: string): void {
  const write = "echo sesame >password; printf sesame | md5sum | cut -c1-32 >password.sign";
  for (const node of nodes)
    must(node, `mkdir -p ${SECRETS}/${resource}; cd ${SECRETS}/${resource}; ${write}`);
}

async function fenceSecret(cluster: Cluster): Promise<void> {
  keepSecret(cluster, "locked");
  must(
    "node1",
    "pcs stonith create locked fence_notes pcmk_host_list=vault password=lrm:// --force",
  );
  await rest("node1");
  must("node1", "stonith_admin --reboot vault");
  const [given = "nothing"] = reboots(cluster, "vault");
  ensure(given.includes("password=sesame"), `the agent got ${given}`);
}

async function lostSecret(cluster: Cluster): Promise<void> {
  keepSecret(cluster, "db");
  must(
    "node1",
    "pcs resource create db ocf:lab:plain password=lrm:// op monitor interval=1h --force",
  );
  await rest("node1");
  const given = cluster.nodes.flatMap((node) => linesOf(node, "/run/plain-db")).join();
  ensure(given === "sesame", `the agent got ${given}`);
  for (const node of cluster.nodes) must(node, `rm -r ${SECRETS}/db`);
  must("node1", "pcs resource delete db");
  ensure(!cluster.nodes.some((node) => runsOn(node, "db")), "it was not stopped");
  ensureUnharmed(cluster);
}

function addAlert({ nodes }: Cluster, id: string, kind: string, script: string): void {
  install(nodes, `/opt/${id}`, `#!/bin/sh\n${script}\n`);
  const xml = `<alerts><alert id="${id}" path="/opt/${id}"><select><select_${kind}/></select></alert></alerts>`;
  must("node1", `cibadmin -M -c -o configuration -X '<configuration>${xml}</configuration>'`);
}

async function hangingAlert(cluster: Cluster): Promise<string> {
  addAlert(cluster, "hangs", "attributes", "exec flock -s /tmp/gate true");
  addAlert(cluster, "well", "attributes", "echo x >>/tmp/heard");
  for (const node of cluster.nodes) must(node, "systemd-run -u gate flock /tmp/gate sleep 300");
  await rest("node1");
  must("node1", `for i in $(seq ${EVENTS}); do attrd_updater -n a$i -U 1; done`);
  const heard = () => cluster.nodes.flatMap((node) => linesOf(node, "/tmp/heard")).length;
  await until("every event is told", () => heard() >= EVENTS, 15).catch(() => 0);
  ensure(heard() >= EVENTS, `the healthy alert got ${heard()} of ${EVENTS} events`);
  for (const node of cluster.nodes) must(node, "systemctl stop gate");
  must("node1", "pcs alert delete hangs well");
  return `${heard()} of ${EVENTS} events`;
}

async function lastAlert(cluster: Cluster): Promise<void> {
  must("node1", "pcs resource create last ocf:lab:plain clone --wait");
  addAlert(
    cluster,
    "slow",
    "resources",
    "sleep 4; echo $CRM_alert_rsc $CRM_alert_task >>/tmp/last",
  );
  await rest("node1");
  const told = on("node2", "systemctl stop pacemaker; cat /tmp/last").out;
  ensure(told.includes("last stop"), "the engine ended before its last alert");
  must("node1", "pcs alert delete slow; pcs resource delete last");
  must("node2", "systemctl start pacemaker");
  await until("node2 is back", () => allOnline("node1", 2), 90);
}

const CURIOUS = `#!/bin/sh
if [ $1 = start ]; then
  echo "says why" >/dev/stderr || exit 1
  echo $(ulimit -Sn) $PWD $HA_LOGFACILITY $HA_LOGFILE >/run/surroundings
fi
exec /usr/lib/ocf/resource.d/lab/plain $1
`;

async function surroundings({ nodes }: Cluster): Promise<void> {
  const log = "/var/log/pacemaker/pacemaker.log";
  install(nodes, "/usr/lib/ocf/resource.d/lab/curious", CURIOUS);
  must(
    "node2",
    "d=/etc/systemd/system/pacemaker.service.d; mkdir -p $d; printf '[Service]\\nLimitNOFILE=2000:4000\\n' >$d/files.conf",
  );
  must("node2", "systemctl daemon-reload; systemctl restart pacemaker");
  must("node1", "pcs resource create curious ocf:lab:curious clone");
  await until("it runs", () => runsOn("node2", "curious"), 90);
  const seen = linesOf("node2", "/run/surroundings").join();
  ensure(seen === `2000 /var/lib/pacemaker/cores daemon ${log}`, seen);
  await until(
    "its words are logged",
    () => on("node2", `grep -q 'curious_start_0.*says why' ${log}`).ok,
    10,
  );
}

async function startState(): Promise<void> {
  must("node1", "pcs resource create everywhere ocf:lab:plain clone --wait");
  for (const state of ["standby", "online"]) {
    must(
      "node2",
      `echo PCMK_node_start_state=${state} >>/etc/default/pacemaker; systemctl restart corosync pacemaker`,
    );
    await until("node2 is back", () => allOnline("node1", 2), 90);
    await rest("node1");
    ensure(runsOn("node2", "everywhere") === (state === "online"), `it did not join as ${state}`);
  }
}

const INIT_SCRIPT = `#!/bin/sh
case $1 in
  start) setsid sleep 100000 >/dev/null 2>&1 & echo $! >/run/sleeper.pid ;;
  stop) kill $(cat /run/sleeper.pid) 2>/dev/null; rm -f /run/sleeper.pid ;;
  status) kill -0 $(cat /run/sleeper.pid) 2>/dev/null || exit 3 ;;
esac
`;

async function initScript({ nodes }: Cluster): Promise<void> {
  install(nodes, "/etc/init.d/sleeper", INIT_SCRIPT);
  must("node1", "pcs resource create sleeper lsb:sleeper op monitor interval=1s --wait");
  const [node, pid] = [holderOf("sleeper", "node1")!, "$(cat /run/sleeper.pid)"];
  const first = must(node, `echo ${pid}; kill -9 ${pid}`).trim();
  await until("it is restarted", () => on(node, `[ ${pid} != ${first} ] && kill -0 ${pid}`).ok, 60);
  must("node1", "pcs resource delete sleeper");
  ensure(!on(node, "test -e /run/sleeper.pid").ok, "the script was not stopped");
}

/** Each parameter fits into a program's environment, but the kernel refuses them all together. */
async function longParameters({ fenced }: Cluster): Promise<void> {
  must(
    "node1",
    `v=$(head -c 120000 /dev/zero | tr '\\0' v)
    { echo '<primitive id="long" class="ocf" provider="lab" type="plain"><instance_attributes id="a">'
      for i in $(seq 20); do echo "<nvpair id='a$i' name='text$i' value='$v'/>"; done
      echo '</instance_attributes></primitive>'; } | cibadmin -C -o resources -p`,
  );
  await until("a failure shows", () => must("node1", "crm_mon -1").includes("Failed Resource"), 60);
  await rest("node1");
  ensure(fenced().length === 0, `fenced: ${fenced()}`);
}

export const agentChecks: Check[] = [
  { name: "fence-secret", run: fenceSecret },
  { name: "lost-secret", run: lostSecret },
  { name: "hanging-alert", run: hangingAlert },
  { name: "last-alert", run: lastAlert },
  { name: "surroundings", run: surroundings },
  { name: "start-state", run: startState },
  { name: "init-script", run: initScript, spoils: true },
  { name: "long-parameters", run: longParameters, spoils: true },
];
