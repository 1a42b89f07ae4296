import { sanitizeId } from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";

/** The pairs of that name in an element's sets of one kind. */
export function pairsOf(owner: Element | null, kind: string, name: string): Element[] {
  const pairs = owner?.elements(kind).flatMap((set) => set.elements("nvpair")) ?? [];
  return pairs.filter((pair) => pair.get("name") === name);
}

/** Sets a pair in the first set of that kind, as the tools do; null removes it. */
export function setPair(owner: Element, kind: string, name: string, value: string | null): void {
  const set =
    owner.first(kind) ??
    owner.append(
      new Element(kind, { id: `${owner.name === "node" ? "nodes-" : ""}${owner.id}-${kind}` }),
    );
  for (const pair of set.elements("nvpair")) if (pair.get("name") === name) pair.remove();
  if (value === null) return;
  set.append(new Element("nvpair", { id: sanitizeId(`${set.id}-${name}`), name, value }));
}

/** A node's entry in the configuration; a remote node gets one when it is first needed. */
function nodeEntry(cib: Element, uname: string): Element {
  const nodes = cib.ensure("configuration").ensure("nodes");
  const entry = nodes.elements("node").find((node) => node.get("uname") === uname);
  return entry ?? nodes.append(new Element("node", { id: uname, uname, type: "remote" }));
}

/** Sets a lasting attribute or a capacity of a node. */
export function setNodePair(
  cib: Element,
  node: string,
  kind: string,
  name: string,
  value: string | null,
): void {
  setPair(nodeEntry(cib, node), kind, name, value);
}
