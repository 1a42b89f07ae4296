import type { Ring } from "./model.ts";

/** Calls the members as the engine does: the ring knows one without a `name` by its address. */
export function withNodeNames(ring: Ring, nodes: { nodeId: number; name: string }[]): Ring {
  const nameOf = (inRing: string): string => {
    const id = ring.members.find(({ name }) => name === inRing)?.nodeId;
    return nodes.find(({ nodeId }) => nodeId === id)?.name ?? inRing;
  };
  return {
    ...ring,
    members: ring.members.map((member) => ({ ...member, name: nameOf(member.name) })),
    links: ring.links.map((link) => ({
      ...link,
      peers: link.peers.map((peer) => ({ ...peer, node: nameOf(peer.node) })),
    })),
  };
}
