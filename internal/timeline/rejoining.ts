/** Whether a lost node is part of the cluster again. Its engine may well run while it is cut off. */
import type { Facts } from "./facts.ts";
import type { Loss } from "./losses.ts";

const QUORUM = /^Quorum (acquired|lost) \((\d+) /;
const LEADER = /^Designated Controller is (\S+)/;

/** When it first had quorum together with another node; null if the logs do not show that. */
export function rejoinedMs({ node, backMs, remote }: Loss, { lines }: Facts): number | null {
  // A remote node is back by its connection.
  if (backMs === null || remote) return backMs;
  let quorate = false;
  for (const { atMs, node: writer, text } of lines) {
    if (atMs < backMs) continue;
    const [, turn, members] = (writer === node && QUORUM.exec(text)) || [];
    if (turn !== undefined) quorate = turn === "acquired";
    if (!quorate) continue;
    const leader = LEADER.exec(text)?.[1] ?? "nobody";
    const sharesLeader = leader !== "nobody" && (writer === node) !== (leader === node);
    if (Number(members) > 1 || sharesLeader) return atMs;
  }
  return null;
}
