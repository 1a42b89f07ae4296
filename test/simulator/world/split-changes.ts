/** Both sides of a split are changed, one is fenced, and they meet again: whose changes are left? */
import { DISCARDED_ATTRIBUTE } from "../../../internal/foundations/cib/mod.ts";
import { type Element, printXml } from "../../../internal/foundations/xml/mod.ts";
import { Checkers, whole } from "./checkers.ts";
import { type ClusterOptions, SimulatedCluster } from "./cluster.ts";
import { monitor, nvpair, primitive } from "./configuration.ts";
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

const namesIn = (cib: Element): string[] =>
  cib.descendants("nvpair").map((pair) => pair.get("name") ?? "");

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
    const states = this.cluster.machines[0]!.node!.cib.descendants("node_state");
    return states
      .filter((state) => namesIn(state).includes(DISCARDED_ATTRIBUTE))
      .map((state) => state.get("uname")!);
  }
}

/** Several splits in a row, from one seed. Gives what went wrong. */
export function simulateSplitChanges(seed: number, rounds: number): string[] {
  const nodes = seed % 3 === 0 ? 3 : 2;
  const site = new SplitCluster({ nodes, seed, twoNode: nodes === 2, packets: seed % 4 === 0 });
  const wrong: string[] = [];
  for (let round = 1; round <= rounds && wrong.length === 0; round++)
    wrong.push(...playRound(site).map((text) => `seed ${seed}, round ${round}: ${text}`));
  return [...wrong, ...site.checkers.all];
}

function playRound(site: SplitCluster): string[] {
  const { cluster } = site;
  const { machines, random } = cluster;
  const upTo = (most: number): number => random.between(0, most);
  // Of two nodes, the one with the lower id survives.
  const loser = machines[machines.length === 2 ? 1 : upTo(2)]!;
  const others = machines.filter((machine) => machine !== loser);
  const survivor = others[0]!;
  const mustStay = site.change(machines[upTo(machines.length - 1)]!, upTo(2));
  const logBefore = cluster.log.length;
  cluster.fencingMs = 8_000;
  cluster.ring.partition([[loser.nodeId], others.map(({ nodeId }) => nodeId)]);
  const mustGo = site.change(loser, upTo(4));
  mustStay.push(...site.change(survivor, upTo(1)));
  site.await("the fencing", () => loser.node === null);
  cluster.run(2_000);
  mustStay.push(...site.change(survivor, upTo(2)));
  const interlude = upTo(3);
  if (interlude === 1) for (const machine of others) machine.powerOff();
  if (interlude === 2) {
    survivor.killEngine();
    survivor.startEngine();
  }
  if (interlude === 3) {
    loser.powerOn();
    cluster.run(5_000);
    mustGo.push(...site.change(loser, upTo(3)));
  }
  site.meet();
  return [...site.checkers.all, ...judge(site, loser, mustStay, mustGo, logBefore)];
}

function* judge(
  site: SplitCluster,
  loser: Machine,
  mustStay: string[],
  mustGo: string[],
  logBefore: number,
): Iterable<string> {
  const { cluster } = site;
  if (new Set(cluster.machines.map(({ node }) => printXml(node!.cib))).size > 1)
    yield "the CIBs differ";
  if (site.kept(mustStay).length < mustStay.length) yield "a change of the survivor is lost";
  if (site.kept(mustGo).length > 0) yield "the copy of the fenced node has won";
  const logged = cluster.log.slice(logBefore).some((line) => line.includes("are discarded"));
  const lost = mustGo.length > 0;
  if (logged !== lost) yield `${mustGo.length} changes are lost, logged: ${logged}`;
  if (site.told().includes(loser.name) !== lost) yield `the status is wrong about ${loser.name}`;
  const checkpoint = loser.disk.discarded.at(-1);
  if (mustGo.some((name) => checkpoint === undefined || !namesIn(checkpoint).includes(name)))
    yield "the discarded changes are not in a checkpoint";
}
