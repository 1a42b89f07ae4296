import { type Element, printXml } from "../../foundations/xml/mod.ts";
import {
  type CibChange,
  type ClusterNode,
  findNodeState,
  type NodeName,
  nodeStatePath,
  nodeStateUpdate,
  transientAttributesPath,
} from "../controller/mod.ts";

/**
 * What a node that joins writes about itself: that it is a member, and its history unless the CIB
 * has exactly that. `joinedAt` is in seconds since 1970; `first`: this CIB has not had this engine as a member,
 * so the transient attributes there are an earlier engine's, and void; `quorumSeen`: it has
 * been in a partition with quorum.
 */
export function joinChanges(
  cib: Element,
  self: ClusterNode,
  joinedAt: number,
  history: Element,
  first: boolean,
  quorumSeen: boolean,
): CibChange[] {
  const state = findNodeState(cib, self.uuid);
  const recorded = state?.first("lrm") ?? null;
  const same = recorded !== null && printXml(recorded) === printXml(history);
  const inCcm = Number(state?.get("in_ccm") ?? 0);
  const input = nodeStateUpdate(
    self,
    {
      inCcm: inCcm > 0 ? inCcm : joinedAt,
      crmd: joinedAt,
      join: "member",
      expected: "member",
      ...(quorumSeen && !recordedWithoutQuorum(cib, self.uuid) ? {} : { quorumSeen }),
    },
    "do_state_transition",
    same ? [] : [history],
  );
  const changes: CibChange[] = [{ operation: "modify", scope: "status", input, allowCreate: true }];
  // Also when none is recorded: a DC that has crashed may be putting an old one back.
  if (!same) {
    changes.unshift({ operation: "delete", scope: "status", xpath: `${nodeStatePath(self)}/lrm` });
  }
  if (first) {
    changes.unshift({
      operation: "delete",
      scope: "status",
      xpath: transientAttributesPath(self),
    });
  }
  return changes;
}

/** Whether a CIB still has an earlier engine of this node as a member, as after a reboot that nobody has recorded. */
export function recordsEarlierEngine(cib: Element, uuid: string, joinedAt: number): boolean {
  const recordedAt = Number(findNodeState(cib, uuid)?.get("crmd"));
  return recordedAt > 0 && recordedAt !== joinedAt;
}

/** Names what runs on a node without history, where the configuration may keep it from being probed. */
export function recordActiveResources(
  cib: Element,
  self: NodeName,
  activeResources: string[],
  probes: boolean,
): CibChange[] {
  const locations =
    cib.first("configuration")?.first("constraints")?.elements("rsc_location") ?? [];
  const probesAll = probes && !locations.some((each) => each.has("resource-discovery"));
  const names = probesAll ? "" : activeResources.join(" ");
  if (names === (findNodeState(cib, self.uuid)?.get("leftovers") ?? "")) return [];
  const input = nodeStateUpdate(self, {}, "do_state_transition");
  input.first("node_state")!.set("leftovers", names);
  return [{ operation: "modify", scope: "status", input, allowCreate: true }];
}

/** The CIB says that there was no quorum since the node came. */
export function recordedWithoutQuorum(cib: Element, uuid: string): boolean {
  return findNodeState(cib, uuid)?.get("quorum_seen") === "0";
}
