/** What ocf:muster:postgresql publishes about a standby. The words are those of `set_state` and `publish_scores` in the agent. */

export const HINDRANCES = [
  "starting",
  "connecting",
  "disconnected",
  "rewinding",
  "copying",
  "failing",
  // There is a primary, and the standby waits for an order.
  "diverged",
  "foreign",
  // There is no primary.
  "electable",
  "outdated",
  "waiting",
  "several",
] as const;

/** Why a standby does not replicate. */
export interface Hindrance {
  step: (typeof HINDRANCES)[number];
  percent?: number;
  error?: string;
  /** What an order from the administrator has to name. */
  timeline?: string;
  /** Those that only this node has, if the agent could count them. */
  commits?: number;
  /** One of these nodes has to return; if there are none, all nodes have to answer. */
  needed?: string[];
}

export interface Measured {
  state: "in-sync" | "behind";
  evidence: string;
  lagBytes?: number;
  hindrance?: Hindrance;
}

/** The standby's own word counts before the primary's, which can be one monitor old. */
export function measuredStandby(
  id: string,
  attribute: (name: string) => string | undefined,
): Measured {
  const [own, lag = ""] = [attribute(`${id}-state`), attribute(`${id}-lag`)];
  if (own) return { state: "behind", evidence: `${id}-state=${own}`, hindrance: hindranceOf(own) };
  const evidence = `${id}-lag=${lag}`;
  const [, state, bytes] = /^(in-sync|behind) (\d+)$/.exec(lag) ?? [];
  return state === "in-sync" || state === "behind"
    ? { state, evidence, lagBytes: Number(bytes) }
    : { state: "behind", evidence, hindrance: { step: "disconnected" } };
}

function hindranceOf(state: string): Hindrance {
  const [step, first = "", ...rest] = state.split(" ");
  switch (step) {
    case "starting":
    case "connecting":
    case "rewinding":
    case "electable":
    case "outdated":
      return { step };
    case "copying":
      return { step, percent: Number(first) || 0 };
    case "failing":
      return { step, error: `${first}: ${rest.join(" ")}` };
    case "foreign":
    case "several":
      return { step, timeline: first };
    case "diverged":
      return {
        step,
        timeline: first,
        ...(/^\d+$/.test(rest[0] ?? "") && { commits: Number(rest[0]) }),
      };
    case "waiting":
      return { step, timeline: first, needed: rest[0]?.split(",") ?? [] };
    default:
      return { step: "disconnected" };
  }
}
