import type { Transport } from "../../../../internal/ring/member/mod.ts";

/** Totem's packets from node to node as they are, without links or keys: what udpu does. */
export function bareTransport(
  me: number,
  send: (to: number, packet: Uint8Array) => void,
): Transport {
  return {
    unicast: send,
    broadcast: (packet, to) => {
      for (const node of to) if (node !== me) send(node, packet);
    },
    kinPacketRoom: Infinity,
    datagramRoom: Infinity,
    flush: () => {},
    setMusterNodes: () => {},
    reconfigure: () => {},
    prepare: () => {},
  };
}
