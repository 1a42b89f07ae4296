/**
 * A guest node in a virtual machine of libvirt, with Pacemaker's daemon: live migration, and faults.
 * Usage: LAB_DEB=PACKAGE.deb bun test/lab/remotes/guests.ts hypervisor [CHECK …]
 */
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on } from "../harness/machines.ts";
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

process.env["LAB_PKGS"] ??= HOST_PACKAGES;

const pcs = (words: string): string => must("node1", `pcs ${words}`);
const hostsOf = (nodes: string[]): string[] =>
  nodes.filter((node) => on(node, `kill -0 ${QEMU}`).ok);

/** Changes with each boot of the machine, and with each start of its service. */
function life(): string | null {
  const { out } = inGuest("cat /proc/sys/kernel/random/boot_id; stat -c %i.%w /run/lodger");
  return /^[-\w]{36}\n\d+\./.test(out) ? out : null;
}

async function whole(): Promise<void> {
  const serves = (): boolean =>
    allOnline("node1", 3) && on("node1", "crm_resource -r lodger -W | grep -w guest").ok;
  await eventually("the guest serves", () => serves() && life() !== null, LIMIT_S);
  await rest("node1", LIMIT_S);
}

async function moveTo(node: string): Promise<void> {
  if (holderOf("vm", "node1") === node) return;
  must("node1", `crm_resource --move -r vm -N ${node}`);
  await eventually(`it is on ${node}`, () => holderOf("vm", "node1") === node, LIMIT_S);
  await whole();
  must("node1", "crm_resource --clear -r vm");
  await rest("node1");
}

async function prepare({ nodes }: Cluster): Promise<void> {
  await installMachine(nodes);
  must("node1", "crm_attribute -t op_defaults -n timeout -v 90s");
  must("node1", "crm_attribute -t rsc_defaults -n resource-stickiness -v 10");
  pcs(
    `resource create vm ocf:heartbeat:VirtualDomain config=${DOMAIN_FILE} migration_transport=tcp ` +
      // libvirt cannot tell that the machines share /lab.
      "migrate_options=--unsafe " +
      "op monitor interval=10s migrate_to timeout=300s meta allow-migrate=true remote-node=guest " +
      `remote-addr=${GUEST_ADDRESS} remote-connect-timeout=300s --force`,
  );
  pcs(
    "resource create lodger ocf:pacemaker:Dummy state=/run/lodger op monitor interval=5s --disabled",
  );
  pcs("constraint location lodger avoids node1 node2 node3");
  pcs("resource enable lodger");
  await whole();
}

/** Strikes while node3 has the machine. `outcome` is what its service is to do. */
function trial(
  name: string,
  outcome: "goes on" | "restarts",
  strike: () => unknown,
  fenced: string[] = [],
): Check {
  const run = async (cluster: Cluster): Promise<string> => {
    await moveTo("node3");
    const [before, sinceMs] = [life(), Date.now()];
    await strike();
    if (outcome === "restarts")
      await eventually("it runs anew", () => ![before, null].includes(life()), LIMIT_S);
    const tookS = Math.round((Date.now() - sinceMs) / 1000);
    await whole();
    const victims = victimsOf(cluster);
    const hosts = hostsOf(cluster.nodes);
    const seen = `fenced ${victims.join(" ") || "none"}, on ${hosts.join(" and ")}, took ${tookS} s`;
    ensure(victims.join() === fenced.join() && hosts.length === 1, seen);
    ensure(outcome === "restarts" || life() === before, `it was restarted; ${seen}`);
    pcs("resource cleanup");
    await rest("node1");
    return seen;
  };
  return { name, run };
}

const onNode3 = (line: string) => () => must("node3", line);

async function disableAndEnable(): Promise<void> {
  pcs("resource disable vm");
  await rest("node1", LIMIT_S);
  ensure(!on("node3", `kill -0 ${QEMU}`).ok, "the machine runs on");
  ensure(!must("node1", "crm_mon -1").includes("Failed Resource"), "its stop left a failure");
  pcs("resource enable vm");
}

await runChecks({ nodes: 3, prepare }, [
  trial("migrate", "goes on", () => moveTo("node2")),
  trial("refresh", "goes on", onNode3("pcs resource refresh lodger; sleep 20")),
  trial(
    "kill-engine",
    "goes on",
    onNode3("kill -9 $(systemctl show -P MainPID pacemaker); sleep 40"),
  ),
  trial("restart-host", "goes on", onNode3("pcs cluster stop && pcs cluster start --wait=90")),
  trial("disable", "restarts", disableAndEnable),
  trial("reboot", "restarts", () => inGuest("reboot")),
  trial("kill-daemon", "restarts", () => inGuest("systemctl kill -s KILL pacemaker_remote")),
  trial("kill-machine", "restarts", onNode3(`kill -9 ${QEMU}`)),
  trial("pause-machine", "restarts", onNode3("virsh suspend vm")),
  trial("kill-host", "restarts", () => lab("kill", "node3"), ["node3"]),
]);
