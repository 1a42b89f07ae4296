/** The faults of a pair with a quorum device. Each tells who survived, and the client's outage. */
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { lab, must, Probe, seenTwice, until } from "../../harness/machines.ts";
import { allOnline, VIP } from "../../harness/services.ts";
import { ARBITRATOR, hasVote, holder, PAIR, settle } from "./site.ts";

/** Time in which a wrong second fencing would show. */
const AFTERMATH_MS = 3_000;

/** `act` may return seconds without service that the client cannot see. */
async function watched(
  cluster: Cluster,
  fenced: string[],
  act: () => Promise<unknown>,
): Promise<string> {
  const probe = await Probe.start(VIP);
  try {
    const unserved = await act();
    await Bun.sleep(AFTERMATH_MS);
    const outage = Math.max(await probe.end(), Number(unserved ?? 0));
    const [seen, twice] = [cluster.fenced().join(", "), seenTwice(PAIR)];
    ensure(seen === fenced.map((node) => `reboot ${node}`).join(", "), `fenced: ${seen}`);
    ensure(twice.length === 0, twice.join(", "));
    const left = PAIR.filter((node) => !fenced.includes(node));
    return `${left.length === 2 ? "both" : left.join()}, ${outage.toFixed(1)} s`;
  } finally {
    probe.stop();
  }
}

/** `victim` has the address, and must be the one that is fenced. */
function loss(name: string, victim: string, strike: string[], mend: string[] = []): Check {
  const survivor = PAIR.find((node) => node !== victim)!;
  const run = async (cluster: Cluster): Promise<string> => {
    await settle(victim);
    const result = await watched(cluster, [victim], async () => {
      lab(...strike);
      const seconds = await until(
        "the address fails over",
        () => holder().join() === survivor,
        90,
        50,
      );
      // The kernel of a frozen machine still answers the client.
      return strike[0] === "freeze" ? seconds : 0;
    });
    if (mend.length > 0) lab(...mend);
    lab("boot", victim);
    return result;
  };
  return { name, run };
}

export const FAULTS: Check[] = [
  loss("cut-between", "node2", ["block", "node1", "node2"], ["unblock", "node1", "node2"]),
  loss("cut-from-all", "node1", ["cut", "node1"], ["heal", "node1"]),
  loss("death", "node2", ["kill", "node2"]),
  loss("hung-first-node", "node1", ["freeze", "node1"]),
  {
    name: "arbitrator-goes-and-comes",
    async run(cluster) {
      await settle("node2");
      return watched(cluster, [], async () => {
        lab("kill", ARBITRATOR);
        await until("the vote is gone", () => !PAIR.some(hasVote), 60, 1000);
        lab("boot", ARBITRATOR);
        await until("the vote is back", () => PAIR.every(hasVote), 60, 1000);
      });
    },
  },
  {
    name: "rolling-restart",
    async run(cluster) {
      await settle("node2");
      return watched(cluster, [], async () => {
        for (const node of ["node2", "node1"]) {
          must(node, "pcs cluster stop");
          await until("the other has the address", () => holder().some((n) => n !== node), 60);
          must(node, "pcs cluster start");
          await until("it is back", () => allOnline(node, 2) && hasVote(node), 120, 1000);
        }
      });
    },
  },
];
