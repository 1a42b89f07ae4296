/**
 * SBD in two emulated machines whose watchdog devices really reset them. Each fault strikes node2,
 * which runs the service: node2 must be off before node1 starts the service, and node1 must live.
 * Usage: LAB_DEB=PACKAGE.deb KERNEL_DEB=linux-image-VERSION-amd64.deb bun test/lab/fencing/sbd-watchdog.ts [FAULT …]
 */
import { choose, ensure } from "../harness/checks.ts";
import { serves, servingSince, WITH_BEACON } from "../harness/emulated/beacon.ts";
import { emulateMachines, LIMIT_S, type Machine } from "../harness/emulated/machines.ts";
import { unusable } from "../harness/machines.ts";

const DISK = "/dev/vdb";
const WATCHDOG_S = 20;

const SETUP = `apt-get -qq -y --no-install-recommends install fence-agents-sbd
${WITH_BEACON}
printf 'SBD_DEVICE=${DISK}\\nSBD_WATCHDOG_DEV=/dev/watchdog\\n' >/etc/default/sbd
systemctl -q enable sbd
pcs="pcs -f /var/lib/pacemaker/cib/cib.xml"
# Without quorum node2 leaves the service running, so that only its reset ends it.
$pcs property set stonith-timeout=180 no-quorum-policy=freeze
$pcs stonith create sbd fence_sbd devices=${DISK} pcmk_monitor_timeout=120 op start timeout=120 monitor interval=1h
$pcs resource op defaults update timeout=120
$pcs resource create beacon systemd:beacon --force
$pcs constraint location beacon prefers node2=100
chown hacluster:haclient /var/lib/pacemaker/cib/cib.xml`;

interface Fault {
  name: string;
  strike: (node1: Machine, node2: Machine) => Promise<unknown>;
  /** The watcher resets the machine itself if it can; otherwise the device has to. */
  byDevice?: boolean;
}

const FAULTS: Fault[] = [
  {
    name: "pill",
    strike: (node1) => node1.must("pcs stonith fence node2"),
  },
  {
    name: "hung-watcher",
    strike: (_, node2) => node2.must("kill -STOP $(cat /run/sbd.pid)"),
    byDevice: true,
  },
  {
    name: "disk-and-quorum-lost",
    strike: async (_, node2) => {
      const device = "basename $(readlink /sys/block/vdb/device)";
      await node2.must(`${device} >/sys/bus/virtio/drivers/virtio_blk/unbind`);
      await node2.setConnected(false);
    },
  },
];

async function setUp(node1: Machine, node2: Machine): Promise<void> {
  await node1.must("sbd query-watchdog | grep i6300ESB");
  await node1.must(
    `pcs stonith sbd device setup device=${DISK} watchdog-timeout=${WATCHDOG_S} --yes`,
  );
  await Promise.all([node1, node2].map((node) => node.until("systemctl start pacemaker")));
}

async function bringBack(node1: Machine, node2: Machine): Promise<void> {
  await node2.setConnected(true);
  await node2.boot();
  await node2.until("systemctl start pacemaker");
  const [, returnedMs] = await serves([node2], performance.now());
  await Bun.sleep(3_000);
  ensure(servingSince(node1, returnedMs) === undefined, "the service ran twice after the return");
}

async function tryFault(fault: Fault, node1: Machine, node2: Machine): Promise<string> {
  if (node2.offMs !== null) await bringBack(node1, node2);
  await serves([node2], performance.now());
  await node1.must(`crm_resource --wait --timeout ${LIMIT_S}s`);
  const struckMs = performance.now();
  await fault.strike(node1, node2);
  const [, takenMs] = await serves([node1], struckMs);
  const { offMs } = node2;
  ensure(offMs !== null && offMs < takenMs, "node1 started the service while node2 was up");
  ensure(node1.offMs === null, "node1 was reset");
  const asked = node2.console.some(({ atMs, text }) => atMs > struckMs && text.includes("sysrq"));
  ensure(!(asked && fault.byDevice === true), "the watchdog device had no part in the reset");
  const after = (ms: number): string => `${((ms - struckMs) / 1000).toFixed(1)} s`;
  return (
    `node2 reset by its ${asked ? "watcher" : "watchdog device"} after ${after(offMs)}, ` +
    `the service on node1 after ${after(takenMs)}`
  );
}

const chosen = choose(FAULTS, process.argv.slice(2));
if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else {
  const [node1, node2] = (await emulateMachines(2, {
    setup: SETUP,
    quorum: "auto_tie_breaker: 1\nwait_for_all: 1",
  })) as [Machine, Machine];
  await setUp(node1, node2);
  for (const fault of chosen) {
    try {
      console.log(`ok      ${fault.name}: ${await tryFault(fault, node1, node2)}`);
    } catch (error) {
      console.log(`FAILED  ${fault.name}: ${(error as Error).message}`);
      process.exitCode = 1;
      for (const node of [node1, node2])
        console.log((await node.run("tail -n 40 /var/log/pacemaker/pacemaker.log")).out);
    }
  }
}
// The machines end with this process.
process.exit();
