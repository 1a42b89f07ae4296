/** Whether a lost node is part of the cluster again. Its engine may well run while it is cut off. */

import type { Facts } from "./facts.ts";
import { is } from "./line.ts";
import type { Loss } from "./losses.ts";

/** When it first had quorum together with another node; null if the logs do not show that. */
export function rejoinedMs(
  { node, atMs: lostMs, backMs, remote }: Loss,
  { lines }: Facts,
): number | null {
  const met = lines.find(
    (line) =>
      line.atMs > lostMs &&
      is(line, "snapshot") &&
      line.node !== node &&
      line.event.members.includes(node),
  );
  if (met !== undefined) return met.atMs;
  // A remote node is back by its connection.
  if (backMs === null || remote) return backMs;
  let quorate = false;
  for (const { atMs, node: writer, event } of lines) {
    if (atMs < backMs) continue;
    const quorum = writer === node && event?.kind === "quorum" ? event : null;
    quorate = quorum?.quorate ?? quorate;
    if (!quorate) continue;
    const leader = event?.kind === "dc" ? event.node : null;
    const sharesLeader = leader !== null && (writer === node) !== (leader === node);
    if ((quorum?.members ?? 0) > 1 || sharesLeader) return atMs;
  }
  return null;
}
