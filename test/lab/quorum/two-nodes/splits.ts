/** The two nodes lose sight of each other for good. */
import { type Cluster, ensure } from "../../harness/checks.ts";
import { lab, must, until } from "../../harness/machines.ts";
import { startPcsd } from "./commands.ts";
import { dc, inSeconds, joined, moveGroup, other, type Situation, serves, sleep } from "./pair.ts";
import { holders, isOn, PAIR } from "./witness.ts";

const cut = (): unknown => lab("cut", "node2");

/** Who is on after the fencing, and the seconds until the first was off. */
async function duel(): Promise<{ left: string | undefined; took: number }> {
  const took = await until("a node is fenced", () => !PAIR.every(isOn), 90);
  // What the loser had asked of its device before it went may still arrive.
  await sleep(1);
  if (PAIR.some(isOn)) await serves();
  return { left: PAIR.find(isOn), took };
}

async function survives(node: string): Promise<string> {
  cut();
  const { left, took } = await duel();
  ensure(left === node, `${left ?? "nobody"} survives, not ${node}`);
  return `it survives, the other is off after ${inSeconds(took)}`;
}

/** The loser stays apart for longer than dc-deadtime, after which it could decide by itself. */
async function loserBoots({ fenced }: Cluster): Promise<string> {
  cut();
  const { left } = await duel();
  ensure(left !== undefined, "nobody survives");
  lab("boot", other(left));
  await sleep(35);
  ensure(fenced().length === 1, "fencing goes on");
  lab("heal", "node2");
  return `waits, joins ${inSeconds(await joined())} after the repair`;
}

export const SPLITS: Situation[] = [
  {
    name: "loser-boots",
    title: "the loser boots while still cut, healed 35 s later",
    fencings: 1,
    run: loserBoots,
  },
  {
    name: "priority-delay",
    title: "priority-fencing-delay=12s, cut: the group's node, which is not DC",
    properties: { "priority-fencing-delay": "12s" },
    home: () => other(dc()),
    fencings: 1,
    undisturbed: true,
    run: () => survives(holders()[0]!),
  },
  {
    name: "tie-breaker",
    title: "auto_tie_breaker, group on node2, cut: node1",
    fencings: 1,
    spoils: true,
    async run() {
      await startPcsd(PAIR);
      must("node1", "pcs cluster stop --all && pcs quorum update auto_tie_breaker=1");
      must("node1", "pcs cluster start --all --wait=150");
      await serves();
      await moveGroup("node2");
      return survives("node1");
    },
  },
];
