/** What is to be mended after a tool erased or replaced the cluster's own records of its nodes. */
import { sameElement, transientPairsOf } from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import type { CibChange, ClusterNode } from "./dc-types.ts";
import { findNodeState } from "./node-state.ts";

const MEMBERSHIP = ["in_ccm", "crmd", "join"];
const OPERATION_DIGESTS = ["op-digest", "op-secure-digest", "op-restart-digest"];
const UNFENCING_DIGESTS = ["#digests-all", "#digests-secure"];

/** Members that lost their entry, state or membership; with `anyDifference`, whose state is another. */
export function overwrittenMembers(
  before: Element,
  after: Element,
  members: ClusterNode[],
  anyDifference: boolean,
): string[] {
  const overwritten = ({ uuid, name }: ClusterNode): boolean => {
    if (listedName(before, uuid) === name && listedName(after, uuid) !== name) return true;
    const [was, is] = [findNodeState(before, uuid), findNodeState(after, uuid)];
    if (was === null || was === is) return false;
    if (is === null || MEMBERSHIP.some((each) => was.get(each) !== is.get(each))) return true;
    return anyDifference && !isSameState(was, is);
  };
  return members.filter(overwritten).map(({ name }) => name);
}

/**
 * `pcs stonith update-scsi-devices` rewrites the digests together with a device's definition, so that
 * nothing is restarted. A saved status that is out of date differs in more than digests.
 */
function isSameState(was: Element, is: Element): boolean {
  return sameElement(was, is) || sameElement(withoutDigests(was), withoutDigests(is));
}

function withoutDigests(state: Element): Element {
  const copy = state.clone();
  for (const element of copy.walk()) {
    for (const name of OPERATION_DIGESTS) element.unset(name);
    if (UNFENCING_DIGESTS.includes(element.get("name") ?? "")) element.unset("value");
  }
  return copy;
}

function listedName(cib: Element, uuid: string): string | null {
  return cib.first("configuration")?.first("nodes")?.child("node", uuid)?.get("uname") ?? null;
}

/** Puts back the states of those that cannot join and say them: remote nodes, and who is down. */
export function restoredStates(
  before: Element,
  after: Element,
  members: Pick<ClusterNode, "uuid">[],
): CibChange[] {
  const states = before.first("status")?.elements("node_state") ?? [];
  return states.flatMap((state): CibChange[] => {
    if (members.some(({ uuid }) => uuid === state.id)) return [];
    const now = findNodeState(after, state.id);
    if (now !== null && isSameState(state, now)) return [];
    if (now !== null) return [{ operation: "replace", scope: "status", input: state.clone() }];
    const input = new Element("status", {}, [state.clone()]);
    return [{ operation: "modify", scope: "status", input, allowCreate: true }];
  });
}

/** Drops the attributes that a saved status brought: their manager could not clear what it never had. */
export function staleAttributes(
  before: Element,
  after: Element,
  members: ClusterNode[],
): CibChange[] {
  const pairsOf = (cib: Element, uuid: string): Element[] =>
    transientPairsOf(findNodeState(cib, uuid));
  return members.flatMap(({ uuid }) => {
    const known = new Set(pairsOf(before, uuid).map(({ id }) => id));
    const stale = pairsOf(after, uuid).filter(({ id }) => !known.has(id));
    return stale.map(
      (pair): CibChange => ({ operation: "delete", scope: "status", input: pair.clone() }),
    );
  });
}
