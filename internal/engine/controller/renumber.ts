/**
 * A CIB from an older or a rebuilt cluster knows our nodes under other ids. Each such entry would be
 * a node that was never seen, and fencing it would hit the healthy machine of that name.
 */
import { connectsToRemote, validateShared } from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import type { CibChange, ClusterNode } from "./dc-types.ts";
import { findNodeState } from "./node-state.ts";

/** Moves such entries to their nodes' ids, with their attributes, and drops such states and those of former remote nodes. */
export function renumberChanges(cib: Element, nodes: readonly ClusterNode[]): CibChange[] {
  const isWrong = (record: Element): boolean => namesakeOf(record, nodes) !== undefined;
  const entries = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
  const states = cib.first("status")?.elements("node_state") ?? [];
  const former = formerRemotes(cib, [...entries, ...states], nodes);
  const changes = [...states.filter(isWrong), ...former].map((record): CibChange => {
    const input = new Element(record.name, { id: record.id, uname: record.get("uname")! });
    return { operation: "delete", scope: record.name === "node" ? "nodes" : "status", input };
  });
  if (!entries.some(isWrong)) return changes;
  // In one step: a reference to a node's set must not dangle in between.
  const renamed = corrected(entries, nodes, true);
  const input = fits(cib, renamed) ? renamed : corrected(entries, nodes, false);
  return [{ operation: "replace", scope: "nodes", input }, ...changes];
}

/** What a remote node or guest has left whose machine is a member now. It would pass for that member. */
function formerRemotes(cib: Element, records: Element[], nodes: readonly ClusterNode[]): Element[] {
  return records.filter((record) => {
    if (!isRemoteRecord(record) || nodes.some(({ uuid }) => uuid === record.id)) return false;
    if (!nodes.some((node) => hasName(record, node))) return false;
    const { id } = record;
    const pairs = cib.first("configuration")?.descendants("nvpair") ?? [];
    const isConfigured =
      connectsToRemote(cib.byId(id, "primitive")) ||
      pairs.some((pair) => pair.get("name") === "remote-node" && pair.get("value") === id);
    return !isConfigured && findNodeState(cib, id)?.get("in_ccm") !== "true";
  });
}

function isRemoteRecord(record: Element): boolean {
  return record.get("type") === "remote" || record.get("remote_node") === "true";
}

/** The node whose name a record has, but not its id. */
function namesakeOf(record: Element, nodes: readonly ClusterNode[]): ClusterNode | undefined {
  if (isRemoteRecord(record)) return undefined;
  const named = nodes.filter((node) => hasName(record, node));
  return named.some(({ uuid }) => uuid === record.id) ? undefined : named[0];
}

function hasName(record: Element, { name }: ClusterNode): boolean {
  return record.get("uname")?.toLowerCase() === name.toLowerCase();
}

/** The section anew. Unless `tidy`, all sets stay, and under their ids. */
function corrected(entries: Element[], nodes: readonly ClusterNode[], tidy: boolean): Element {
  const right = entries.filter((entry) => namesakeOf(entry, nodes) === undefined);
  const section = new Element(
    "nodes",
    {},
    right.map((entry) => entry.clone()),
  );
  for (const entry of entries) {
    const node = namesakeOf(entry, nodes);
    if (node === undefined) continue;
    const copy = entry.clone();
    if (tidy) renameSets(copy, node);
    copy.set("id", node.uuid);
    copy.set("uname", node.name);
    const holder = section.child("node", node.uuid);
    if (holder === null) section.append(copy);
    else if (!tidy) for (const set of copy.elements()) holder.append(set.clone());
    else if (!hasName(holder, node)) holder.replaceWith(copy);
  }
  return section;
}

/** Tools make the ids of attributes from the node's: the old ones may be another node's now. */
function renameSets(entry: Element, { uuid }: ClusterNode): void {
  const old = `nodes-${entry.id}`;
  for (const part of entry.walk()) {
    if (`${part.id}-`.startsWith(`${old}-`)) part.set("id", part.id.replace(old, `nodes-${uuid}`));
  }
}

function fits(cib: Element, section: Element): boolean {
  const copy = cib.clone();
  copy.first("configuration")!.first("nodes")!.replaceWith(section.clone());
  return validateShared(copy) === null;
}
