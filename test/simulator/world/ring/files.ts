import type { SeededRandom } from "../random.ts";
import { CHANGES, MISHAPS } from "./changes.ts";
import { confText, type Plan } from "./conf.ts";

export const TOKEN_MS = 1_000;

/** corosync.conf on the disks of a simulated cluster. */
export class ConfFiles {
  plan: Plan;
  /** What some nodes find at their next reload instead. */
  readonly #stray = new Map<number, string>();

  constructor(nodes: readonly number[], clusterName: string, twoNode: boolean) {
    const totem = { cluster_name: clusterName, token: TOKEN_MS, netmtu: 1_300 };
    this.plan = { nodes, links: [0], twoNode, totem };
  }

  /** The nodes of `strays` get an old or a broken file. */
  change(kind: keyof typeof CHANGES, strays: readonly number[], random: SeededRandom): void {
    const before = this.plan;
    this.plan = CHANGES[kind](before, random);
    for (const id of strays)
      this.#stray.set(id, random.pick(Object.values(MISHAPS))(before, this.plan));
  }

  remove(nodeId: number): void {
    this.plan = { ...this.plan, nodes: this.plan.nodes.filter((id) => id !== nodeId) };
  }

  /** False when it was on the list. */
  add(nodeId: number): boolean {
    if (this.plan.nodes.includes(nodeId)) return false;
    this.#stray.clear();
    this.plan = { ...this.plan, nodes: [...this.plan.nodes, nodeId].sort((a, b) => a - b) };
    return true;
  }

  mend(nodeId: number): void {
    this.#stray.delete(nodeId);
  }

  textOf(nodeId: number): string {
    return this.#stray.get(nodeId) ?? confText(this.plan);
  }
}
