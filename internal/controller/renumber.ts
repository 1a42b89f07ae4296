/**
 * A CIB from an older or a rebuilt cluster knows our nodes under other ids. Each such entry would be
 * a node that was never seen, and fencing it would hit the healthy machine of that name.
 */
import { Element } from "../xml/mod.ts";
import type { CibChange, ClusterNode } from "./dc-types.ts";

/** Moves such entries to their nodes' ids, with their attributes, and drops such states. */
export function renumberChanges(cib: Element, nodes: readonly ClusterNode[]): CibChange[] {
  const entries = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
  const states = cib.first("status")?.elements("node_state") ?? [];
  const changes: CibChange[] = [];
  const moved = new Map<string, Element>();
  for (const record of [...entries, ...states]) {
    const node = namesakeOf(record, nodes);
    if (node === undefined) continue;
    const scope = record.name === "node" ? "nodes" : "status";
    const input = new Element(record.name, { id: record.id, uname: record.get("uname")! });
    changes.push({ operation: "delete", scope, input });
    const listed = entries.some((entry) => entry.id === node.uuid && hasName(entry, node));
    if (scope === "nodes" && !listed) moved.set(node.uuid, renumbered(record, node));
  }
  if (moved.size === 0) return changes;
  const input = new Element("nodes", {}, [...moved.values()]);
  return [...changes, { operation: "modify", scope: "nodes", input, allowCreate: true }];
}

/** The node whose name a record has, but not its id. */
function namesakeOf(record: Element, nodes: readonly ClusterNode[]): ClusterNode | undefined {
  if (record.get("type") === "remote" || record.get("remote_node") === "true") return undefined;
  const named = nodes.filter((node) => hasName(record, node));
  return named.some(({ uuid }) => uuid === record.id) ? undefined : named[0];
}

function hasName(record: Element, { name }: ClusterNode): boolean {
  return record.get("uname")?.toLowerCase() === name.toLowerCase();
}

/** Tools make the ids of attributes from the node's: the old ones may be another node's now. */
function renumbered(entry: Element, { uuid, name }: ClusterNode): Element {
  const copy = entry.clone();
  const old = `nodes-${entry.id}`;
  for (const part of copy.walk()) {
    if (`${part.id}-`.startsWith(`${old}-`)) part.set("id", part.id.replace(old, `nodes-${uuid}`));
  }
  copy.set("id", uuid);
  copy.set("uname", name);
  return copy;
}
