import { aclEnabled, isPrivileged, type View, viewOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { Peer } from "../types.ts";

/** Each is a copy of the CIB. */
const MOST_KEPT = 8;

const kept = new WeakMap<Element, Map<string, View | null>>();

/**
 * A remote node that an `acl_target` names acts as that user, whoever it says is asking: root of a
 * guest or container need not be trusted with the cluster.
 */
export function aclPeer(cib: Element, peer: Peer): Peer {
  const { remote, pid } = peer;
  if (remote === undefined) return peer;
  return hasAclTarget(cib, remote) && aclEnabled(cib) ? { user: remote, pid, remote } : peer;
}

export function hasAclTarget(cib: Element, name: string): boolean {
  const targets = cib.first("configuration")?.first("acls")?.elements("acl_target") ?? [];
  return targets.some((target) => (target.get("name") ?? target.id) === name);
}

/** What a caller sees of the node's present CIB; null when the ACLs do not concern the caller. */
export function viewFor(cib: Element, { user, groups }: Peer): View | null {
  if (isPrivileged(user)) return null;
  const views = kept.get(cib) ?? new Map<string, View | null>();
  const key = JSON.stringify([user, groups]);
  if (!views.has(key)) {
    if (views.size >= MOST_KEPT) views.clear();
    kept.set(cib, views.set(key, viewOf(cib, user, groups)));
  }
  return views.get(key) ?? null;
}

/** Null when the caller may read nothing. */
export function seenBy(cib: Element, peer: Peer): Element | null {
  const view = viewFor(cib, peer);
  return view === null ? cib : view.root;
}
