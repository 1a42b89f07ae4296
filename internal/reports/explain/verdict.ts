import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { formatScore, INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { english, type Message, say } from "../../foundations/messages/mod.ts";
import type { Cause, Spot } from "./cause.ts";
import { hindrancesOf } from "./hindrances.ts";
import { bansOf, nodeObstacle } from "./obstacles.ts";
import { traced } from "./root-cause.ts";
import { because } from "./words.ts";

/** A node's score for a resource, its reasons, and what would make the cluster choose the node. */
export interface NodeExplanation {
  node: string;
  score: string;
  verdict: "chosen" | "possible" | "forbidden" | "unavailable";
  /** Why it does not go there; null for the node it goes to, and where no reason is known. */
  why_not: string | null;
  /** What keeps it off the node, for programs. */
  causes: { code: string; values: object }[];
  /** Other instances of its clone have taken what the node may have. */
  full: boolean;
  /** Commands that change the verdict when all are run in this order. */
  to_change: string[];
  reasons: { score: string; because: string }[];
}

/** The same, before its messages become sentences. */
export interface NodeVerdict extends Omit<NodeExplanation, "why_not" | "to_change" | "reasons"> {
  why_not: Message | null;
  to_change: Message[];
  reasons: { score: string; because: Message }[];
}

/** Without advice, which costs far more. */
export function explainNode(spot: Spot): NodeVerdict {
  const { working, resource, node } = spot;
  const records = working.reasons?.of(resource, node).filter((one) => one.delta !== 0) ?? [];
  const [verdict, whyNot, causes = []] = verdictOf(spot);
  return {
    node: node.name,
    score: formatScore(resource.allowed.score(node, -INFINITY_SCORE)),
    verdict,
    why_not: whyNot,
    causes: causes.map(({ code, values = {} }) => ({ code, values })),
    full: records.some(({ reason }) => reason.kind === "instance-limit"),
    to_change: [],
    reasons: records
      .map(({ delta, reason }) => ({
        score: formatScore(delta),
        because: because(reason),
      }))
      .filter(isNoRepeatedBan),
  };
}

type Reason = NodeVerdict["reasons"][number];

/** Each instance of a clone bans all others again. */
function isNoRepeatedBan(reason: Reason, index: number, all: Reason[]): boolean {
  const before = all[index - 1];
  return before?.score !== "-INFINITY" || english(before.because) !== english(reason.because);
}

function verdictOf(spot: Spot): [NodeExplanation["verdict"], Message | null, Cause[]?] {
  const { working, resource, node } = spot;
  const chosen = resource.assignedTo;
  if (node === chosen) return ["chosen", null];
  const obstacle = nodeObstacle(working, node);
  if (obstacle !== null) return ["unavailable", traced(working, resource, [obstacle]), [obstacle]];
  const bans = bansOf(spot);
  if (bans.length > 0) return ["forbidden", traced(working, resource, bans), bans];
  if (chosen === null || !resource.managed) {
    const hindrances = hindrancesOf(working, resource);
    return ["forbidden", traced(working, resource, hindrances), hindrances];
  }
  const [score, best] = [resource.allowed.score(node), resource.allowed.score(chosen)];
  if (score < best)
    return [
      "possible",
      say("explain.scores-less", { node: chosen.name, score: formatScore(best) }),
    ];
  if (score > best) return ["possible", null];
  const tie = byStrategy(working) ?? say("explain.wins-tie");
  return ["possible", say("explain.same-score", { node: chosen.name, tie })];
}

/** Why a node wins a tie; null where the number of its resources decides. */
export function byStrategy({ config: { placementStrategy } }: WorkingSet): Message | null {
  if (placementStrategy !== "minimal" && placementStrategy !== "balanced") return null;
  return say("explain.by-strategy", { strategy: placementStrategy });
}
