/** How a cluster is built: its votes, its fence devices and their levels. All of it is drawn from the seed. */
import { SimulatedCluster } from "../cluster.ts";
import { meta, monitor, nvpair, primitive } from "../configuration.ts";
import type { SeededRandom } from "../random.ts";

const MONITOR_MS = 30_000;

export interface Equipment {
  nodes: string[];
  votes: "majority" | "two-node" | "tie-breaker" | "quorum-device";
  tieBreaker: string | undefined;
  /** The first level is fence_kdump. */
  kdump: boolean;
  /** The level behind each node's board has so many outlets. */
  outlets: number;
  /** How long a board takes to switch. */
  boardMs: number;
  /** The pcmk_delay_base of node1's board. */
  delayMs: number;
  /** How long any device takes to answer a monitor; by default as long as to switch. */
  monitorMs?: number;
  /** In place of boards. */
  sbd?: "disks" | "watchdog";
  watchdogMs?: number;
  /** In place of `app` and `web`, each node is the home of one service, such as `on-node1`. */
  spread?: boolean;
}

export function drawEquipment(random: SeededRandom): Equipment {
  const votes = random.pick(["majority", "two-node", "tie-breaker", "quorum-device"] as const);
  const counts = {
    majority: [3, 3, 4, 5],
    "two-node": [2],
    "tie-breaker": [2, 4],
    "quorum-device": [2],
  };
  const hasTies = votes === "tie-breaker" || votes === "quorum-device";
  return {
    nodes: Array.from({ length: random.pick(counts[votes]) }, (_, at) => `node${at + 1}`),
    votes,
    tieBreaker: hasTies ? random.pick(["lowest", "highest", "2"]) : undefined,
    kdump: random.between(0, 4) === 0,
    outlets: random.pick([0, 1, 1, 2]),
    boardMs: random.pick([300, 1_500, 4_000]),
    delayMs: random.pick([0, 0, 10_000]),
  };
}

function device(id: string, parameters: Record<string, string>, agent = "fence_sim"): string {
  const pairs = Object.entries(parameters).map(([name, value]) => nvpair(id, name, value));
  return `<primitive id="${id}" class="stonith" type="${agent}">
    <instance_attributes id="${id}-parameters">${pairs.join("")}</instance_attributes>
    <operations>${monitor(id, "60s")}</operations></primitive>`;
}

/** The services are the OCF resource `app` and the unit `web`. */
function cibOf({ nodes, kdump, outlets, delayMs, sbd, spread }: Equipment): string {
  const all = { pcmk_host_list: nodes.join(" ") };
  const outletIds = ["outlet-a", "outlet-b"].slice(0, outlets);
  const devices = [
    ...(sbd === "disks"
      ? [device("sbd", { ...all, pcmk_delay_base: `node1:${delayMs / 1000}s` }, "fence_sbd")]
      : []),
    ...(sbd ? [] : nodes).map((node, at) =>
      device(`board-${node}`, {
        pcmk_host_list: node,
        pcmk_delay_base: `${at === 0 ? delayMs / 1000 : 0}s`,
      }),
    ),
    ...outletIds.map((id) => device(id, all)),
    ...(kdump ? [device("kdump", all, "fence_kdump")] : []),
  ];
  const levels = (kdump || outlets > 0 ? nodes : []).flatMap((node) =>
    [kdump ? "kdump" : "", `board-${node}`, outletIds.join()]
      .filter((ids) => ids !== "")
      .map(
        (ids, at) =>
          `<fencing-level id="${node}-${at}" target="${node}" index="${at + 1}" devices="${ids}"/>`,
      ),
  );
  const interval = `${MONITOR_MS / 1000}s`;
  const homes = (spread ? nodes : []).map(
    (node) => `<rsc_location id="home-${node}" rsc="on-${node}" node="${node}" score="500"/>`,
  );
  const services = spread
    ? nodes.map((node) => primitive(`on-${node}`, monitor(`on-${node}`, interval), "")).join("")
    : `${primitive("app", monitor("app", interval), meta("app", { "migration-threshold": "3" }))}
    <primitive id="web" class="systemd" type="web">${meta("web", { "migration-threshold": "1" })}
    <operations>${monitor("web", interval)}</operations></primitive>`;
  const options =
    sbd === "watchdog"
      ? `<cluster_property_set id="options">${nvpair("options", "stonith-watchdog-timeout", "-1")}</cluster_property_set>`
      : "";
  return `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
    <crm_config>${options}</crm_config><nodes/><constraints>${homes.join("")}</constraints>
    <resources>${devices.join("")}${services}</resources>
    <rsc_defaults>${meta("defaults", { "resource-stickiness": "100" })}</rsc_defaults>
    <fencing-topology>${levels.join("")}</fencing-topology></configuration><status/></cib>`;
}

/** Its machines are not powered yet. One that is fenced stays off until it is powered on by hand. */
export function buildCluster(equipment: Equipment, seed: number): SimulatedCluster {
  const { nodes, votes, tieBreaker, boardMs, monitorMs, sbd, watchdogMs = null } = equipment;
  const cluster = new SimulatedCluster({
    seed,
    nodes: nodes.length,
    rebootMs: null,
    packets: true,
    powerCheck: sbd === undefined,
    watchdogMs,
    ...(sbd === "disks" && { disks: 1 }),
    twoNode: votes === "two-node",
    qdevice: votes === "quorum-device" ? "ffsplit" : undefined,
    tieBreaker,
    cib: cibOf(equipment),
  });
  cluster.devices.lagMs = 400;
  cluster.devices.monitorMs = monitorMs;
  for (const node of nodes) {
    cluster.devices.takesMs.set(`board-${node}`, boardMs);
    cluster.devices.broken.add(node);
  }
  return cluster;
}
