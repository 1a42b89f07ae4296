import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { install, must, until } from "../../harness/machines.ts";
import { ensureUnharmed, linesOf, restartWith, runsOn } from "./common.ts";

export const WATCHDOG_S = 5;
const SCHEDULER_S = 60;

/** Stops the scheduler's thread alone, as a debugger does, while a command runs. */
const HOLD_SCHEDULER = `#!/usr/bin/python3
import ctypes, os, sys
SEIZE, INTERRUPT = 0x4206, 0x4207
tasks = "/proc/%s/task/" % sys.argv[1]
thread = min(int(t) for t in os.listdir(tasks) if open(tasks + t + "/comm").read().strip() == "scheduler")
for request in SEIZE, INTERRUPT: assert ctypes.CDLL(None).ptrace(request, thread, None, None) == 0
assert os.system(sys.argv[2]) == 0
`;

/** In place of a watchdog device: writes down when it is fed. */
const WATCHDOG = `#!/usr/bin/python3
import os, time
fifo, fed = os.open("/run/watchdog", os.O_RDWR), open("/run/fed", "w", buffering=1)
while os.read(fifo, 64): print(time.monotonic(), file=fed)
`;

export function addWatchdog(node: string): void {
  install([node], "/opt/watchdog", WATCHDOG);
  must(
    node,
    "mkfifo /run/watchdog; systemd-run /opt/watchdog; echo SBD_WATCHDOG_DEV=/run/watchdog >/etc/default/sbd",
  );
}

export function longestHunger(node: string): number {
  const fed = linesOf(node, "/run/fed").map(Number);
  ensure(fed.length > 1, `${node} feeds no watchdog`);
  return Math.max(...fed.slice(1).map((time, i) => time - fed[i]!));
}

export function standStill(node: string): void {
  must(
    node,
    `p=$(systemctl show -P MainPID pacemaker); kill -STOP $p; sleep ${WATCHDOG_S}; kill -CONT $p; sleep 2`,
  );
  ensure(longestHunger(node) >= WATCHDOG_S, "the watchdog is fed while the engine stands still");
}

async function slowScheduler(cluster: Cluster): Promise<string> {
  if (cluster.stack === "reference") return "SKIPPED: sbd needs a real device";
  await restartWith(cluster, addWatchdog);
  const dc = must("node1", "crmadmin -D").trim().split(" ").at(-1)!;
  install([dc], "/opt/hold-scheduler", HOLD_SCHEDULER);
  const work = `pcs resource create late ocf:lab:plain clone && sleep ${SCHEDULER_S} && crmadmin -S ${dc}`;
  const state = must(dc, `/opt/hold-scheduler $(systemctl show -P MainPID pacemaker) '${work}'`);
  ensure(state.includes("S_POLICY_ENGINE"), `the scheduler was not held: ${state}`);
  await until("its decision is carried out", () => runsOn(dc, "late"), 60);
  const unfed = longestHunger(dc);
  ensure(unfed < WATCHDOG_S, `the watchdog was not fed for ${unfed.toFixed(1)} s`);
  ensureUnharmed(cluster);
  standStill(dc);
  return `unfed for ${unfed.toFixed(1)} s at most`;
}

export const watchdogChecks: Check[] = [
  { name: "slow-scheduler", run: slowScheduler, spoils: true },
];
