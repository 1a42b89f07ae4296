/** What an administrator does to a cluster of two. */
import { ensure } from "../../harness/checks.ts";
import { lab, must, on, until } from "../../harness/machines.ts";
import { allOnline, rest } from "../../harness/services.ts";
import { inSeconds, joined, type Situation, serves } from "./pair.ts";
import { node1Alone, waitsAlone } from "./power.ts";
import { PAIR } from "./witness.ts";

export async function startPcsd(nodes: string[]): Promise<void> {
  for (const node of nodes) must(node, "echo hacluster:lab | chpasswd; systemctl start pcsd");
  const auth = `pcs host auth ${nodes.join(" ")} -u hacluster -p lab`;
  await until("pcsd answers", () => on("node1", auth).ok, 90);
}

function timed(line: string): string {
  const begun = performance.now();
  must("node1", line);
  return inSeconds((performance.now() - begun) / 1000);
}

function ensureStopped(node: string): void {
  for (const unit of ["pacemaker", "corosync"])
    ensure(!on(node, `systemctl is-active ${unit}`).ok, `${unit} runs on at ${node}`);
}

function quorumIs(needed: number, expected: number): Promise<number> {
  const votes = new RegExp(`Expected votes: +${expected}\\b.*Quorum: +${needed}\\b`, "s");
  const isSo = (node: string): boolean => {
    const { out } = on(node, "corosync-quorumtool -s");
    return votes.test(out) && out.includes("2Node") === (expected === 2);
  };
  return until(`quorum is ${needed} of ${expected}`, () => PAIR.every(isSo), 20);
}

export const COMMANDS: Situation[] = [
  {
    name: "stop-all",
    title: "`pcs cluster stop --all`",
    fencings: 0,
    run: async () => {
      await startPcsd(PAIR);
      const took = timed("pcs cluster stop --all");
      PAIR.forEach(ensureStopped);
      return took;
    },
  },
  {
    name: "stop-all-one-off",
    title: "… while one node is off, which boots later",
    fencings: 1,
    run: async ({ fenced }) => {
      await startPcsd(PAIR);
      lab("kill", "node2");
      await until("node2 is fenced", () => fenced().length > 0, 60);
      await rest("node1");
      const { ok, out } = on("node1", "pcs cluster stop --all");
      ensure(!ok && out.includes("node2"), "the missing node is not named as an error");
      ensureStopped("node1");
      await waitsAlone("node2");
      return "the survivor stops wholly, the other waits";
    },
  },
  {
    name: "start-one",
    title: "start of one node only, `--wait=15`",
    fencings: 0,
    run: async () => {
      for (const node of PAIR.toReversed()) must(node, "systemctl stop pacemaker corosync");
      const { ok, out } = on("node1", "pcs cluster start --wait=15");
      const told = `"${out.trim().split("\n").at(-1)}"`;
      ensure(!ok, `${told} without quorum`);
      return told;
    },
  },
  {
    name: "expected-votes",
    title: "`pcs quorum expected-votes 1` on the node that waits",
    fencings: 1,
    run: async () => {
      await node1Alone();
      must("node1", "pcs quorum expected-votes 1");
      return `runs ${inSeconds(await serves())} later`;
    },
  },
  {
    name: "newer-configuration",
    title:
      "node2 stopped, changes on node1, which loses power; node2 boots, one change there, node1 boots",
    fencings: 0,
    run: async () => {
      must("node2", "systemctl stop pacemaker corosync");
      lab("kill", "node2");
      for (let i = 1; i <= 9; i++) must("node1", `crm_attribute -n mark -v first${i}`);
      const stored = "grep -q first9 /var/lib/pacemaker/cib/cib.xml";
      await until("it is stored", () => on("node1", stored).ok, 30);
      lab("kill", "node1");
      await waitsAlone("node2");
      must("node2", "crm_attribute -n mark -v second");
      lab("boot", "node1");
      await joined();
      await serves();
      const marks = PAIR.map((node) => must(node, "crm_attribute -n mark -G -q").trim());
      ensure(marks.join() === "first9,first9", `the nodes have ${marks}`);
      return "waits, then the higher epoch wins";
    },
  },
  {
    name: "third-node",
    title: "third node added live, removed again",
    fencings: 0,
    undisturbed: true,
    spoils: true,
    run: async ({ stack }) => {
      lab("add", stack);
      await startPcsd([...PAIR, "node3"]);
      const added = timed(
        "pcs cluster node add node3 addr=node3 addr=10.77.1.13 --start --wait=90",
      );
      await until("three are online", () => allOnline("node1", 3), 60);
      await quorumIs(2, 3);
      const removed = timed("pcs cluster node remove node3");
      await quorumIs(1, 2);
      return `two_node goes and comes back, quorum 2 of 3, then 1 of 2; ${added} and ${removed}`;
    },
  },
];
