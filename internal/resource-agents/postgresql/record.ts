/**
 * The record of the last promotion. It is a cluster property, so it outlasts a power cut. Only the primary, or the node
 * that becomes it, writes it. Nodes of 0.5.0 read and write the same text.
 */
export interface Promotion {
  /** The identifier of the database system. */
  system: string;
  /** The timeline that the promotion began, or was about to begin. */
  timeline: number;
  primary: string;
  /** The last timeline that may have begun without all acknowledged commits. */
  unproven: number;
  /** sync: each acknowledged commit is on two of the holders. */
  mode: "sync" | "async";
  holders: string[];
}

/** Null before the first promotion. */
export function parsePromotion(text: string): Promotion | null {
  const [system, timeline, primary = "", unproven, mode, holders = ""] = text.trim().split(/\s+/);
  if (!system) return null;
  return {
    system,
    timeline: Number(timeline) || 0,
    primary,
    unproven: Number(unproven) || 0,
    mode: mode === "sync" ? "sync" : "async",
    holders: listOf(holders.split(",")),
  };
}

export function promotionText(record: Promotion | null): string {
  if (record === null) return "";
  const { system, timeline, primary, unproven, mode, holders } = record;
  return `${system} ${timeline} ${primary} ${unproven} ${mode} ${holders.join(",")}`;
}

/** Lists of nodes are sorted, so that equal ones have the same text. */
export function listOf(nodes: readonly string[]): string[] {
  return [...new Set(nodes)].filter((node) => node !== "").sort();
}
