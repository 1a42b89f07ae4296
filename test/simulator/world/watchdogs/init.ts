/** The cluster that `muster init` builds. Its settings are read from that command's own steps, so that the two cannot drift apart. */

import { setupOf, startOf, type Wishes } from "../../../../internal/administration/init/mod.ts";
import { defaultTimers } from "../../../../internal/foundations/corosync-conf/mod.ts";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import type { SimulatedCluster } from "../cluster.ts";
import type { SeededRandom } from "../random.ts";
import type { Script } from "../script.ts";

/** `slow`: proven to need twice their timeout. */
export const WATCHDOG_KINDS = ["proven", "unproven", "slow"] as const;
export type Watchdogs = (typeof WATCHDOG_KINDS)[number];

/** The `NAME=VALUE` words of those steps of `muster init` that begin with `verb`. */
function settingsOf(
  verb: string,
  nodes = 3,
  measuredMs = 0,
  more: Partial<Wishes> = {},
): Record<string, string> {
  const wishes: Wishes = {
    name: "simulated",
    nodes: Array.from({ length: nodes }, (_, at) => ({ name: `node${at + 1}`, addresses: [] })),
    arbitrator: { name: "arbitrator", addresses: [] },
    fencing: { kind: "watchdog" },
    watchdog: null,
    ...more,
  };
  const words = [...setupOf(wishes, new Map(), "blank"), ...startOf(wishes, "blank", measuredMs)]
    .filter((step) => step.words.join(" ").startsWith(verb))
    .flatMap((step) => step.words);
  return Object.fromEntries(
    words.filter((word) => word.includes("=")).map((word) => word.split("=")),
  );
}

/** `pauseS` is the option `--pause`, here and below. */
export function initWatchdogMs(pauseS?: number): number {
  return 1000 * Number(settingsOf("stonith sbd enable", 3, 0, { pauseS })["SBD_WATCHDOG_TIMEOUT"]);
}

export const INIT_WATCHDOG_MS = initWatchdogMs();

export const INIT_RESOURCE_DEFAULTS = settingsOf("resource defaults");

/** Null stands for fence devices. */
export function initProperties(
  watchdogs: Watchdogs | null,
  pauseS?: number,
): Record<string, string> {
  if (watchdogs === null)
    return settingsOf("property set", 2, 0, { fencing: { kind: "devices", devices: [] } });
  return settingsOf("property set", 3, watchdogs === "slow" ? 2 * initWatchdogMs(pauseS) : 0, {
    pauseS,
  });
}

/** The text of a scenario's CIB, with the properties and defaults of `muster init` after its own. */
export function withInitSettings(cib: Element, watchdogs: Watchdogs | null): string {
  const copy = cib.clone();
  for (const [section, kind, values] of [
    ["crm_config", "cluster_property_set", initProperties(watchdogs)],
    ["rsc_defaults", "meta_attributes", INIT_RESOURCE_DEFAULTS],
  ] as const) {
    const pairs = Object.entries(values).map(
      ([name, value]) => new Element("nvpair", { id: `init-${name}`, name, value }),
    );
    copy
      .ensure("configuration")
      .ensure(section)
      .append(new Element(kind, { id: `init-${section}` }, pairs));
  }
  return printXml(copy);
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

export function setUpAsInit(
  cluster: SimulatedCluster,
  watchdogs: Watchdogs,
  pauseS?: number,
): void {
  const { machines, ring, watchdogMs } = cluster;
  const { plan } = ring.files;
  const setup = settingsOf("cluster setup", machines.length, 0, { pauseS });
  plan.totem = {
    ...plan.totem,
    token: Number(setup["token"] ?? defaultTimers(2).token),
    token_coefficient: Number(setup["token_coefficient"]),
    merge: 1_000,
  };
  plan.deviceSyncMs = Number(
    settingsOf("quorum device add", machines.length, 0, { pauseS })["sync_timeout"],
  );
  for (const machine of machines) {
    machine.watchdogFactor = watchdogs === "slow" ? 2 : 1;
    if (watchdogs !== "unproven") machine.watchdogProof = machine.watchdogFactor * watchdogMs!;
  }
}
