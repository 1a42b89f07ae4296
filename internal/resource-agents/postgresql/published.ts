/** What the agent tells the status, in node attributes. Nodes of earlier releases read the same texts. */

export const HINDRANCES = [
  "starting",
  "connecting",
  "disconnected",
  "stalled",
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
  "listens-on",
  "not-synchronous",
  "archive-fails",
  "displaced",
  "disk-fills",
  "needs-restart",
  "old-program",
  "lacks-programs",
  "limit-raised",
  "slots-lost",
  "slots-stay",
  "slots-missing",
  "slots-unused",
] as const;

export type DatabaseRemark = (typeof DATABASE_REMARKS)[number];

/** The value of the remark `listens-on`, which is empty for `*`. `bindsAhead`: the kernel lets it bind an address that has yet to arrive. */
export function listeningText(setting: string, bindsAhead: boolean): string {
  const addresses = setting.split(",").map((each) => each.trim());
  return addresses.includes("*") ? "" : `${addresses.join(",")}${bindsAhead ? BINDS_AHEAD : ""}`;
}

const BINDS_AHEAD = " with ip_nonlocal_bind";

/** Whether a server with that remark takes connections at an address that arrives after its start. */
export function listensOn(text: string, address: string): boolean {
  const addresses = text.replace(BINDS_AHEAD, "").split(",");
  return (
    addresses.includes(address.includes(":") ? "::" : "0.0.0.0") ||
    (text.endsWith(BINDS_AHEAD) && addresses.includes(address))
  );
}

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

/** The value of the attribute `ID-state`. */
export function stateText(hindrance: Hindrance): string {
  const { step, percent, timeline, task, error, commits, needed } = hindrance;
  const count = step === "diverged" ? (commits ?? "unknown") : undefined;
  const words = [step, percent, timeline, task, error, count, needed?.join(",")];
  return words.filter((word) => word !== undefined && word !== "").join(" ");
}

export function hindranceOf(state: string): Hindrance {
  const [step, first = "", ...rest] = state.split(" ");
  switch (step) {
    case "starting":
    case "connecting":
    case "stalled":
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
