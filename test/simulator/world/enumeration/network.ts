import type { SimulatedCluster } from "../cluster.ts";

type Traffic = "ring" | "replication" | "arbitrator";

/** Cuts that add up, so that the end of one does not heal another. */
export class Network {
  readonly #cluster: SimulatedCluster;
  readonly #cuts = new Set<{ node: string; traffic: readonly Traffic[] }>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** `node` can be `all`. What it returns heals this cut. */
  cut(node: string, traffic: readonly Traffic[]): () => void {
    const cut = { node, traffic };
    this.#cuts.add(cut);
    this.#apply();
    return () => {
      this.#cuts.delete(cut);
      this.#apply();
    };
  }

  isCut(name: string, what: Traffic): boolean {
    return this.#cuts
      .values()
      .some(({ node, traffic }) => (node === name || node === "all") && traffic.includes(what));
  }

  #apply(): void {
    const { machines, quorumDevices, ring } = this.#cluster;
    // A node that is on no side is alone.
    ring.partition([
      machines.flatMap(({ name, nodeId }) => (this.isCut(name, "ring") ? [] : nodeId)),
    ]);
    for (const { name, nodeId } of machines)
      quorumDevices?.cut(nodeId, this.isCut(name, "arbitrator"));
  }
}
