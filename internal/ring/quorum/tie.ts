/** auto_tie_breaker_node. */
export type TieRule = "lowest" | "highest" | readonly number[];

/** Node ids: those of this partition, of the one before it, and of the last one that had quorum. */
export interface TieMembers {
  present: readonly number[];
  previous: readonly number[];
  lastQuorate: readonly number[];
}

/** Of two equal halves, is this the one that the tie breaker names? */
export function winsTie(rule: TieRule, { present, previous, lastQuorate }: TieMembers): boolean {
  if (rule === "lowest") return present.includes(Math.min(...lastQuorate));
  if (rule === "highest") return present.includes(Math.max(...lastQuorate));
  const decisive = rule.find((node) => present.includes(node) || previous.includes(node));
  return decisive !== undefined && present.includes(decisive);
}
