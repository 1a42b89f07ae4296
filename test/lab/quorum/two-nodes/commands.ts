/** What an administrator does to a cluster of two. */
import { ensure } from "../../harness/checks.ts";
import { lab, must, on, until } from "../../harness/machines.ts";
import { allOnline, rest } from "../../harness/services.ts";
import { inSeconds, type Situation, serves, sleep } from "./pair.ts";
import { holders, PAIR } from "./witness.ts";

/** For longer than dc-deadtime, after which a node decides by itself. */
async function waitsAlone(node: string): Promise<void> {
  lab("boot", node);
  await sleep(30);
  ensure(holders().length === 0, `${node} does not wait for the other`);
}

async function node1Alone(): Promise<void> {
  for (const node of PAIR) lab("kill", node);
  await waitsAlone("node1");
}

async function startPcsd(nodes: string[]): Promise<void> {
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
    name: "unblock",
    title: "`pcs quorum unblock` on the node that waits",
    fencings: 0,
    run: async () => {
      await node1Alone();
      ensure(!on("node1", "pcs quorum unblock").ok, "does not ask for --yes");
      const begun = performance.now();
      must("node1", "pcs quorum unblock --yes");
      await serves(60);
      return `asks for --yes, done and running after ${inSeconds((performance.now() - begun) / 1000)}`;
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
