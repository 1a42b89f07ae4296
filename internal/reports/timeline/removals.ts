/** Nodes that were removed from the cluster. That cancels a fencing which is due. */
import { type Message, say } from "../../foundations/messages/mod.ts";
import type { Change } from "./changes.ts";
import type { Facts } from "./facts.ts";
import type { Gap } from "./gaps.ts";
import type { Loss } from "./losses.ts";
import { rejoinedMs } from "./rejoining.ts";
import type { Setting } from "./settings.ts";

/** The entry of a member, or the connection to a remote node. */
function defines({ name, value }: Setting, node: string): boolean {
  const words = value.split(" ");
  if (name === `resource ${node}`) return words.includes("type=remote");
  return (
    /^node \S+$/.test(name) && words.includes(`uname=${node}`) && !words.includes("type=remote")
  );
}

function removalsOf(node: string, { changes }: Facts): Change[] {
  return changes.filter(({ edits }) =>
    edits.some(({ setting, old }) => setting === null && old !== null && defines(old, node)),
  );
}

/** And not added again. */
export function isRemoved(node: string, facts: Facts): boolean {
  return (
    removalsOf(node, facts).length > 0 &&
    !facts.settings.values().some((setting) => defines(setting, node))
  );
}

/** What to tell of these gaps if their node was removed while it was lost and not fenced. */
export function unfencedRemoval(
  gaps: Gap[],
  facts: Facts,
): { steps: { atMs: number; message: Message }[]; remedy: Message[] } | null {
  const loss = gaps.flatMap(({ ending }) => (ending.how === "loss" ? ending.loss : []))[0];
  const removal = loss && removalDuring(loss, facts);
  if (loss === undefined || removal === undefined) return null;
  const { node } = loss;
  const stranded = gaps.filter((gap) => gap.node === node);
  if (stranded.length === 0) return null;
  const started = stranded.filter(({ toMs, after }) => toMs !== null && after !== node);
  const names = (some: Gap[]): string[] => [...new Set(some.map(({ resource }) => resource))];
  const steps = [
    { atMs: removal.atMs, message: say("removed-node", { author: removal.who, node }) },
  ];
  if (started.length > 0) {
    const count = names(started).length > 1 ? "several" : "one";
    steps.push({
      atMs: Math.max(...started.map(({ toMs }) => toMs!)),
      message: say(`${count}-started-unfenced`, { resources: names(started), node }),
    });
  }
  const danger = say("removed-unfenced", { node, resources: names(stranded) });
  return { steps, remedy: isRemoved(node, facts) ? [danger] : [] };
}

function removalDuring(loss: Loss, facts: Facts): Change | undefined {
  const backMs = rejoinedMs(loss, facts) ?? Infinity;
  const within = ({ atMs }: { atMs: number }): boolean => atMs >= loss.silentMs && atMs < backMs;
  const isFenced = facts.losses.some(
    (each) => each.node === loss.node && each.fenced && within(each),
  );
  return isFenced ? undefined : removalsOf(loss.node, facts).find(within);
}
