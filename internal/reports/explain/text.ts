import { english } from "../../foundations/messages/mod.ts";
import { actionLines } from "./actions.ts";
import type { Explanation } from "./explain.ts";
import type { NodeExplanation } from "./verdict.ts";

/** The explanations of a resource's instances. Those that share their cause get one paragraph. */
export function explanationsText(all: readonly Explanation[]): string[] {
  const alike = Map.groupBy(all, (one) => one.messages.shared ?? one);
  return [...alike.values()].flatMap((same, at) => {
    const one = same[0]!;
    const { shared } = one.messages;
    const lines = shared ? [english(shared), ...adviceLines(one)] : explanationText(one);
    return at === 0 ? lines : ["", ...lines];
  });
}

/** The explanation as lines for a person in a hurry: the answer first, the arithmetic last. */
export function explanationText(one: Explanation): string[] {
  return [
    one.summary,
    ...adviceLines(one),
    ...chainLines(one),
    ...actionLines(one.actions),
    ...one.nodes.flatMap(nodeLines),
  ];
}

function adviceLines({ remarks, to_change }: Explanation): string[] {
  return [
    ...remarks.map((remark) => `  ${remark}`),
    ...to_change.map((way) => `  to change that: ${way}`),
  ];
}

function chainLines({ chain }: Explanation): string[] {
  return chain.map((link, i) => {
    const by =
      link.constraint === null
        ? `its ${link.bundled ? "bundle" : "group"}`
        : `constraint '${link.constraint}'`;
    const place = `will ${link.promoted ? "be promoted" : "run"} ${link.on === null ? "nowhere" : `on ${link.on}`}`;
    const end = link.because === null ? "" : `, because of: ${link.because}`;
    const lead = i === 0 ? "  Must be with: " : "          then: ";
    const member = link.member === null ? "" : `, through its last member ${link.member}`;
    return `${lead}${link.resource} with ${link.with}${member} (${by}), which ${place}${end}`;
  });
}

const VERDICTS: Record<NodeExplanation["verdict"], string> = {
  chosen: "chosen",
  possible: "possible, not chosen",
  forbidden: "not allowed",
  unavailable: "not available",
};

function nodeLines(one: NodeExplanation): string[] {
  const why = one.why_not === null || one.why_not === "" ? "" : `: ${one.why_not}`;
  return [
    `  ${one.node}: ${VERDICTS[one.verdict]}${why}`,
    ...one.to_change.map((way) => `      to change that: ${way}`),
    `      score ${one.score}${one.reasons.length === 0 ? "" : ", the sum of"}`,
    ...one.reasons.map(({ score, because }) => `      ${score.padStart(11)}  ${because}`),
  ];
}
