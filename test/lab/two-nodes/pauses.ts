/** Troubles of the network that must cost nobody anything. */
import { ensure } from "../checks.ts";
import { lab, on, pauseNetwork } from "../machines.ts";
import { allOnline } from "../services.ts";
import { type Situation, sleep } from "./pair.ts";
import { PAIR } from "./witness.ts";

const ring = (): string | undefined =>
  /Ring ID:.*/.exec(on("node1", "corosync-quorumtool -s").out)?.[0];

/** Waits out the consensus timeout (1.2 tokens) after the trouble, and the time to fence. */
async function borne(trouble: () => Promise<void>, tokenS = 3): Promise<string> {
  const before = ring();
  await trouble();
  await sleep(2.2 * tokenS + 2);
  ensure(
    PAIR.every((node) => allOnline(node, 2)),
    "a node was lost",
  );
  return ring() === before ? "nothing" : "a new ring of both";
}

const HARMLESS = { fencings: 0, undisturbed: true };

export const PAUSES: Situation[] = [
  {
    name: "one-link",
    title: "one of two links cut, 6 s",
    ...HARMLESS,
    run: () =>
      borne(async () => {
        lab("cut", "node2", "0");
        await sleep(6);
        lab("heal", "node2", "0");
      }),
  },
  ...[1, 1.3, 2, 3].map((seconds) => ({
    name: `pause-${seconds}`,
    title: `both links cut, ${seconds} s`,
    ...HARMLESS,
    run: () => borne(() => pauseNetwork(PAIR, seconds)),
  })),
  {
    name: "pause-6",
    title: "both links cut, 6 s, `token: 10000`",
    setup: "totem token=10000",
    ...HARMLESS,
    run: () => borne(() => pauseNetwork(PAIR, 6), 10),
  },
  ...[1.5, 2.5].map((seconds) => ({
    name: `pause-${seconds}-unfenced`,
    title: `both links cut, ${seconds} s, fencing disabled`,
    properties: { "stonith-enabled": "false" },
    ...HARMLESS,
    run: () => borne(() => pauseNetwork(PAIR, seconds)),
  })),
];
