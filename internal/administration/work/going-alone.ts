/** What `muster node lost` has to know of the cluster before it goes on without some nodes. */
import { knownAgent } from "../../foundations/cib/mod.ts";
import { type Facts, unseenNodes } from "../../reports/status/mod.ts";

/** Why these are not the nodes to go on without; null if they are. */
export function mistakeInLost(facts: Facts, names: readonly string[]): string | null {
  const unseen = unseenNodes(facts);
  for (const name of names) {
    const node = facts.nodes.find((each) => each.name === name);
    if (node === undefined || node.type === "bundle")
      return `'${name}' is not one of the nodes ${facts.nodes.map((each) => each.name).join(", ")}`;
    const isAbsent =
      node.type === "member" ? unseen.includes(name) : ["offline", "unclean"].includes(node.state);
    if (!isAbsent) return `${name} is not off: it is in the cluster`;
  }
  const unnamed = unseen.filter((name) => !names.includes(name));
  if (!facts.quorate && unnamed.length > 0)
    return `${unnamed.join(", ")} cannot be seen either, and could run the services. Name every node that is off, or bring that one back`;
  return null;
}

export interface Replicated {
  /** The promotable clone. */
  clone: string;
  /** Its agent finds out by itself whether an absent node may have newer data, and then waits. */
  waitsByItself: boolean;
}

/**
 * Without quorum, nothing shows what the other nodes have written since this one last heard of them. Most agents give a
 * promotion score to whatever copy they find, and the scheduler goes by that.
 */
export function replicatedServices({ quorate, resources }: Facts): Replicated[] {
  const promotable = resources.filter(({ replicas }) => replicas !== undefined && !quorate);
  return [...Map.groupBy(promotable, ({ parents }) => parents[0]!)].map(([clone, members]) => ({
    clone,
    waitsByItself: members.every(
      ({ agent }) => agent === "ocf:muster:postgresql" || knownAgent(agent).joinsByPromotion,
    ),
  }));
}
