/**
 * The fencing that `muster init` sets up by default, on three emulated machines without a watchdog card, so with the
 * kernel's softdog. Each fault strikes the node that runs the service, which must be reset before another starts it.
 * `proof` tests the built-in watchdogs of two machine types instead, of which one resets nothing.
 * Usage: LAB_DEB=PACKAGE.deb KERNEL_DEB=linux-image-VERSION-amd64.deb bun test/lab/fencing/softdog.ts [FAULT …]
 * Emulated machines are too slow for the time limits of `muster init`, which init.ts runs in containers.
 * So the image has its settings, with longer timeouts.
 */
import { choose, ensure } from "../harness/checks.ts";
import { serves, WITH_BEACON } from "../harness/emulated/beacon.ts";
import { emulateMachines, LIMIT_S, LOG, type Machine } from "../harness/emulated/machines.ts";
import { until, unusable } from "../harness/machines.ts";

/** Emulated, the engine needs up to a minute for its start. */
const WATCHDOG_S = 80;

const SETUP = `apt-get -qq -y --no-install-recommends install kmod
${WITH_BEACON}
printf '%s\\n' SBD_SOFTDOG=yes SBD_WATCHDOG_DEV=/dev/watchdog SBD_WATCHDOG_TIMEOUT=${WATCHDOG_S} >/etc/default/sbd
systemctl -q enable sbd
pcs="pcs -f /var/lib/pacemaker/cib/cib.xml"
# The service's stop hangs, so that only a reset ends it.
echo 'ExecStop=/opt/busybox sleep 3600' >>/etc/systemd/system/beacon.service
$pcs property set --force stonith-watchdog-timeout=${2 * WATCHDOG_S} watchdog-lease=true load-threshold=0%
$pcs resource defaults update resource-stickiness=100
$pcs resource op defaults update timeout=120
$pcs resource create beacon systemd:beacon --force
chown hacluster:haclient /var/lib/pacemaker/cib/cib.xml`;
const IDLE = `crm_resource --wait --timeout ${LIMIT_S}s`;

interface Fault {
  name: string;
  /** A shell line for the victim, just before it is cut off. */
  before?: string;
  /** Softdog itself has to reset the machine, because the watcher cannot. */
  bySoftdog?: boolean;
}

const FAULTS: Fault[] = [
  {
    name: "cut-with-hung-stop",
    // The watcher stands still only once it has stopped feeding for that reason.
    before: `setsid -f sh -c 'tail -f /var/log/pacemaker/pacemaker.log | { grep -qm1 "does not feed.*beacon has not stopped"; kill -STOP $(cat /run/sbd.pid); }' >/dev/null 2>&1`,
    bySoftdog: true,
  },
  { name: "cut-with-hung-watcher", before: "kill -STOP $(cat /run/sbd.pid)", bySoftdog: true },
  { name: "cut" },
];

/** The unit of the watcher has to load softdog. */
async function join(machine: Machine): Promise<void> {
  await machine.must("test ! -e /dev/watchdog");
  await machine.until("systemctl start pacemaker");
  const watchdog = "/sys/class/watchdog/watchdog0";
  await machine.must(
    `grep -x 'Software Watchdog' ${watchdog}/identity && grep -x active ${watchdog}/state`,
  );
  await machine.until(`crmadmin -S ${machine.name} | grep -E 'S_(NOT_DC|IDLE)'`);
}

async function bringBack(machine: Machine): Promise<void> {
  await machine.setConnected(true);
  await machine.boot();
  await join(machine);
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

/** What the machine knows of its watchdog before a test of 10 s, and after it. */
async function proofsOn(machine: Machine, type: string): Promise<unknown[]> {
  const timeout = "SBD_WATCHDOG_TIMEOUT=10";
  const proof = async (): Promise<unknown> =>
    JSON.parse(await machine.must(`echo {} | ${timeout} muster look watchdogReport`)).proof;
  machine.type = type;
  await machine.boot();
  const before = await proof();
  await machine.run(`${timeout} sbd test-watchdog`);
  if (machine.offMs !== null) await machine.boot();
  return [before, await proof()];
}

async function tryProof(machines: Machine[]): Promise<string> {
  for (const machine of machines) machine.powerOff();
  await until("all machines are off", () => machines.every(({ offMs }) => offMs !== null), LIMIT_S);
  const [older, newer] = await Promise.all([
    proofsOn(machines[0]!, "pc-q35-7.2"),
    proofsOn(machines[1]!, "q35"),
  ]);
  const seen = `pc-q35-7.2 was ${older.join(", then ")}; the newest q35 was ${newer[0]}, then ${newer[1]} ms`;
  ensure(
    older.join() === "suspect,failed" && newer[0] === null && typeof newer[1] === "number",
    seen,
  );
  return seen;
}

const PROOF = { name: "proof" };
const chosen = choose([...FAULTS, PROOF], process.argv.slice(2));
const faults = chosen.filter((each) => each !== PROOF);
if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else {
  const machines = await emulateMachines(3, {
    setup: SETUP,
    watchdogCard: false,
    modules: ["lpc_ich", "iTCO_wdt"],
  });
  try {
    if (faults.length > 0) await Promise.all(machines.map(join));
    for (const fault of faults)
      console.log(`ok      ${fault.name}: ${await tryFault(fault, machines)}`);
    if (chosen.includes(PROOF)) console.log(`ok      proof: ${await tryProof(machines)}`);
  } catch (error) {
    console.log(`FAILED  ${(error as Error).message}\n        log: ${LOG}`);
    process.exitCode = 1;
    if (process.env["KEEP"] !== undefined) await Bun.stdin.text();
  }
}
// The machines end with this process.
process.exit();
