/** What ocf:muster:postgresql publishes about a standby. The agent is in `cmd/postgresql`. */

export const HINDRANCES = [
  "starting",
  "connecting",
  "disconnected",
  "rewinding",
  "copying",
  "failing",
  // It streams, but lacks logical slots of the primary.
  "slots",
  // There is a primary, and the standby waits for an order.
  "diverged",
  "foreign",
  // There is no primary.
  "electable",
  "outdated",
  "waiting",
  "several",
  "missing",
] as const;

/** What the agent has noticed about a server that works. Each is an attribute `ID-REMARK`, whose value has the details. */
export const DATABASE_REMARKS = [
  "refuses",
  "mistake",
  "not-synchronous",
  "archive-fails",
  "displaced",
  "needs-restart",
  "slots-lost",
  "slots-stay",
  "slots-missing",
  "slots-unused",
] as const;

export type DatabaseRemark = (typeof DATABASE_REMARKS)[number];

/** Why a standby does not replicate. */
export interface Hindrance {
  step: (typeof HINDRANCES)[number];
  percent?: number;
  /** What has failed, such as `start` or `copy`. */
  task?: string;
  error?: string;
  /** What an order from the administrator has to name. */
  timeline?: string;
  /** Those that only this node has, if the agent could count them. */
  commits?: number;
  /** One of these nodes has to return; if there are none, all nodes have to answer. */
  needed?: string[];
  slots?: string[];
}

interface Measured {
  state: "in-sync" | "behind";
  evidence: string;
  lagBytes?: number;
  hindrance?: Hindrance;
}

type Attributes = (name: string) => string | undefined;

/** What the standby says of itself, if it has a problem. That counts before the primary's measurement, which can be older. */
export function ownWord(id: string, attribute: Attributes): Measured | undefined {
  const own = attribute(`${id}-state`);
  if (!own) return undefined;
  return { state: "behind", evidence: `${id}-state=${own}`, hindrance: hindranceOf(own) };
}

/** Whether this primary holds every commit back, because no standby is connected. */
export function holdsCommitsBack(id: string, attribute: Attributes): boolean {
  return attribute(`${id}-lag`) === "commits-wait";
}

export function measuredStandby(id: string, attribute: Attributes): Measured | undefined {
  const lag = attribute(`${id}-lag`);
  if (lag === undefined) return undefined;
  const evidence = `${id}-lag=${lag}`;
  const [, state, bytes] = /^(in-sync|behind) (\d+)$/.exec(lag) ?? [];
  const slots = attribute(`${id}-slots-missing`);
  if (state === "in-sync" && slots)
    return {
      state: "behind",
      evidence: `${id}-slots-missing=${slots}`,
      hindrance: { step: "slots", slots: slots.split(",") },
    };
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
      return { step, timeline: first, task: rest[0] ?? "", error: rest.slice(1).join(" ") };
    case "foreign":
    case "several":
    case "missing":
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
