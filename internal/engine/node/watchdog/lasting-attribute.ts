/**
 * What a node says of its watchdog, and has to stay known while it is away. The configuration
 * records that.
 */

import { Element } from "../../../foundations/xml/mod.ts";
import { type CibChange, type ClusterNode, nodeEntry } from "../../controller/mod.ts";

/**
 * Reads a permanent node attribute. Its `name` begins with `#`, and the rest of the name is part of
 * the ids.
 */
export function lastingValue(cib: Element, nodeId: number, name: string): string | null {
  const entry = cib.first("configuration")?.first("nodes")?.child("node", String(nodeId));
  const pairs = entry?.descendants("nvpair") ?? [];
  return pairs.find((pair) => pair.get("name") === name)?.get("value") ?? null;
}

/** Null deletes the attribute. */
export function lastingChange(
  cib: Element,
  node: ClusterNode,
  name: string,
  value: string | null,
): CibChange {
  const id = `${name.slice(1)}-${node.nodeId}`;
  if (value === null) {
    const pair = cib.byId(`${id}-value`);
    // The set goes too, unless somebody has put more into it.
    const what =
      pair?.parent?.id === id && pair.parent.elements().length === 1
        ? `/instance_attributes[@id='${id}']`
        : `//nvpair[@name='${name}']`;
    return {
      operation: "delete",
      xpath: `/cib/configuration/nodes/node[@id='${node.nodeId}']${what}`,
    };
  }
  const entry = nodeEntry(cib, node);
  const pair = new Element("nvpair", { id: `${id}-value`, name, value });
  entry.append(new Element("instance_attributes", { id }, [pair]));
  const input = new Element("nodes", {}, [entry]);
  return { operation: "modify", scope: "nodes", input, allowCreate: true };
}
