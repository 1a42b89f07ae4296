/** Agents that write node attributes, as most real ones do, and the check that none of those outlives a fencing. */
import { statesOf, transientPairsOf } from "../../../../internal/foundations/cib/mod.ts";
import type { SimulatedCluster } from "../cluster.ts";
import { SeededRandom } from "../random.ts";
import { type Command, each, nothing, setting } from "../stage.ts";
import type { Deed } from "../world.ts";

/** The promotion score of the resource `p`. */
const SCORE = "master-p";

function write(cluster: SimulatedCluster, node: string, name: string, value: string | null): void {
  const machine = cluster.machine(node);
  // The agent's request takes a moment, and must not reach its engine in the midst of a step.
  cluster.queue.after(1, () => {
    if (machine.engine !== null) machine.request("attributeUpdate", { name, value, node }, nothing);
  });
}

/** From now on, each call of an agent for which there is a value writes that into an attribute. The result ends that. */
function writeAtCalls(
  cluster: SimulatedCluster,
  valueAt: (deed: Deed) => string | null,
): () => void {
  let isOn = true;
  cluster.world.listeners.push((deed) => {
    const value = isOn && deed.rc === null && deed.action !== "meta-data" ? valueAt(deed) : null;
    if (value === null) return;
    if (deed.action === "monitor" && isOnce(deed)) cluster.writingProbes += 1;
    write(cluster, deed.node, `${deed.resource}-called`, value);
  });
  return () => {
    isOn = false;
  };
}

const timeOf = ({ atMs }: Deed): string => `${Math.round(atMs)}`;
const isOnce = ({ meta }: Deed): boolean => !(Number(meta("interval")) > 0);
const hearsOfDemotion = ({ meta }: Deed): boolean =>
  meta("notify_type") === "post" && meta("notify_operation") === "demote";

/** With their monitors, the cluster would never come to rest: for that, see the command `agent-writes`. */
const HABITS: readonly ((deed: Deed) => string | null)[] = [
  () => null,
  (deed) => (hearsOfDemotion(deed) ? timeOf(deed) : null),
  // As ocf:heartbeat:pgsql does.
  (deed) => (hearsOfDemotion(deed) ? "0/3000060" : null),
  (deed) => (deed.resource === "p" && isOnce(deed) ? timeOf(deed) : null),
  (deed) => (["p", "c", "d1", "g1"].includes(deed.resource) && isOnce(deed) ? timeOf(deed) : null),
];

/** With random numbers of its own, so that a seed keeps its cluster and its faults. */
export function drawWriters(
  cluster: SimulatedCluster,
  seed: number,
  fail: (text: string) => void,
): void {
  const random = new SeededRandom(seed * 7919 + 3);
  writeAtCalls(cluster, random.pick(HABITS));
  keepScores(cluster, random.between(0, 1) === 0, fail);
}

/** A promoted instance raises its score. Some agents delete it when they stop, and others count on the reboot. */
function keepScores(
  cluster: SimulatedCluster,
  deletes: boolean,
  fail: (text: string) => void,
): void {
  let promotions = 0;
  const scores = new Map<string, string>();
  /** The scores that nodes had when they were last fenced. */
  const voided = new Map<string, string>();
  cluster.world.listeners.push(({ node, resource, action, rc }) => {
    if (resource !== "p" || rc !== 0) return;
    if (action === "stop" && deletes) write(cluster, node, SCORE, null);
    if (action !== "promote") return;
    scores.set(node, `${1000 + ++promotions}`);
    write(cluster, node, SCORE, scores.get(node)!);
  });
  cluster.onConfirmed.push((node, action) => {
    const score = scores.get(node);
    if (action !== "on" && score !== undefined && !cluster.world.undead.has(node))
      voided.set(node, score);
  });
  cluster.onScheduled.push((cib) => {
    for (const [node, score] of cib.get("have-quorum") === "1" ? voided : []) {
      // The device's answer may still wait for the ring, until the node has returned.
      if (!cluster.machine(node).engine?.hadQuorum) continue;
      const pairs = statesOf(cib, node)
        .filter((state) => Number(state.get("crmd")) > 0)
        .flatMap((state) => transientPairsOf(state));
      if (pairs.some((pair) => pair.get("name") === SCORE && pair.get("value") === score)) {
        voided.delete(node);
        fail(`${node} was fenced, and still has its old promotion score`);
      }
    }
  });
}

export const WRITER_COMMANDS: Readonly<Record<string, Command>> = {
  "agent-writes": ({ cluster }, resources) =>
    writeAtCalls(cluster, (deed) => (resources.includes(deed.resource) ? timeOf(deed) : null)),
  "program-writes": (stage, [name = "", ...words]) => {
    const { cluster } = stage;
    let isOn = true;
    const repeat = (node: string): void => {
      if (!isOn) return;
      write(cluster, node, "load", `${Math.round(cluster.elapsedMs)}`);
      cluster.queue.after(setting(words, "every") ?? 1_000, () => repeat(node));
    };
    return each(
      (machine) => repeat(machine.name),
      () => {
        isOn = false;
      },
    )(stage, [name]);
  },
};
