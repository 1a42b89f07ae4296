import type { LocalTime } from "../../base/mod.ts";
import { ClusterCopy, membersCanFence } from "../../status/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { parseVotes, type Votes } from "../quorum/votes.ts";

/** A copy of a cluster; `quorumText` is what `corosync-quorumtool -p -s` prints there, or empty. */
export function copyCluster(cib: Element, time: LocalTime, quorumText: string): ClusterCopy {
  return new ClusterCopy(cib, {
    ...time,
    votes: namedVotes(cib, quorumText),
    canFence: (current, node) => membersCanFence(current, node, time),
  });
}

/** With the CIB's names: the ring knows a node without a `name` in corosync.conf by its address. */
function namedVotes(cib: Element, quorumText: string): Votes | null {
  const votes = parseVotes(quorumText);
  const nodes = cib.first("configuration")?.first("nodes");
  for (const member of votes?.members ?? [])
    member.name = nodes?.child("node", member.id)?.get("uname") ?? member.name;
  return votes;
}
