/**
 * A remote node that has no fence device but its watchdog: Pacemaker's daemon and sbd in an emulated
 * machine, since sbd resets the kernel that it runs on.
 * Usage: [SBD=/PATH] LAB_DEB=PACKAGE.deb bun test/lab/remotes/remote-watchdog.ts local|reference [CHECK …]
 * Debian 13's sbd resets a remote node only when its daemon dies, so the cluster has to wait.
 * SBD names one that also resets a node that is cut off.
 */
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on, peek } from "../harness/machines.ts";
import { allOnline, holderOf, rest } from "../harness/services.ts";
import { eventually, victimsOf } from "./parts/cluster.ts";
import {
  DOMAIN_FILE,
  GUEST_ADDRESS,
  HOST_PACKAGES,
  inGuest,
  installMachine,
  LIMIT_S,
  QEMU,
} from "./parts/virtual-machine.ts";

const HOST = "node4";
/** Longer than it takes to replace a dead driver. */
const WATCHDOG_S = 30;
const STATE = "/run/lodger";
const { SBD } = process.env;

const OTHER_SBD = `cp '${SBD}' usr/sbin/sbd; echo SBD_SYNC_RESOURCE_STARTUP=no >>etc/default/sbd`;
/** systemd would restart sbd with a daemon that has crashed, and so disarm it. */
const WITH_SBD = `mkdir etc/systemd/system/sbd_remote.service.d etc/systemd/system/pacemaker_remote.service.d
printf '[Service]\\nRestart=no\\n' >etc/systemd/system/pacemaker_remote.service.d/once.conf
printf '[Service]\\nExecStartPre=modprobe softdog\\n' >etc/systemd/system/sbd_remote.service.d/softdog.conf
echo SBD_WATCHDOG_TIMEOUT=${WATCHDOG_S} >>etc/default/sbd
chroot . systemctl -q enable sbd_remote
${SBD === undefined ? "" : OTHER_SBD}`;

const pcs = (words: string): string => must("node1", `pcs ${words}`);
const isPowered = (): boolean => on(HOST, `kill -0 ${QEMU}`).ok;
const says = (line: string): boolean => inGuest(`${line} && echo yes`).out.includes("yes");

/** A reset leaves the machine off, so that it shows. */
async function boot(): Promise<void> {
  const domain = `sed 's,<devices>,<on_reboot>destroy</on_reboot>&,' ${DOMAIN_FILE}`;
  if (!isPowered()) must(HOST, `${domain} | virsh create /dev/stdin`);
  await eventually("the machine answers", () => says("systemctl start pacemaker_remote"), LIMIT_S);
}

async function whole(): Promise<void> {
  const serves = (): boolean => allOnline("node1", 3) && says(`test -e ${STATE}`);
  await eventually("the remote node serves", serves, LIMIT_S);
  await rest("node1", LIMIT_S);
}

async function prepare(): Promise<void> {
  lab("rootfs", "hypervisor", ...HOST_PACKAGES.split(" "));
  lab("add", "hypervisor");
  await installMachine([HOST], WITH_SBD);
  await boot();
  await eventually("sbd runs", () => says("systemctl is-active sbd_remote"), LIMIT_S);
  must("node1", "crm_attribute -t op_defaults -n timeout -v 90s");
  pcs("stonith create watchdog fence_watchdog pcmk_host_list=guest --force");
  await rest("node1");
  must("node1", `crm_attribute -n stonith-watchdog-timeout -v ${2 * WATCHDOG_S}`);
  pcs(`resource create guest ocf:pacemaker:remote server=${GUEST_ADDRESS} --force`);
  pcs(`resource create lodger ocf:pacemaker:Dummy state=${STATE}`);
  pcs("constraint location lodger prefers guest=100 --force");
  pcs("constraint location guest prefers node3=100");
  await whole();
}

const hasMoved = ({ nodes }: Cluster): boolean =>
  nodes.some((node) => peek(node, `root${STATE}`) !== null);

/** Checks what follows a fault, and tells of it. */
type Outcome = (cluster: Cluster) => Promise<string>;

const isReset: Outcome = async (cluster) => {
  const tookS = await eventually("its service runs elsewhere", () => hasMoved(cluster), LIMIT_S);
  ensure(!isPowered(), "its service is active twice");
  return `off, and its service elsewhere after ${Math.round(tookS)} s`;
};

function isWaitedFor(machine: "on" | "off"): Outcome {
  return async (cluster) => {
    await Bun.sleep(6 * WATCHDOG_S * 1000);
    ensure(isPowered() === (machine === "on"), `with this sbd, the machine should be ${machine}`);
    ensure(!hasMoved(cluster), "its service has moved without fencing");
    if (machine === "on") must(HOST, "virsh destroy vm");
    pcs("stonith confirm guest --force");
    return `waited for; once confirmed ${await isReset(cluster)}`;
  };
}

function livesOn(service: "moves" | "stays"): Outcome {
  return async (cluster) => {
    await Bun.sleep(2 * WATCHDOG_S * 1000);
    ensure(isPowered(), "the machine was reset");
    ensure(hasMoved(cluster) === (service === "moves"), "its service is in the wrong place");
    return `lives on, and its service ${service}`;
  };
}

function trial(
  name: string,
  outcome: Outcome,
  strike: () => unknown,
  fenced: string[] = [],
): Check {
  const run = async (cluster: Cluster): Promise<string> => {
    await eventually("node3 drives it", () => holderOf("guest", "node1") === "node3", LIMIT_S);
    // For sbd to find the cluster.
    await Bun.sleep(10_000);
    strike();
    const seen = await outcome(cluster);
    lab("heal", HOST);
    await boot();
    if (cluster.stack === "reference") pcs("resource cleanup guest");
    await whole();
    ensure(victimsOf(cluster).join() === fenced.join(), `fenced: ${victimsOf(cluster)}`);
    return seen;
  };
  return { name, run };
}

const isLost = SBD === undefined ? isWaitedFor("on") : isReset;
const hasDied = SBD === undefined ? isWaitedFor("off") : isReset;

await runChecks({ nodes: 3, prepare }, [
  trial("cut", isLost, () => lab("cut", HOST)),
  trial("kill-daemon", hasDied, () => inGuest("systemctl kill -s KILL pacemaker_remote")),
  trial("hang-daemon", isLost, () => inGuest("systemctl kill -s STOP pacemaker_remote")),
  trial("stop", livesOn("moves"), () => inGuest("systemctl stop pacemaker_remote")),
  trial("restart-driver", livesOn("stays"), () => must("node3", "systemctl restart pacemaker")),
  trial("kill-driver", livesOn("stays"), () => lab("kill", "node3"), ["node3"]),
]);
