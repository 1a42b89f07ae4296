import type { Resource, WorkingSet } from "../../engine/scheduler/mod.ts";
import { type Message, nameList, say } from "../../foundations/messages/mod.ts";
import { resourceName } from "../forecast/mod.ts";
import { lastFailure } from "./words.ts";

/** One sentence for all instances of a clone that the same failure has blocked, each on its own node. */
export function blockedAlike(
  working: WorkingSet,
  instances: readonly Resource[],
): Map<Resource, Message> {
  const blocked = instances.flatMap((instance) => {
    const [node, second] = instance.activeOn;
    const isBlocked = instance.blocked && instance.failed && node && !second;
    const failure = isBlocked && lastFailure(working, instance, node);
    return failure ? { ...failure, instance, node: node.name } : [];
  });
  // An agent's reason may name a process or a time.
  const alike = Map.groupBy(
    blocked,
    ({ instance, task, result }) =>
      `${resourceName(instance)} ${task} ${result.replace(/\d+/g, "")}`,
  );
  const sentences = new Map<Resource, Message>();
  for (const same of alike.values().filter(({ length }) => length > 1)) {
    const { instance, task, result } = same[0]!;
    const sentence = say("explain.blocked-alike", {
      resource: resourceName(instance),
      nodes: nameList(same.map(({ node }) => node).sort()),
      task,
      reason: result,
    });
    for (const each of same) sentences.set(each.instance, sentence);
  }
  return sentences;
}
