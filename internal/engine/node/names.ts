import type { ListedNode } from "../../foundations/ports/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { ClusterNode } from "../controller/mod.ts";

interface Known extends ClusterNode {
  /** Seconds since 1970 when the ring or the engine there was last seen to come or go. */
  since: number;
  member: boolean;
}

/** The names in a CIB, by node id. */
function recordedNames(cib: Element): Map<number, string | null> {
  const nodes = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
  return new Map(nodes.map((node) => [Number(node.id), node.get("uname")]));
}

/**
 * What this node is called; `remark` says why, where corosync.conf does not. Release 0.1.0 called such
 * a node by its address, and constraints and fence devices may name it so: then it keeps that name.
 */
export function ownName(
  listed: ListedNode,
  cib: Element,
  machine: string,
): { name: string; remark: string | null } {
  if (listed.nameless !== true) return { name: listed.name, remark: null };
  const kept = recordedNames(cib).get(listed.nodeId) === listed.name;
  const [name, from] = kept ? [listed.name, "as in the CIB"] : [machine, "from uname -n"];
  return {
    name,
    remark: `Node ${listed.nodeId} has no name in corosync.conf: using ${name}, ${from}`,
  };
}

/** The complaint when two members, given by node id, call themselves the same; else null. */
export function nameClash(members: Iterable<[number, { name: string }]>): string | null {
  const ids = new Map<string, number>();
  for (const [nodeId, { name }] of members) {
    const twin = ids.get(name);
    if (twin !== undefined)
      return `Nodes ${twin} and ${nodeId} are both called ${name}: give each its own name in corosync.conf`;
    ids.set(name, nodeId);
  }
  return null;
}

/** The cluster's nodes by number and name: those of corosync.conf, and those that were met. */
export class NodeNames {
  /** The array stays the same one: others hold it. */
  readonly configured: ClusterNode[] = [];
  readonly #known = new Map<number, Known>();
  #listed: readonly ListedNode[] = [];
  /** What engines call themselves. An edit of corosync.conf does not rename one that runs. */
  readonly #told = new Map<number, string>();
  #recorded = new Map<number, string | null>();

  constructor(nodes: readonly ListedNode[]) {
    this.configure(nodes);
  }

  /** The list of corosync.conf as it is now. */
  configure(nodes: readonly ListedNode[]): void {
    this.#listed = nodes;
    for (const node of this.#known.values()) if (!node.member) this.#told.delete(node.nodeId);
    const listed = new Set(nodes.map((node) => node.nodeId));
    for (const [nodeId, node] of this.#known) {
      if (!listed.has(nodeId) && !node.member) this.#known.delete(nodeId);
    }
    this.#name();
  }

  /** Nodes without a name in corosync.conf that we have not met are called as the CIB calls them. */
  recall(cib: Element): void {
    if (!this.#listed.some((node) => node.nameless)) return;
    this.#recorded = recordedNames(cib);
    this.#name();
  }

  #name(): void {
    this.configured.length = 0;
    for (const listed of this.#listed) {
      const { nodeId } = listed;
      const name = this.#told.get(nodeId) ?? (listed.nameless ? this.#recorded.get(nodeId) : null);
      const node = { ...(name ? { nodeId, name } : listed), uuid: String(nodeId) };
      this.configured.push(node);
      this.byId(nodeId).name = node.name;
    }
  }

  /** A node by its number; one never heard of gets a name made from it. */
  byId(nodeId: number): Known {
    let node = this.#known.get(nodeId);
    if (node === undefined) {
      node = { nodeId, uuid: String(nodeId), name: `node${nodeId}`, since: 0, member: false };
      this.#known.set(nodeId, node);
    }
    return node;
  }

  learn(nodeId: number, name: string): void {
    this.byId(nodeId).name = name;
    this.#told.set(nodeId, name);
    this.#name();
  }

  ringChanged(members: number[], now: number): void {
    for (const nodeId of members) this.byId(nodeId);
    for (const node of this.#known.values()) {
      const member = members.includes(node.nodeId);
      if (node.member !== member) Object.assign(node, { member, since: now });
    }
  }

  engineChanged(nodeId: number, now: number): void {
    this.byId(nodeId).since = now;
  }

  /** All known nodes by ascending number. */
  all(): readonly Known[] {
    return [...this.#known.values()].sort((a, b) => a.nodeId - b.nodeId);
  }
}
