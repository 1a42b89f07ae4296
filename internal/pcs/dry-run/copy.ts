import type { LocalTime } from "../../base/mod.ts";
import { fromEpoch } from "../../cib/mod.ts";
import { isZero } from "../../controller/mod.ts";
import { canBeFenced } from "../../fencer/mod.ts";
import { ClusterCopy } from "../../status/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { parseVotes } from "../quorum/votes.ts";

/** A copy of a cluster; `quorumText` is what `corosync-quorumtool -p -s` prints there, or empty. */
export function copyCluster(cib: Element, time: LocalTime, quorumText: string): ClusterCopy {
  const now = fromEpoch(Math.floor(time.nowMs / 1000), time.localOffset);
  return new ClusterCopy(cib, {
    ...time,
    votes: parseVotes(quorumText),
    canFence: (current, node) => canBeFenced(current, node, runningMembers(current), now),
  });
}

function runningMembers(cib: Element): string[] {
  return (cib.first("status")?.elements("node_state") ?? [])
    .filter((state) => !isZero(state.get("crmd")))
    .flatMap((state) => state.get("uname") ?? []);
}
