/** The two nodes lose sight of each other for good. */
import { type Cluster, ensure } from "../checks.ts";
import { install, lab, must, until } from "../machines.ts";
import { rest } from "../services.ts";
import {
  dc,
  inSeconds,
  joined,
  mend,
  moveGroup,
  other,
  type Situation,
  serves,
  sleep,
} from "./pair.ts";
import { holders, isOn, PAIR, promoted } from "./witness.ts";

const ROUNDS = 30;
const UNFENCED = { "stonith-enabled": "false" };
const TIE_BREAKER = "quorum auto_tie_breaker=1";
const cut = (): unknown => lab("cut", "node2");

function heal(): Promise<number> {
  lab("heal", "node2");
  return joined();
}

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

/** With the group on the DC and on the other node, and each node as DC. */
async function manyCuts(): Promise<string> {
  let [single, kept, seconds] = [0, 0, 0];
  for (let round = 1; round <= ROUNDS; round++) {
    const home = round % 2 === 0 ? dc() : other(dc());
    await moveGroup(home);
    cut();
    const { left, took } = await duel();
    if (left !== undefined) single++;
    if (left === home) kept++;
    seconds += took;
    await mend();
    if (round === ROUNDS / 2) {
      must(dc(), "systemctl stop pacemaker");
      await mend();
    }
    await serves();
  }
  const told = `one survives ${single} of ${ROUNDS} times (the group's node ${kept}), after ${inSeconds(seconds / ROUNDS)} on average`;
  ensure(single === ROUNDS, told);
  return told;
}

/** The loser stays apart for longer than dc-deadtime, after which it could decide by itself. */
async function loserBoots({ fenced }: Cluster, repair: () => Promise<number>): Promise<string> {
  const { left } = await duel();
  ensure(left !== undefined, "nobody survives");
  lab("boot", other(left));
  await sleep(35);
  ensure(fenced().length === 1, "fencing goes on");
  return `waits, joins ${inSeconds(await repair())} after the repair`;
}

/** A firewall on node2, which outlasts a boot. */
const DEAF = `table ip deaf {
  chain in { type filter hook input priority 0; ip saddr { 10.77.0.11, 10.77.1.11 } drop; }
}
`;

const handOver = (policy: string): Situation => ({
  name: `tie-breaker-${policy}`,
  title: `auto_tie_breaker, fencing disabled, \`no-quorum-policy=${policy}\`, token 10 s, cut`,
  setup: `totem token=10000 ${TIE_BREAKER}`,
  properties: { ...UNFENCED, "no-quorum-policy": policy },
  home: () => "node2",
  fencings: 0,
  run: async () => {
    cut();
    const moved = (): boolean => `${holders()} ${promoted()}` === "node1 node1";
    return `only node1 runs it ${inSeconds(await until("moved", moved, 90))} after the cut`;
  },
});

export const CUTS: Situation[] = [
  {
    name: "cuts",
    title: `both links cut, no delay set, ${ROUNDS} times (away: all of them and the moves between)`,
    fencings: ROUNDS,
    run: manyCuts,
  },
];

export const SPLITS: Situation[] = [
  {
    name: "loser-boots",
    title: "the loser boots while still cut, healed 35 s later",
    fencings: 1,
    run: (cluster) => {
      cut();
      return loserBoots(cluster, heal);
    },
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
    name: "device-delay",
    title: "pcmk_delay_base=6s on one device, cut: the protected node",
    device: { pcmk_delay_base: "6s" },
    home: () => "node2",
    fencings: 1,
    undisturbed: true,
    run: () => survives("node2"),
  },
  {
    name: "one-direction",
    title: "cut in one direction, the loser boots, healed 35 s later",
    fencings: 1,
    run: (cluster) => {
      install(["node2"], "/etc/nftables.conf", DEAF);
      must("node2", "systemctl enable --now nftables");
      return loserBoots(cluster, () => {
        must("node2", "systemctl disable --now nftables");
        return joined();
      });
    },
  },
  {
    name: "split-unfenced",
    title: "fencing disabled, cut 20 s, healed",
    properties: UNFENCED,
    fencings: 0,
    splitBrain: true,
    run: async () => {
      cut();
      await sleep(20);
      ensure(holders().length === 2, "one side does not run the group");
      lab("heal", "node2");
      const took = await until("one promoted at most", () => promoted().length < 2, 90);
      await mend();
      await serves();
      return `both run all; two promoted for ${inSeconds(took)} after the heal`;
    },
  },
  {
    name: "cut-devices-broken",
    title: "cut 25 s while the fence devices are broken",
    fencings: 0,
    undisturbed: true,
    spoils: true,
    run: async () => {
      lab("fencing", "broken");
      cut();
      await sleep(25);
      return `joined ${inSeconds(await heal())} after the heal`;
    },
  },
  {
    name: "tie-breaker",
    title: "auto_tie_breaker, group on node2, cut: node1",
    setup: TIE_BREAKER,
    home: () => "node2",
    fencings: 1,
    run: () => survives("node1"),
  },
  {
    name: "tie-breaker-freeze",
    title: "auto_tie_breaker, fencing disabled, `no-quorum-policy=freeze`, cut",
    setup: TIE_BREAKER,
    properties: { ...UNFENCED, "no-quorum-policy": "freeze" },
    home: () => "node2",
    fencings: 0,
    splitBrain: true,
    run: async () => {
      cut();
      await until("node1 runs the group", () => holders().includes("node1"), 60);
      await rest("node1");
      await sleep(5);
      ensure(holders().length === 2, "the frozen side stopped the group");
      return "both run it";
    },
  },
  handOver("stop"),
  handOver("demote"),
];
