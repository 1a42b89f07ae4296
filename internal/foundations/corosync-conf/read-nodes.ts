import { err, ok, type Result } from "../base/mod.ts";
import type { ConfNode, Transport } from "./model.ts";
import { type ConfSection, lastValue, optionValue, sectionsNamed } from "./tree.ts";

/** knet carries node ids in 16 bits. */
const KNET_NODE_ID_LIMIT = 65536;

const ADDRESS_OPTION = /^ring(\d+)_addr$/;

/** The addresses of host names, for whoever has looked them up. */
export type Resolved = ReadonlyMap<string, string[]>;

function nodeSections(root: ConfSection): ConfSection[] {
  return sectionsNamed(root, "nodelist").flatMap((list) => sectionsNamed(list, "node"));
}

/** Every address of the node list, as written. */
export function addressNames(root: ConfSection): string[] {
  const options = nodeSections(root).flatMap((section) => section.options);
  return options.filter((o) => ADDRESS_OPTION.test(o.name)).map((o) => o.value);
}

/** The node list in file order; a node id left out is made from an IPv4 address (udp, udpu). */
export function readNodes(
  root: ConfSection,
  transport: Transport,
  resolved: Resolved,
): Result<ConfNode[]> {
  const sections = nodeSections(root);
  const nodes: ConfNode[] = [];
  for (const [position, section] of sections.entries()) {
    const addresses = new Map<number, string>();
    for (const option of section.options) {
      const match = ADDRESS_OPTION.exec(option.name);
      if (match !== null) addresses.set(Number(match[1]), option.value);
    }
    const first = addresses.get(0) ?? [...addresses.values()][0] ?? "";
    const text = optionValue(section, "nodeid");
    const derived = text === null || (Number(text) === 0 && transport !== "knet");
    const nodeId = derived ? derivedNodeId(root, resolved.get(first) ?? [first]) : Number(text);
    if (text === null && transport === "knet") {
      return err("Knet requires an explicit nodeid for the local node");
    }
    if (nodeId === null && resolved.get(first)?.length === 0) {
      return err(`Host name '${first}' does not resolve, so its node has no node ID.`);
    }
    if (nodeId === null) {
      return err(`An IPV6 network requires that a node ID be specified for address '${first}'.`);
    }
    if (transport === "knet" && nodeId >= KNET_NODE_ID_LIMIT) {
      return err(
        `Knet requires nodeid to be less than ${KNET_NODE_ID_LIMIT} for address '${first}'.`,
      );
    }
    const name = optionValue(section, "name");
    if (nodes.some((other) => other.nodeId === nodeId)) {
      return err(`Nodeid ${nodeId} appears twice in corosync.conf`);
    }
    const votes = Number(optionValue(section, "quorum_votes") ?? "1");
    nodes.push({ nodeId, name, addresses, votes, position });
  }
  return ok(nodes);
}

function derivedNodeId(root: ConfSection, addresses: string[]): number | null {
  const id = addresses.map(nodeIdFromAddress).find((one) => one !== null);
  if (id === undefined) return null;
  return lastValue(root, "totem", "clear_node_high_bit") === "yes" ? id % 2 ** 31 : id;
}

/** The IPv4 address as a number, first byte highest; null for anything else. */
function nodeIdFromAddress(address: string): number | null {
  const parts = /^(\d+)\.(\d+)\.(\d+)\.(\d+)$/.exec(address)?.slice(1).map(Number);
  if (parts === undefined || parts.some((part) => part > 255)) return null;
  return parts.reduce((sum, part) => sum * 256 + part, 0);
}
