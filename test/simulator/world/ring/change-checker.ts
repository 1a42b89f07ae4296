import type { Violation } from "./checker.ts";
import type { Plan } from "./conf.ts";
import type { SimNode } from "./node.ts";
import { whole } from "./scenario.ts";
import type { World } from "./world.ts";

/**
 * Healthy nodes are members of every ring that one of them has seen since its mark. One that misses a
 * ring's last token may be told as left and joined in the next: that is excused only under faults.
 */
export function healthyLeft(marks: ReadonlyMap<SimNode, number>, faults: boolean): Violation[] {
  const healthy = [...marks.keys()].map((node) => node.id);
  return [...marks].flatMap(([node, mark]) =>
    node.seen.slice(mark).flatMap((seen) => {
      if (seen.type !== "ring") return [];
      return healthy
        .filter((id) => !(faults ? seen.members : seen.came).includes(id))
        .map((id) => ({
          rule: "healthy-left",
          text: `node ${node.id} lost ${id} in ${seen.ring}`,
        }));
    }),
  );
}

/** Empty when there is one ring of all nodes, with the plan's votes, links and token on each. */
export function notAsPlanned(world: World, plan: Plan): Violation[] {
  const split = whole(world);
  if (split !== null) return [{ rule: "stabilisation", text: split }];
  const count = plan.nodes.length;
  const needed = plan.twoNode ? 1 : Math.floor(count / 2) + 1;
  return [...world.up.values()].flatMap(({ id, member }) => {
    const told = member.lastQuorum;
    const rules: [string, unknown, unknown][] = [
      ["votes", [told?.expectedVotes, told?.neededVotes, told?.quorate], [count, needed, true]],
      ["votes", [told?.highestExpected, told?.totalVotes], [count, count]],
      ["links", member.config.settings.links.map(({ link }) => link), plan.links],
      ["token", member.stack.totem.settings.token, plan.totem["token"]],
    ];
    return rules
      .filter(([, is, wanted]) => String(is) !== String(wanted))
      .map(([rule, is, wanted]) => ({ rule, text: `node ${id} has ${is}, not ${wanted}` }));
  });
}
