import { actionLines } from "./actions.ts";
import type { Explanation } from "./explain.ts";
import type { NodeExplanation } from "./verdict.ts";

/** The explanation as lines for a person in a hurry: the answer first, the arithmetic last. */
export function explanationText(one: Explanation): string[] {
  return [
    one.summary,
    ...one.remarks.map((remark) => `  ${remark}`),
    ...one.to_change.map((way) => `  to change that: ${way}`),
    ...chainLines(one),
    ...actionLines(one.actions),
    ...one.nodes.flatMap(nodeLines),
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
