import { isIPv6 } from "node:net";
import type { RingConfig } from "../../../ring/member/mod.ts";
import {
  BROADCAST_ADDRESS,
  interfaceOf,
  LateUdpSocket,
  watchInterface,
} from "../../sockets/mod.ts";
import { resolveAll } from "../resolve.ts";
import type { CutList } from "./cut.ts";
import type { TransportEvents } from "./transport.ts";
import type { Batch } from "./udp-peers.ts";
import { UnsealedTransport } from "./unsealed.ts";

/**
 * The udp transport: tokens go to their node's own address, everything else once to a multicast
 * group or as a broadcast, from the port below.
 */
export class UdpTransport extends UnsealedTransport {
  #group = "";
  #sockets: Record<"own" | "group" | "sender", LateUdpSocket> | null = null;
  #toGroup: Batch = [];
  #watch: Timer | undefined;
  #interface: string | null = null;
  #received = 0;

  /** Rejects with the bind error of the operating system. */
  static async open(
    config: RingConfig,
    cut: CutList,
    events: TransportEvents,
  ): Promise<UdpTransport> {
    const link = config.settings.links[0]!;
    const transport = new UdpTransport(config, cut, events);
    transport.#group = await groupOf(config, isIPv6(transport.peers.me.address));
    await transport.#open(link.ttl);
    return transport;
  }

  async #open(ttl: number): Promise<void> {
    const { address, port } = this.peers.me;
    const common = this.peers.socketOptions;
    const own = await LateUdpSocket.open({ ...common, address, port });
    const group = await LateUdpSocket.open({
      ...common,
      address: this.#group,
      port,
      heardOn: address,
    });
    const multicast = { interface: address, ttl };
    const sender = await LateUdpSocket.open({
      ...common,
      address,
      port: port - 1,
      multicast,
      broadcast: this.#group === BROADCAST_ADDRESS,
    });
    this.#sockets = { own, group, sender };
    this.#watch = watchInterface(
      () => this.#currentInterface(),
      () => {
        group.reopen();
        sender.reopen();
      },
    );
  }

  /** Listing addresses may wait for a lock of the kernel, so a ring that hears its peers does not. */
  #currentInterface(): string {
    const received = this.peers.counts["received"]!;
    if (this.#interface === null || received === this.#received) {
      this.#interface = interfaceOf(this.peers.me.address);
    }
    this.#received = received;
    return this.#interface ?? "";
  }

  broadcast(packet: Uint8Array): void {
    this.#toGroup.push(packet, this.peers.me.port, this.#group);
  }

  override flush(): void {
    if (this.#toGroup.length > 0 || this.hasUnicasts) this.send();
  }

  protected override send(): void {
    const group = this.#toGroup;
    this.#toGroup = [];
    this.peers.counts["sent"]! += group.length / 3;
    const nodes = this.takeUnicasts();
    // The token says what was sent, so it goes last.
    if (group.length > 0) this.#sockets?.sender.sendMany(group);
    if (nodes.length > 0) this.#sockets?.own.sendMany(nodes);
  }

  close(): void {
    clearInterval(this.#watch);
    this.flush();
    if (this.#sockets !== null) for (const s of Object.values(this.#sockets)) s.close();
    this.#sockets = null;
  }

  protected override get receiveBuffer(): number {
    const { own, group } = this.#sockets ?? {};
    return Math.min(own?.receiveBuffer ?? 0, group?.receiveBuffer ?? 0);
  }
}

async function groupOf({ settings }: RingConfig, ipv6: boolean): Promise<string> {
  if (settings.links[0]!.broadcast) {
    if (ipv6) throw new Error("broadcast: yes needs IPv4; use a multicast address, knet or udpu");
    return BROADCAST_ADDRESS;
  }
  const name = settings.links[0]!.mcastAddress ?? multicastAddress(settings.clusterName, ipv6);
  const all = (await resolveAll([name])).get(name) ?? [];
  const group = all.find((address) => isIPv6(address) === ipv6) ?? all[0];
  if (group === undefined) throw new Error(`failed to parse mcast address '${name}'`);
  return group;
}

/** The group that Corosync derives from the cluster's name when the file gives none. */
export function multicastAddress(clusterName: string, ipv6: boolean): string {
  let id = 0;
  for (const byte of new TextEncoder().encode(clusterName)) id = ((id << 1) + byte) | 0;
  id &= 0xffff;
  return ipv6 ? `ff15::${id.toString(16)}` : `239.192.${id >> 8}.${id % 0xff}`;
}
