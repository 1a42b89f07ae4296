import type { LocalTime } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { ClusterCopy, membersCanFence } from "../../../reports/forecast/mod.ts";
import { namedVotes } from "../quorum/votes.ts";

/** A copy of a cluster; `quorumText` is what `corosync-quorumtool -p -s` prints there, or empty. */
export function copyCluster(
  cib: Element,
  time: LocalTime,
  quorumText: string,
  withoutDisks: readonly string[] = [],
): ClusterCopy {
  return new ClusterCopy(cib, {
    ...time,
    withoutDisks,
    votes: namedVotes(cib, quorumText),
    canFence: (current, node) => membersCanFence(current, node, time),
  });
}
