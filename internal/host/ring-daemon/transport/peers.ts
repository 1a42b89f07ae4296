import type { RingConfig } from "../../../ring/member/mod.ts";

export interface Peer {
  nodeId: number;
  address: string;
  port: number;
}

/** The nodes that have an address on the first link. */
export function peersOf(config: RingConfig): Peer[] {
  const link = config.settings.links[0]!;
  return config.settings.nodes.flatMap(({ nodeId }) => {
    const address = config.addresses.get(nodeId)?.get(link.link);
    return address === undefined ? [] : [{ nodeId, address, port: link.port }];
  });
}
