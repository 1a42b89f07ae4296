/** What the fence devices answered to the nodes. */
import { type AgentRun, asksOneHost, canFenceWith, isBoardAgent } from "../../engine/fencer/mod.ts";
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
  return unfenceableWithout(cluster, (device, node) => failedRun(cluster, device, node) !== null);
}

/** The nodes whose only devices can die with them: their own management board, or their own host. */
export function dyingWithDevice(cluster: Cluster): string[] {
  const { fencing, state } = cluster;
  if (!fencing.enabled) return [];
  return unfenceableWithout(cluster, (id) => {
    const { agent = "" } = fencing.clusterDevices.find((each) => each.id === id) ?? {};
    // If one host has all nodes, none is left to take over.
    const isOfAll = state.fencing.targets.every(({ devices }) => devices.includes(id));
    return (isBoardAgent(agent) || asksOneHost(agent)) && !isOfAll;
  });
}

/** The nodes that can be fenced, but not without the devices that `isLost` names. */
export function unfenceableWithout(
  { state, fencing }: Cluster,
  isLost: (device: string, node: string) => boolean,
): string[] {
  return state.fencing.targets
    .filter(({ node, fenceable, devices }) => {
      const left = fencing.clusterDevices.filter(
        ({ id }) => devices.includes(id) && !isLost(id, node),
      );
      return fenceable !== "no" && !canFenceWith(fencing, node, left);
    })
    .map(({ node }) => node);
}

/** How a device has failed for a target on every node that asked; null if it has not. */
export function failedRun(cluster: Cluster, device: string, target: string): AgentRun | null {
  const answers = deviceAnswers(cluster).filter(
    (each) => each.device === device && each.target === target,
  );
  return answers.length === 0 || answers.some(works) ? null : { ok: false, ms: answers[0]!.tookMs };
}
