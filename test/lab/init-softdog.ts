/**
 * The watchdog default of `muster init` on three blank emulated machines without a watchdog card, so with the kernel's
 * softdog. Each fault strikes the node that runs the service, which must be reset before another starts the service.
 * Usage: LAB_DEB=PACKAGE.deb KERNEL_DEB=linux-image-VERSION-amd64.deb bun test/lab/init-softdog.ts [FAULT …]
 * The timeouts are those of `muster init`, so a busy host can reset healthy machines.
 */
import { choose, ensure } from "./checks.ts";
import { serves, WITH_BEACON } from "./emulated/beacon.ts";
import { emulateMachines, LIMIT_S, LOG, type Machine, withPcsd } from "./emulated/machines.ts";
import { unusable } from "./machines.ts";

// Emulated, the default hash of a password takes longer than a login may.
const SETUP = `apt-get -qq -y --no-install-recommends install kmod
echo hacluster:lab | chpasswd -c SHA512 -s 1000\n${WITH_BEACON}\n${withPcsd()}`;
const IDLE = `crm_resource --wait --timeout ${LIMIT_S}s`;

interface Fault {
  name: string;
  /** A shell line for the victim, just before it is cut off. */
  before?: string;
  /** Softdog itself has to reset the machine, because the watcher cannot. */
  bySoftdog?: boolean;
}

const FAULTS: Fault[] = [
  { name: "cut" },
  { name: "cut-with-hung-watcher", before: "kill -STOP $(cat /run/sbd.pid)", bySoftdog: true },
];

async function setUp(machines: Machine[]): Promise<void> {
  const node1 = machines[0]!;
  for (const machine of machines)
    await machine.until("test ! -e /dev/watchdog && systemctl is-active pcsd");
  // A slow machine can miss one of its time limits, and a second run finishes the first.
  const init = "echo lab | muster init node1 node2 node3";
  const first = await node1.run(init);
  console.log(first.out, first.ok ? "" : await node1.must(init));
  for (const machine of machines)
    await machine.must(
      "grep -x 'Software Watchdog' /sys/class/watchdog/watchdog0/identity && sync",
    );
  await node1.must("muster example service unit=beacon address=192.0.2.10 >/root/web.yaml");
  await node1.must("muster apply /root/web.yaml --yes --wait");
}

/** A node that was reset has to load softdog again, and rejoin by itself. */
async function bringBack(machine: Machine): Promise<void> {
  await machine.setConnected(true);
  await machine.boot();
  await machine.until(
    "systemctl is-active pacemaker && grep -x active /sys/class/watchdog/watchdog0/state",
  );
  await machine.until(`crmadmin -S ${machine.name} | grep -E 'S_(NOT_DC|IDLE)'`);
}

async function tryFault({ before, bySoftdog }: Fault, machines: Machine[]): Promise<string> {
  for (const machine of machines.filter(({ offMs }) => offMs !== null)) await bringBack(machine);
  await machines[0]!.must(IDLE);
  const [victim] = await serves(machines, performance.now());
  const others = machines.filter((machine) => machine !== victim);
  if (before !== undefined) await victim.must(before);
  const struckMs = performance.now();
  await victim.setConnected(false);
  const [heir, takenMs] = await serves(others, struckMs);
  const { offMs, name } = victim;
  ensure(
    offMs !== null && offMs < takenMs,
    `${heir.name} started the service while ${name} was up`,
  );
  ensure(
    others.every((machine) => machine.offMs === null),
    "a healthy node was reset",
  );
  const said = (words: string): boolean =>
    victim.console.some(({ atMs, text }) => atMs > struckMs && text.includes(words));
  const fired = said("softdog: Initiating system reboot");
  ensure(fired || (said("sysrq") && !bySoftdog), `softdog has not reset ${name}`);
  const after = (ms: number): string => `${((ms - struckMs) / 1000).toFixed(1)} s`;
  return `${name} reset by ${fired ? "softdog" : "its watcher"} after ${after(offMs)}, the service on ${heir.name} after ${after(takenMs)}`;
}

const faults = choose(FAULTS, process.argv.slice(2));
if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else {
  const machines = await emulateMachines(3, { setup: SETUP, quorum: null, watchdogCard: false });
  try {
    await setUp(machines);
    for (const fault of faults)
      console.log(`ok      ${fault.name}: ${await tryFault(fault, machines)}`);
  } catch (error) {
    console.log(`FAILED  ${(error as Error).message}\n        log: ${LOG}`);
    process.exitCode = 1;
    if (process.env["KEEP"] !== undefined) await Bun.stdin.text();
  }
}
// The machines end with this process.
process.exit();
