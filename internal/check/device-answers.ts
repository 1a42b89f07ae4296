/** What the fence devices answered to the nodes. */
import { fencesItself, levelsFor } from "../fencer/mod.ts";
import type { Cluster } from "./cluster.ts";
import type { DeviceAnswer } from "./report.ts";

export type Answer = DeviceAnswer & { node: string };

/** With the node that has asked. */
export function deviceAnswers({ reports }: Cluster): Answer[] {
  return reports.flatMap(({ node, devices }) => devices.map((each) => ({ ...each, node })));
}

/** In doubt, it does. */
export function works({ answer }: DeviceAnswer): boolean {
  return answer !== "failed" && answer !== "unknown";
}

/** The nodes that the configuration covers, but only with devices that were asked and cannot fence them. */
export function unanswered(cluster: Cluster): string[] {
  const byTarget = Map.groupBy(deviceAnswers(cluster), ({ target }) => target);
  return cluster.state.fencing.targets
    .filter(({ node, fenceable, devices }) => {
      if (fenceable === "no" || fencesItself(cluster.fencing.watchdog, node)) return false;
      const isUseless = (id: string): boolean => {
        const answers = byTarget.get(node)?.filter(({ device }) => device === id) ?? [];
        return answers.length > 0 && !answers.some(works);
      };
      // All devices of a level must work; without levels any one will do.
      const levels = levelsFor(cluster.fencing, node).map((level) => level.devices);
      const ways = levels.length > 0 ? levels : devices.map((id) => [id]);
      return ways.every((ids) => ids.some((id) => isUseless(id) || !devices.includes(id)));
    })
    .map(({ node }) => node);
}
