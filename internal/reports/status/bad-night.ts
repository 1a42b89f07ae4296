/** The findings of the night on which most machines are gone, and of the morning after. */
import { shell } from "../../foundations/base/mod.ts";
import { type Message, nameList, say } from "../../foundations/messages/mod.ts";
import { finding, messagesOf, sentencesOf } from "./finding.ts";
import type { Facts, Finding } from "./model.ts";
import { decisionsNeeded } from "./replication.ts";

/** The cluster nodes that this node's ring does not see. */
export function unseenNodes({ nodes, ring }: Pick<Facts, "nodes" | "ring">): string[] {
  const isSeen = (name: string): boolean =>
    ring?.members.some((each) => each.name === name) ?? true;
  return nodes.flatMap(({ name, type }) => (type === "member" && !isSeen(name) ? name : []));
}

function reworded(found: Finding, words: { text?: Message; next?: Message }): Finding {
  return { ...found, ...sentencesOf({ ...messagesOf(found), ...words }, found.detail) };
}

export function withoutQuorum(facts: Facts): Finding {
  const found = finding("no-quorum", facts.seenFrom);
  const unseen = unseenNodes(facts);
  if (unseen.length === 0) return found;
  const text = say("no-quorum.unseen", { subject: facts.seenFrom, nodes: nameList(unseen) });
  // An arbitrator that answers, and gives this node no vote, has given it to the other side.
  if (facts.ring?.device?.connected) return reworded(found, { text });
  return {
    ...reworded(found, { text, next: say("no-quorum.lost") }),
    fix: shell`muster node lost ${unseen}`,
  };
}

/** Why the cluster does not run on this node, as far as the machine shows it. */
export function notRunning({ machine, seenFrom }: Facts): Finding {
  if (machine?.isBlank)
    return reworded(finding("stopped", seenFrom), {
      next: say("stopped.blank", { subject: seenFrom }),
    });
  const found = finding("stopped", seenFrom, ["cluster", "start"], machine?.lastError);
  return machine?.lastError ? reworded(found, { next: say("stopped.failed") }) : found;
}

export function* ofLostAddresses({ machine, seenFrom }: Facts): Generator<Finding> {
  if (machine?.lacks === undefined) return;
  const [lacks, has = "ADDRESS"] = [machine.lacks.join(", "), machine.has?.[0]];
  const command = shell`muster node address ${`${seenFrom}=${has}`}`;
  yield reworded(finding("address-changed", seenFrom, [], lacks), {
    next: say("address-changed.move", { command }),
  });
}

export function* ofGoingAlone(facts: Facts): Generator<Finding> {
  const unseen = unseenNodes(facts);
  if (facts.ring?.isAlone && unseen.length > 0)
    yield finding("alone", facts.seenFrom, [], unseen.join(", "));
  for (const { id, resource, node } of facts.withheld ?? []) {
    const command = ["constraint", "delete", id];
    const isServed = facts.resources.some(
      ({ parents, serving }) => parents.includes(resource) && serving,
    );
    // The agent may wait for an order of its own too, and one line should be enough.
    const ownOrders = decisionsNeeded(facts)
      .filter(
        ({ subject }) =>
          resource === facts.resources.find((each) => each.id === subject)?.parents[0],
      )
      .flatMap(({ lastResort }) => lastResort ?? []);
    const order = [shell`pcs ${command}`, ...ownOrders].join(" && ");
    const found = isServed
      ? reworded(finding("promotion-still-withheld", resource, command), {
          text: say("promotion-still-withheld.on", { subject: resource, node }),
        })
      : {
          ...reworded(finding("promotion-withheld", resource), {
            next: say("promotion-withheld.order", { node, order }),
          }),
          lastResort: order,
        };
    yield { ...found, nodes: [node] };
  }
}

/** Nodes that have lost the same changes share one finding. */
export function ofDiscarded({ discarded = [], seenFrom }: Facts): Finding[] {
  return [...Map.groupBy(discarded, ({ checkpoint }) => checkpoint)].map(([checkpoint, all]) => {
    const nodes = all.map(({ node }) => node);
    const keeper = all.find(({ node }) => node === seenFrom) ?? all[0]!;
    const found = reworded(finding("changes-discarded", checkpoint, [], keeper.edits), {
      text: say("changes-discarded.of", { nodes: nameList(nodes) }),
      next: say("changes-discarded.on", {
        node: keeper.node,
        id: `changes-discarded:${checkpoint}`,
      }),
    });
    return { ...found, nodes: [keeper.node], fix: shell`muster undo ${checkpoint}` };
  });
}
