/**
 * A bundle of three replicas with Pacemaker's daemon, a promotable service and an address, under faults;
 * then a guest node, and our own daemon in a container.
 * Usage: [ENGINE=docker] LAB_DEB=PACKAGE.deb bun test/lab/remotes/bundles.ts containers|docker [CHECK …]
 */
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on } from "../harness/machines.ts";
import { allOnline, holderOf, rest, VIP } from "../harness/services.ts";
import { eventually, verdict } from "./parts/cluster.ts";
import { ENGINE, IMAGE, installImage, PACKAGES } from "./parts/images.ts";
import { startsSince } from "./parts/service.ts";

process.env["LAB_PKGS"] ??= PACKAGES;
const SHARE = "storage-map source-dir=/lab target-dir=/lab";
const MONITORS = "op monitor interval=10s role=Promoted monitor interval=11s role=Unpromoted";
/** The container on a node, and the processes in it. */
const BOX = `$(${ENGINE} ps -qf name=box)`;
const FIRST = `$(${ENGINE} inspect -f '{{.State.Pid}}' ${BOX})`;

const pcs = (words: string): string => must("node1", `pcs ${words}`);
const status = (): string => on("node1", "crm_mon -1r").out;
const master = (): string | undefined => /box-\d.*\sPromoted (node\d)/.exec(status())?.[1];
const shows = (pattern: RegExp) =>
  eventually(`the status has ${pattern}`, () => pattern.test(status()), 300);

async function whole(): Promise<void> {
  const replicas = (): number => status().match(/box-\d.*\s(Unp|P)romoted node/g)?.length ?? 0;
  await eventually("three replicas run", () => allOnline("node1", 3) && replicas() === 3, 400);
  await eventually(
    "the address is with the master",
    () => holderOf("vip", "node1") === master(),
    120,
  );
  await rest("node1");
}

async function prepare({ nodes }: Cluster): Promise<void> {
  installImage(nodes);
  must("node1", "crm_attribute -t op_defaults -n timeout -v 90s");
  pcs(
    `resource bundle create box container ${ENGINE} image=${IMAGE} replicas=3 promoted-max=1 ` +
      `network ip-range-start=10.77.0.131 host-netmask=24 port-map port=80 ${SHARE} ` +
      "storage-map source-dir-root=/srv/box target-dir=/srv --disabled",
  );
  pcs(`resource create db ocf:lab:sole ${MONITORS} bundle box`);
  pcs(`resource create vip ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24`);
  pcs("constraint colocation add vip with Promoted box");
  pcs("resource enable box");
  await whole();
}

async function promoteOn(node: string): Promise<void> {
  if (master() === node) return;
  must(node, `crm_resource --move --promoted -r box -N ${node}`);
  await eventually("the master has moved", () => master() === node, 180);
  const replica = new RegExp(`(box-\\d).* ${node}`).exec(status())![1];
  // The constraint would make a recovery wait for this replica; a score ends with it.
  must(node, `${ENGINE} exec ${BOX} crm_attribute -N ${replica} -p db -v 100`);
  must(node, "crm_resource --clear -r box");
  await whole();
}

/** Strikes node3 while it has the master. */
function fault(name: string, strike: () => unknown, fenced: string[] = [], moved = 1): Check {
  const run = async (cluster: Cluster): Promise<string> => {
    await promoteOn("node3");
    const sinceMs = Date.now();
    strike();
    await eventually("a replica is promoted", () => startsSince(sinceMs).size >= moved, 400);
    lab("heal", "node3");
    await whole();
    return verdict(cluster, sinceMs, fenced, moved);
  };
  return { name, run };
}

async function stop(): Promise<string> {
  pcs("resource disable box");
  await rest("node1", 300);
  const stops = must("node1", "cibadmin -Q").matchAll(/box-\w+-\d_stop_0".* exec-time="(\d+)"/g);
  const longestMs = Math.max(...stops.map((match) => Number(match[1])));
  ensure(longestMs > 0 && longestMs < 60_000, `a stop took ${longestMs} ms of 80 s of grace`);
  return `the slowest container took ${longestMs} ms`;
}

/** Its image is missing at first; then muster is its first process. */
async function ownDaemon(): Promise<void> {
  const mounts = ["pacemaker-remoted", "attrd_updater"].map(
    (name) => `storage-map source-dir=/usr/sbin/muster target-dir=/usr/sbin/${name}`,
  );
  pcs(
    `resource bundle create own container ${ENGINE} image=localhost/missing network=host ` +
      `network control-port=3777 ${SHARE} ${mounts.join(" ")}`,
  );
  await shows(/failed to pull image/);
  pcs("resource create inner ocf:lab:sole op monitor interval=5s bundle own");
  pcs(`resource bundle update own container image=${IMAGE}`);
  pcs("resource cleanup");
  await shows(/own-0.*Started/);
  await rest("node1", 300);
  must("node1", "attrd_updater -Q -N own-0 -n ran-inner | grep yes");
  const inside = "(sleep 1 &); sleep 5; ! ps ax | grep [d]efunct";
  must(holderOf(`own-${ENGINE}-0`, "node1")!, `${ENGINE} exec own-${ENGINE}-0 sh -c '${inside}'`);
  pcs("resource delete own");
}

/** A container stands for the virtual machine. */
async function guest(cluster: Cluster): Promise<string> {
  const options = "--net=host -v /lab:/lab -v /etc/pacemaker/authkey:/etc/pacemaker/authkey";
  pcs(
    `resource create vm ocf:heartbeat:${ENGINE} image=${IMAGE} run_cmd=/usr/sbin/pacemaker-remoted ` +
      `run_opts="${options} -e PCMK_remote_port=3888" --disabled`,
  );
  pcs("constraint location vm prefers node2");
  pcs("resource meta vm remote-node=guest remote-addr=node2 remote-port=3888 target-role= --force");
  pcs("resource create lodger ocf:lab:sole op monitor interval=5s");
  pcs("constraint location lodger prefers guest");
  await shows(/lodger.*Started guest/);
  await rest("node1");
  const sinceMs = Date.now();
  must("node2", `${ENGINE} kill vm`);
  await eventually("its service runs again", () => startsSince(sinceMs).size > 0, 300);
  await shows(/lodger.*Started guest/);
  return verdict(cluster, sinceMs, [], 1);
}

const onNode3 = (line: string) => () => must("node3", line);

await runChecks({ nodes: 3, prepare }, [
  fault("kill-engine", onNode3("kill -9 $(systemctl show -P MainPID pacemaker); sleep 20"), [], 0),
  fault("kill-daemon", onNode3(`kill -9 $(ps -o pid= --ppid ${FIRST})`)),
  fault("kill-container", onNode3(`${ENGINE} kill ${BOX}`)),
  fault("hang", onNode3(`kill -STOP $(ps -o pid= --ppid ${FIRST})`)),
  fault("rolling-restart", () => {
    for (const node of ["node3", "node2", "node1"])
      must(node, "pcs cluster stop && pcs cluster start --wait=90");
  }),
  ...["kill", "cut", "freeze"].map((how) =>
    fault(`${how}-node`, () => lab(how, "node3"), ["node3"]),
  ),
  { name: "stop", run: stop },
  { name: "own-daemon", run: ownDaemon },
  { name: "guest", run: guest },
]);
