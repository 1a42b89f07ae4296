/** Asks for neighbours by ARP or by IPv6's neighbour solicitation. Unlike a ping, no firewall can do without these. */
import { dlopen } from "bun:ffi";
import { closeSync } from "node:fs";
import { addressBytes } from "../../base/mod.ts";

const [AF_INET6, AF_PACKET] = [10, 17];
const [SOCK_DGRAM, SOCK_RAW] = [2, 3];
const NONBLOCK_CLOEXEC = 0o4000 | 0o2000000;
const ETHERTYPE_ARP = 0x0806;
const [ARP_REQUEST, ARP_REPLY] = [1, 2];
const ICMPV6 = 58;
const [SOLICITATION, ADVERTISEMENT] = [135, 136];
/** Level and name of the options. */
const UNICAST_HOPS = [41, 16] as const;
const ICMPV6_FILTER = [ICMPV6, 1] as const;
const BIND_TO_DEVICE = [1, 25] as const;
const BROADCAST = Buffer.alloc(6, 0xff);
const MOST_PACKETS = 1_000;

let libc: ReturnType<typeof openLibc> | null = null;

function openLibc() {
  return dlopen("libc.so.6", {
    socket: { args: ["i32", "i32", "i32"], returns: "i32" },
    bind: { args: ["i32", "ptr", "u32"], returns: "i32" },
    setsockopt: { args: ["i32", "i32", "i32", "ptr", "u32"], returns: "i32" },
    sendto: { args: ["i32", "ptr", "u64", "i32", "ptr", "u32"], returns: "i32" },
    recv: { args: ["i32", "ptr", "u64", "i32"], returns: "i32" },
  }).symbols;
}

export interface Link {
  nic: string;
  index: number;
  mac: string;
  isV6: boolean;
  /** This node's own address there. */
  address: string | undefined;
}

export class NeighbourSocket {
  readonly #fd: number;
  readonly #link: Link;
  readonly #packet = Buffer.alloc(64);
  /** Who has answered the last question is asked directly, which spares the network a broadcast. */
  readonly #macs = new Map<string, Buffer>();

  /** Null without the right to open raw sockets, as in a sandbox. */
  static open(link: Link): NeighbourSocket | null {
    libc ??= openLibc();
    const fd = link.isV6
      ? libc.socket(AF_INET6, SOCK_RAW | NONBLOCK_CLOEXEC, ICMPV6)
      : libc.socket(AF_PACKET, SOCK_DGRAM | NONBLOCK_CLOEXEC, 0);
    return fd < 0 ? null : new NeighbourSocket(fd, link);
  }

  private constructor(fd: number, link: Link) {
    this.#fd = fd;
    this.#link = link;
    if (!link.isV6) {
      const address = this.#linkAddress(BROADCAST);
      libc!.bind(fd, address, address.length);
      return;
    }
    // A set bit blocks a type of message.
    const filter = new Uint8Array(32).fill(0xff);
    filter[ADVERTISEMENT / 8] = 0xfe;
    libc!.setsockopt(fd, ...ICMPV6_FILTER, filter, filter.length);
    // Neighbours ignore a solicitation that may have crossed a router.
    libc!.setsockopt(fd, ...UNICAST_HOPS, new Int32Array([255]), 4);
    libc!.setsockopt(fd, ...BIND_TO_DEVICE, Buffer.from(link.nic), link.nic.length);
  }

  ask(neighbour: string): void {
    const { isV6, address = "0.0.0.0" } = this.#link;
    const mac = Buffer.from(this.#link.mac.replaceAll(":", ""), "hex");
    const target = addressBytes(neighbour);
    if (target.length !== (isV6 ? 16 : 4)) return;
    const packet = Buffer.from(
      isV6
        ? [SOLICITATION, 0, 0, 0, 0, 0, 0, 0, ...target, 1, 1, ...mac]
        : [
            0,
            1,
            8,
            0,
            6,
            4,
            0,
            ARP_REQUEST,
            ...mac,
            ...addressBytes(address),
            0,
            0,
            0,
            0,
            0,
            0,
            ...target,
          ],
    );
    const to = isV6
      ? this.#inetAddress(target)
      : this.#linkAddress(this.#macs.get(neighbour) ?? BROADCAST);
    this.#macs.delete(neighbour);
    libc!.sendto(this.#fd, packet, packet.length, 0, to, to.length);
  }

  /** Those of the neighbours that have answered since the last call. */
  answered(neighbours: string[]): Set<string> {
    const { isV6 } = this.#link;
    const packet = this.#packet;
    const heard = new Set<string>();
    for (let count = 0; count < MOST_PACKETS; count++) {
      const size = libc!.recv(this.#fd, packet, packet.length, 0);
      if (size < 0) break;
      if (size < 24 || (isV6 ? packet[0] !== ADVERTISEMENT : packet[7] !== ARP_REPLY)) continue;
      const sender = isV6 ? packet.subarray(8, 24) : packet.subarray(14, 18);
      const neighbour = neighbours.find((each) => sender.equals(addressBytes(each)));
      if (neighbour === undefined) continue;
      heard.add(neighbour);
      if (!isV6) this.#macs.set(neighbour, Buffer.from(packet.subarray(8, 14)));
    }
    return heard;
  }

  close(): void {
    closeSync(this.#fd);
  }

  /** struct sockaddr_ll */
  #linkAddress(mac: Buffer): Buffer {
    const address = Buffer.alloc(20);
    address.writeUInt16LE(AF_PACKET, 0);
    address.writeUInt16BE(ETHERTYPE_ARP, 2);
    address.writeInt32LE(this.#link.index, 4);
    address.set([mac.length, ...mac], 11);
    return address;
  }

  /** struct sockaddr_in6 */
  #inetAddress(target: Uint8Array): Buffer {
    const address = Buffer.alloc(28);
    address.writeUInt16LE(AF_INET6, 0);
    address.set(target, 8);
    address.writeUInt32LE(this.#link.index, 24);
    return address;
  }
}
