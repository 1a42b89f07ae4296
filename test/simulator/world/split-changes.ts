/** Both sides of a split are changed, one is fenced, and they meet again: whose changes are left? */
import { Checkers, whole } from "./checkers.ts";
import { type ClusterOptions, SimulatedCluster } from "./cluster.ts";
import { monitor, nvpair, primitive } from "./configuration.ts";
import { discardedIn, namesIn } from "./expectations.ts";
import type { Machine } from "./machine.ts";

const LIMIT_MS = 180_000;

function cibOf(nodes: number, policy: string): string {
  const names = Array.from({ length: nodes }, (_, at) => `node${at + 1}`).join(" ");
  return (
    '<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-4.0"><configuration>' +
    `<crm_config><cluster_property_set id="o">${nvpair("o", "no-quorum-policy", policy)}` +
    '</cluster_property_set></crm_config><nodes/><resources><clone id="fence-clone">' +
    '<primitive id="fence" class="stonith" type="fence_sim"><instance_attributes id="fence-ia">' +
    `${nvpair("fence", "pcmk_host_list", names)}</instance_attributes></primitive></clone>` +
    `${primitive("d1", monitor("d1"))}</resources><constraints/></configuration><status/></cib>`
  );
}

/** A cluster at rest whose fenced nodes stay off, and an administrator who changes it. */
export class SplitCluster {
  readonly cluster: SimulatedCluster;
  readonly checkers: Checkers;
  #count = 0;

  constructor(options: Omit<ClusterOptions, "rebootMs" | "cib">, policy = "stop") {
    const cib = cibOf(options.nodes, policy);
    this.cluster = new SimulatedCluster({ ...options, rebootMs: null, cib });
    this.checkers = new Checkers(this.cluster);
    this.meet();
  }

  /** Sets so many new properties on that node. Gives the names of those that were acknowledged. */
  change(machine: Machine, count: number): string[] {
    const acknowledged: string[] = [];
    for (let left = count; left > 0 && machine.node !== null; left--) {
      const name = `change-${++this.#count}`;
      const input = `<crm_config><cluster_property_set id="o">${nvpair("o", name, "1")}</cluster_property_set></crm_config>`;
      let answered = false;
      machine.request("cib", { operation: "modify", scope: "crm_config", input }, (answer) => {
        answered = true;
        if (answer.ok) acknowledged.push(name);
      });
      this.cluster.runUntil(() => answered || machine.node === null, LIMIT_MS, 5);
    }
    return acknowledged;
  }

  await(what: string, condition: () => boolean): void {
    if (!this.cluster.runUntil(condition, LIMIT_MS))
      throw new Error(`${what} did not happen\n${this.cluster.log.slice(-40).join("\n")}`);
  }

  /** Mends the network, boots what is off, and waits until all is at rest. */
  meet(): void {
    const { cluster } = this;
    cluster.ring.heal();
    for (const machine of cluster.machines) if (machine.node === null) machine.powerOn();
    cluster.run(30_000);
    this.await("rest", () => whole(cluster));
  }

  /** Those of the names that the cluster has. */
  kept(names: string[]): string[] {
    const present = namesIn(this.cluster.machines[0]!.node!.cib);
    return names.filter((name) => present.includes(name));
  }

  /** The nodes of which the status says that their changes were discarded. */
  told(): string[] {
    return discardedIn(this.cluster.machines[0]!.node!.cib);
  }
}
