/** Machines lose their power and come back. */
import { ensure } from "../../harness/checks.ts";
import { lab, must, on } from "../../harness/machines.ts";
import { inSeconds, joined, type Situation, serves, sleep } from "./pair.ts";
import { holders, PAIR } from "./witness.ts";

/** For longer than dc-deadtime, after which a node decides by itself. */
export async function waitsAlone(node: string): Promise<void> {
  lab("boot", node);
  await sleep(30);
  ensure(holders().length === 0, `${node} does not wait for the other`);
}

export async function node1Alone(): Promise<void> {
  for (const node of PAIR) lab("kill", node);
  await waitsAlone("node1");
}

export const POWER: Situation[] = [
  {
    name: "boots-alone",
    title: "both lose power, node1 boots alone",
    fencings: 0,
    run: async () => {
      await node1Alone();
      const { out } = on("node1", "corosync-quorumtool -s");
      ensure(out.includes("Activity blocked"), 'waits, but does not say "Activity blocked"');
      return "waits";
    },
  },
  {
    name: "unblock",
    title: "… then `pcs quorum unblock`",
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
    name: "only-corosync",
    title: "… or the other has started only corosync",
    fencings: 0,
    run: async () => {
      must("node2", "systemctl disable pacemaker");
      await node1Alone();
      lab("boot", "node2");
      await sleep(20);
      ensure(must("node1", "crm_mon -1").includes("node2: pending"), "node2 is not pending");
      const meanwhile = holders().length === 0 ? "nothing runs" : "the group runs";
      must("node2", "systemctl enable --now pacemaker");
      await joined();
      return `"pending", ${meanwhile}; joins with its engine`;
    },
  },
];
