/** The raw sockets behind `NeighbourPort`. */
import { dlopen } from "bun:ffi";
import { closeSync } from "node:fs";
import { addressBytes } from "../../foundations/base/mod.ts";

const [AF_INET, AF_INET6, AF_PACKET] = [2, 10, 17];
const [SOCK_DGRAM, SOCK_RAW] = [2, 3];
const NONBLOCK_CLOEXEC = 0o4000 | 0o2000000;
const [ICMP, ICMPV6, SOL_RAW] = [1, 58, 255];
const ICMP_FILTER = 1;
/** Level and name of these options. */
const UNICAST_HOPS = [41, 16] as const;
const MULTICAST_HOPS = [41, 18] as const;
const BIND_TO_DEVICE = [1, 25] as const;
const LINK_ADDRESS_BYTES = 20;

const ETHERTYPE_ARP = 0x0806;
const [ARP_REPLY, ECHO_REPLY, ECHO_REPLY_V6, ADVERTISEMENT] = [2, 0, 129, 136];
const ARP_REQUEST_HEAD = Buffer.from([0, 1, 8, 0, 6, 4, 0, 1]);
const SOLICITATION_HEAD = Buffer.from([135, 0, 0, 0, 0, 0, 0, 0]);
const OWN_MAC_OPTION = Buffer.from([1, 1]);
/** Identifier and sequence number of all our pings. The head for IPv4 has their checksum; for IPv6 the kernel adds it. */
const ECHO_ID = Buffer.from([0x6d, 0x75, 0, 1]);
const ECHO_HEAD = Buffer.from([8, 0, 0x8a, 0x89]);
const ECHO_HEAD_V6 = Buffer.from([128, 0, 0, 0]);
const BROADCAST = Buffer.alloc(6, 0xff);
/** ff02::1:ff00:0/104, the groups on which machines listen for questions about their IPv6 addresses. */
const SOLICITED_GROUP = Buffer.from("ff0200000000000000000001ff", "hex");
const PROBE = "0.0.0.0";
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
  readonly #link: Link;
  readonly #icmp: number;
  /** For IPv6, this is the socket for ICMP too. */
  readonly #neighbours: number;
  readonly #packet = Buffer.alloc(96);
  /** Who has answered the last question is asked directly, which spares the network a broadcast. */
  readonly #macs = new Map<string, Buffer>();
  /** The sender's address in the last question for each floating address that had an answer. */
  readonly #answeredTo = new Map<string, string>();
  /** The questions for each since its last answer. */
  readonly #unanswered = new Map<string, number>();

  /** Null without the right to open raw sockets. */
  static open(link: Link): NeighbourSocket | null {
    libc ??= openLibc();
    const [family, protocol] = link.isV6 ? [AF_INET6, ICMPV6] : [AF_INET, ICMP];
    const icmp = libc.socket(family, SOCK_RAW | NONBLOCK_CLOEXEC, protocol);
    if (icmp < 0) return null;
    const neighbours = link.isV6 ? icmp : libc.socket(AF_PACKET, SOCK_DGRAM | NONBLOCK_CLOEXEC, 0);
    if (neighbours >= 0) return new NeighbourSocket(link, icmp, neighbours);
    closeSync(icmp);
    return null;
  }

  private constructor(link: Link, icmp: number, neighbours: number) {
    this.#link = link;
    this.#icmp = icmp;
    this.#neighbours = neighbours;
    libc!.setsockopt(icmp, ...BIND_TO_DEVICE, Buffer.from(link.nic), link.nic.length);
    // A set bit blocks a type of message.
    const filter = new Uint8Array(link.isV6 ? 32 : 4).fill(0xff);
    for (const type of link.isV6 ? [ECHO_REPLY_V6, ADVERTISEMENT] : [ECHO_REPLY])
      filter[type >> 3]! ^= 1 << (type & 7);
    libc!.setsockopt(icmp, link.isV6 ? ICMPV6 : SOL_RAW, ICMP_FILTER, filter, filter.length);
    // Neighbours ignore a solicitation that may have crossed a router.
    for (const [level, name] of link.isV6 ? [UNICAST_HOPS, MULTICAST_HOPS] : [])
      libc!.setsockopt(icmp, level, name, new Int32Array([255]), 4);
    if (!link.isV6) libc!.bind(neighbours, this.#linkAddress(BROADCAST), LINK_ADDRESS_BYTES);
  }

  /**
   * Asks the whole network, since an address that floats may have another holder by now. False if nothing was sent.
   * With `arp_ignore=2`, a holder answers only a probe from 0.0.0.0 (RFC 5227), which proxy ARP may ignore. Switches limit
   * the rate of ARP packets, so only the first question has both forms, and then they take turns. An answered form is kept.
   */
  askAll(address: string): boolean {
    const { isV6, address: own = PROBE } = this.#link;
    const group = Buffer.concat([SOLICITED_GROUP, addressBytes(address).subarray(13)]);
    const known = this.#answeredTo.get(address);
    this.#answeredTo.delete(address);
    this.#macs.delete(address);
    const count = known === undefined ? (this.#unanswered.get(address) ?? 0) : -1;
    this.#unanswered.set(address, count + 1);
    const forms = [...new Set([own, PROBE])];
    const turn = count === 0 ? forms : [forms[count % forms.length]!];
    const senders = isV6 ? [own] : known === undefined ? turn : [known];
    return senders.every((sender) => this.ask(address, group, sender));
  }

  ask(
    neighbour: string,
    group?: Uint8Array,
    sender: string = this.#link.address ?? PROBE,
  ): boolean {
    const { isV6 } = this.#link;
    const mac = Buffer.from(this.#link.mac.replaceAll(":", ""), "hex");
    const target = addressBytes(neighbour);
    if (target.length !== (isV6 ? 16 : 4)) return false;
    if (isV6)
      return send(
        this.#icmp,
        [SOLICITATION_HEAD, target, OWN_MAC_OPTION, mac],
        this.#inetAddress(group ?? target),
      );
    const to = this.#linkAddress(this.#macs.get(neighbour) ?? BROADCAST);
    this.#macs.delete(neighbour);
    return send(
      this.#neighbours,
      [ARP_REQUEST_HEAD, mac, addressBytes(sender), Buffer.alloc(6), target],
      to,
    );
  }

  ping(gateway: string): void {
    send(
      this.#icmp,
      [this.#link.isV6 ? ECHO_HEAD_V6 : ECHO_HEAD, ECHO_ID],
      this.#inetAddress(addressBytes(gateway)),
    );
  }

  answers(neighbours: string[]): { heard: Set<string>; hasEcho: boolean } {
    const heard = new Set<string>();
    const hear = (sender: Buffer, arp?: Buffer): void => {
      const neighbour = neighbours.find((each) => sender.equals(addressBytes(each)));
      if (neighbour === undefined) return;
      heard.add(neighbour);
      if (arp === undefined) return;
      this.#macs.set(neighbour, Buffer.from(arp.subarray(8, 14)));
      const isProbe = arp.subarray(24, 28).every((byte) => byte === 0);
      this.#answeredTo.set(neighbour, isProbe ? PROBE : (this.#link.address ?? PROBE));
    };
    let hasEcho = false;
    for (const packet of this.#received(this.#icmp)) {
      if (packet[0] === ADVERTISEMENT) hear(packet.subarray(8, 24));
      else hasEcho ||= packet.subarray(-ECHO_ID.length).equals(ECHO_ID);
    }
    for (const packet of this.#link.isV6 ? [] : this.#received(this.#neighbours))
      if (packet[7] === ARP_REPLY) hear(packet.subarray(14, 18), packet);
    return { heard, hasEcho };
  }

  close(): void {
    for (const fd of new Set([this.#icmp, this.#neighbours])) closeSync(fd);
  }

  *#received(fd: number): Generator<Buffer> {
    for (let count = 0; count < MOST_PACKETS; count++) {
      const size = libc!.recv(fd, this.#packet, this.#packet.length, 0);
      if (size < 0) return;
      yield this.#packet.subarray(0, size);
    }
  }

  /** struct sockaddr_ll */
  #linkAddress(mac: Buffer): Buffer {
    const address = Buffer.alloc(LINK_ADDRESS_BYTES);
    address.writeUInt16LE(AF_PACKET, 0);
    address.writeUInt16BE(ETHERTYPE_ARP, 2);
    address.writeInt32LE(this.#link.index, 4);
    address.set([mac.length, ...mac], 11);
    return address;
  }

  /** struct sockaddr_in or sockaddr_in6 */
  #inetAddress(target: Uint8Array): Buffer {
    const { isV6, index } = this.#link;
    const address = Buffer.alloc(28);
    address.writeUInt16LE(isV6 ? AF_INET6 : AF_INET, 0);
    address.set(target, isV6 ? 8 : 4);
    address.writeUInt32LE(index, 24);
    return address;
  }
}

function send(fd: number, parts: Uint8Array[], to: Buffer): boolean {
  const packet = Buffer.concat(parts);
  return libc!.sendto(fd, packet, packet.length, 0, to, to.length) >= 0;
}
