/** The cluster that `muster init` builds: the whole ring with its timers, and SBD without disks. */
import { defaultTimers } from "../../../internal/corosync-conf/mod.ts";
import { WATCHDOG_COEFFICIENT_MS } from "../../../internal/init/mod.ts";
import { neededSyncMs } from "../../../internal/qdevice/mod.ts";
import type { SimulatedCluster } from "../cluster.ts";
import type { SeededRandom } from "../random.ts";
import type { Script } from "../script.ts";

/** `slow`: proven to need twice their timeout. */
export const WATCHDOG_KINDS = ["proven", "unproven", "slow"] as const;
export type Watchdogs = (typeof WATCHDOG_KINDS)[number];

export const INIT_WATCHDOG_MS = 10_000;

export function initProperties(watchdogs: Watchdogs): Record<string, string> {
  return {
    "stonith-watchdog-timeout": watchdogs === "slow" ? "40" : "20",
    "watchdog-lease": "true",
  };
}

/** Most clusters are small, and a large ring is dear to simulate. */
export function drawInitNodes(random: SeededRandom): number {
  return random.between(0, 9) === 0 ? random.between(6, 12) : random.pick([2, 2, 3, 3, 3, 4, 5]);
}

/** A pair always has an arbitrator. */
export function drawInitHead(
  random: SeededRandom,
  nodes: number,
): Pick<Script, "init" | "packets" | "twoNode" | "watchdogMs" | "qdevice"> {
  return {
    init: random.pick(["proven", ...WATCHDOG_KINDS]),
    packets: true,
    twoNode: false,
    watchdogMs: INIT_WATCHDOG_MS,
    ...((random.between(0, 4) === 0 || nodes === 2) && { qdevice: "ffsplit" }),
  };
}

export function setUpAsInit(cluster: SimulatedCluster, watchdogs: Watchdogs): void {
  const { machines, ring, watchdogMs } = cluster;
  const { plan } = ring.files;
  plan.totem = {
    ...plan.totem,
    token: defaultTimers(2).token,
    token_coefficient: WATCHDOG_COEFFICIENT_MS,
    merge: 1_000,
  };
  const { consensus } = defaultTimers(machines.length, WATCHDOG_COEFFICIENT_MS);
  plan.deviceSyncMs = neededSyncMs(consensus);
  for (const machine of machines) {
    machine.watchdogFactor = watchdogs === "slow" ? 2 : 1;
    if (watchdogs !== "unproven") machine.watchdogProof = machine.watchdogFactor * watchdogMs!;
  }
}
