/** What the simulated failures take for granted, because the check cannot know it. */
import { isSbdAgent } from "../../engine/sbd/mod.ts";
import type { Cluster } from "./cluster.ts";
import { sbdTimeoutsOf } from "./report.ts";

export function assumptionsOf(cluster: Cluster): string[] {
  const { conf, fencing, primitives } = cluster;
  const agents = fencing.clusterDevices.map(({ agent }) => agent);
  const known = sbdTimeoutsOf(cluster);
  const rows: [applies: boolean, sentence: string][] = [
    [
      true,
      "Each operation succeeds and takes as long as it last did; one that has never run takes no time.",
    ],
    [
      conf === null,
      "Votes and timeouts are those that pcs sets by default, because there is no corosync.conf.",
    ],
    [
      !agents.every(isSbdAgent),
      "A fence device needs three times as long to fence as to answer its monitor.",
    ],
    [
      agents.includes("fence_kdump"),
      "The lost node sends no crash dump, so fence_kdump waits in vain.",
    ],
    [
      (agents.some(isSbdAgent) && !known.msgwait) || (fencing.watchdog !== null && !known.watchdog),
      "SBD has its default timeouts, because its own could not be read.",
    ],
    [
      conf?.quorum.device != null,
      "In a split, both sides reach the arbitrator and pass their heuristics.",
    ],
    [
      primitives.some(({ resource }) => resource.top().promotable),
      "The agents keep their promotion scores.",
    ],
  ];
  return rows.filter(([applies]) => applies).map(([, sentence]) => sentence);
}
