/**
 * Three members drive many remote nodes, each a daemon in namespaces of its own on a fourth machine.
 * Usage: LAB_DEB=PACKAGE.deb [COUNT=100] [REST_S=600] [ROOT=remote|local] bun test/lab/remotes/many-remotes.ts STACK
 * ROOT says whose daemon they run: Pacemaker's or ours.
 */
import { type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { install, must, on } from "../harness/machines.ts";
import { rest } from "../harness/services.ts";
import { addMachine, eventually } from "./parts/cluster.ts";
import { AGENT, AGENT_PATH, activeTwice, startsSince } from "./parts/service.ts";

const { COUNT = "100", REST_S = "600", ROOT = "remote", LAB_DEB } = process.env;
const ids = Array.from({ length: Number(COUNT) }, (_, i) => i + 1);
const addressOf = (id: number | string): string => `10.78.0.${id}`;

/** All that a node runs ends with its first process, and the lock with that. */
const START = `#!/bin/sh -e
ip netns add far$1
ip link add far$1 link eth1 netns far$1 type macvlan mode bridge
ip -n far$1 address add ${addressOf("$1")}/24 dev far$1
ip -n far$1 link set far$1 up
systemd-run -q -u far$1 -E PCMK_dh_max_bits=1024 flock /lab/power.far$1 ip netns exec far$1 \\
  unshare -fpm --mount-proc sh -c 'mount -t tmpfs tmpfs /run; mount -t tmpfs tmpfs /dev/shm; exec pacemaker-remoted'
until ss -N far$1 -ltn | grep -q 3121; do sleep 0.3; done
`;

/** Confirms that a node is off. */
const FENCE = `#!/bin/sh
eval "$(grep -E '^(action|nodename)=')"
case $action in off|reboot) flock -w 5 /lab/power.$nodename true;; metadata) echo '<resource-agent/>';; esac
`;

function primitive(id: string, agent: string, name: string, value: string): string {
  return (
    `<primitive id="${id}" ${agent}><instance_attributes id="${id}-i">` +
    `<nvpair id="${id}-p" name="${name}" value="${value}"/></instance_attributes><operations>` +
    `<op id="${id}-m" name="monitor" interval="30s" timeout="60s"/></operations></primitive>`
  );
}

function create(scope: string, elements: string[]): void {
  install(["node1"], "/tmp/new.xml", `<${scope}>${elements.join("")}</${scope}>`);
  must("node1", `cibadmin -C -o ${scope} -x /tmp/new.xml`);
}

async function prepare({ nodes }: Cluster): Promise<void> {
  const host = addMachine(ROOT, LAB_DEB);
  install([...nodes, host], AGENT_PATH, AGENT);
  install(nodes, "/usr/sbin/fence_far", FENCE);
  install([host], "/root/start", START);
  for (const [i, node] of nodes.entries())
    must(node, `ip address add ${addressOf(251 + i)}/24 dev eth1`);
  must("node1", "cp /etc/pacemaker/authkey /lab; crm_attribute -t op_defaults -n timeout -v 120s");
  must(host, "systemctl stop pcsd; install -D /lab/authkey /etc/pacemaker/authkey");
  // Not all at once: Pacemaker's daemon computes Diffie-Hellman parameters before it listens.
  for (const id of ids) must(host, `/root/start ${id}`);
}

async function online(): Promise<string> {
  const names = ids.map((id) => `far${id}`).join(" ");
  const connection = 'class="ocf" provider="pacemaker" type="remote"';
  create("resources", [
    primitive("power", 'class="stonith" type="fence_far"', "pcmk_host_list", names),
    ...ids.map((id) => primitive(`far${id}`, connection, "server", addressOf(id))),
  ]);
  const count = (): number =>
    Number(on("node1", "crm_mon -1 | grep RemoteOnline | grep -o far | wc -l").out);
  return `${ids.length} nodes after ${(await eventually("all are online", () => count() === ids.length, 600)).toFixed(1)} s`;
}

/** One for each node, which the next node can take over. */
async function services(): Promise<string> {
  const place = (id: number, node: number, score: number): string =>
    `<rsc_location id="s${id}-${score}" rsc-pattern="^s${id}$" node="far${node}" score="${score}" resource-discovery="exclusive"/>`;
  create(
    "constraints",
    ids.flatMap((id) => [place(id, id, 2), place(id, (id % ids.length) + 1, 1)]),
  );
  create(
    "resources",
    ids.map((id) => primitive(`s${id}`, 'class="ocf" provider="lab" type="sole"', "note", "")),
  );
  const tookS = await eventually("all run", () => startsSince(0).size === ids.length, 900);
  await rest("node1", 600);
  return `started after ${tookS.toFixed(1)} s`;
}

/** Clock ticks and KiB of the processes of pacemaker.service. */
function usage(node: string): number[] {
  const stats =
    "sed 's|.*|/proc/&/stat|' /sys/fs/cgroup/system.slice/pacemaker.service/cgroup.procs";
  return must(
    node,
    `cat $(${stats}) 2>/dev/null | awk '{t += $14 + $15; m += $24 * 4} END {print t, m}'`,
  )
    .split(" ")
    .map(Number);
}

async function resting({ nodes }: Cluster): Promise<string> {
  const before = nodes.map(usage);
  await Bun.sleep(Number(REST_S) * 1000);
  const figures = nodes.map(usage).map(([ticks = 0, kib = 0], i) => {
    const percent = (ticks - before[i]![0]!) / Number(REST_S);
    return `${nodes[i]} ${percent.toFixed(1)} % of a core, ${Math.round(kib / 1024)} MiB`;
  });
  ensure(!on("node1", "cibadmin -Q | grep fail-count").ok, "something has failed");
  return `${REST_S} s: ${figures.join("; ")}`;
}

async function loss(): Promise<string> {
  const sinceMs = Date.now();
  must("node4", "systemctl kill -s KILL far1");
  await eventually("its service runs elsewhere", () => startsSince(sinceMs).has("s1"), 300);
  ensure(activeTwice().length === 0, `active twice: ${activeTwice()}`);
  return `recovered after ${startsSince(sinceMs).get("s1")!.toFixed(1)} s`;
}

/** One check: each stage needs those before it, so the first failure ends the run. */
async function run(cluster: Cluster): Promise<void> {
  for (const stage of [online, services, resting, loss])
    console.log(`        ${stage.name}: ${await stage(cluster)}`);
}

await runChecks({ nodes: 3, prepare }, [{ name: "many-remotes", run }]);
