import { readFileSync } from "node:fs";
import { Neighbours, type Sample, type Watch } from "../../engine/health/mod.ts";
import { canonicalAddress, sharedBits } from "../../foundations/base/mod.ts";
import type { Miss } from "../../foundations/events/mod.ts";
import { announcement } from "../sockets/announcement.ts";
import { assignedAddresses, hasAddress, interfaceIndex } from "../sockets/own-addresses.ts";
import { sendFrames } from "../sockets/packet-socket.ts";
import { type Link, NeighbourSocket } from "./neighbour-socket.ts";
import { readRoutes } from "./routes.ts";

type NetworkWatch = Extract<Watch, { kind: "network" }>;

/** While all is well, routes and addresses are read again after so many ticks. */
const PLACE_TICKS = 20;
/** After so many misses, a neighbour may have missed the address's announcement too. */
const ANNOUNCE_AFTER_MISSES = 3;
const ARPHRD_ETHER = "1";
const IFF_NOARP = 0x80;

/** Where an address belongs on this machine. */
interface Place {
  link: Link;
  gateway: string | undefined;
  /** False for a tunnel, for example. Only the carrier counts there. */
  hasNeighbours: boolean;
}

/** One interface, which all addresses of one network share. */
interface Probe {
  socket: NeighbourSocket | null;
  neighbours: Neighbours | null;
  tick: number;
  miss: Miss | undefined;
}

/** Tells whether this machine is on the networks of some addresses. */
export class Networks {
  readonly #addresses = new Map<string, { place: Place | null; misses: number; tick: number }>();
  readonly #probes = new Map<string, Probe>();
  #tick = 0;

  /** Forgets what was not looked at since the last tick. */
  tick(): void {
    for (const [key, { socket, tick }] of this.#probes)
      if (tick < this.#tick && this.#probes.delete(key)) socket?.close();
    for (const [ip, { tick }] of this.#addresses) if (tick < this.#tick) this.#addresses.delete(ip);
    this.#tick += 1;
  }

  look(watch: NetworkWatch): Sample {
    const ip = canonicalAddress(watch.ip);
    const last = this.#addresses.get(ip);
    const isCurrent = last?.misses === 0 && this.#tick % PLACE_TICKS !== 0;
    const place = isCurrent ? last.place : placeOf(ip, watch.nic, [ip, ...this.#addresses.keys()]);
    const miss =
      place === null
        ? ({ code: "no-interface", detail: ip } as const)
        : this.#probe(place, watch.peers);
    const misses = last?.misses ?? 0;
    this.#addresses.set(ip, { place, misses: miss ? misses + 1 : 0, tick: this.#tick });
    if (!place?.hasNeighbours || miss?.code === "no-carrier") return { miss };
    if (!miss && misses >= ANNOUNCE_AFTER_MISSES) this.announce(watch);
    return { miss, address: place.link.address };
  }

  announce(watch: NetworkWatch): void {
    const ip = canonicalAddress(watch.ip);
    const place = this.#addresses.get(ip)?.place;
    if (place?.hasNeighbours && hasAddress(ip)) announce(place.link, ip);
  }

  #probe(place: Place, peers: string[]): Miss | undefined {
    const { link, gateway, hasNeighbours } = place;
    // An interface that is made anew, or gets another address, needs a new socket.
    const key = JSON.stringify(place);
    let probe = this.#probes.get(key);
    if (probe === undefined) {
      const socket = hasNeighbours ? NeighbourSocket.open(link) : null;
      if (hasNeighbours && socket === null) return { code: "cannot-ask", detail: "CAP_NET_RAW" };
      probe = {
        socket,
        neighbours: socket && new Neighbours(link.nic, socket),
        tick: -1,
        miss: undefined,
      };
      this.#probes.set(key, probe);
    }
    if (probe.tick === this.#tick) return probe.miss;
    probe.tick = this.#tick;
    const others = peers.filter((each) => each !== link.address);
    probe.miss =
      propertyOf(link.nic, "carrier") === "1"
        ? probe.neighbours?.look(gateway, others)
        : { code: "no-carrier", detail: link.nic };
    return probe.miss;
  }
}

/** As IPaddr2 does, it takes the interface with the narrowest route to the address. `floating` may be on any node. */
export function placeOf(ip: string, named: string, floating: string[]): Place | null {
  const isV6 = ip.includes(":");
  const routes = readRoutes(isV6).filter(({ nic }) => nic === (named || nic));
  const assigned = assignedAddresses();
  const [route] = routes
    .filter(
      ({ network, length, gateway }) => !gateway && length > 0 && sharedBits(network, ip) >= length,
    )
    .sort((a, b) => b.length - a.length);
  const holder = ip.startsWith("127.")
    ? "lo"
    : assigned.find(({ address }) => address === ip)?.name.split(":")[0];
  const nic = named || route?.nic || holder || "";
  const index = interfaceIndex(nic);
  if (index === 0) return null;
  const fixed = assigned.filter(({ name, address }) => name === nic && !floating.includes(address));
  const gateway =
    routes.find((each) => each.nic === nic && each.length === 0)?.gateway ?? undefined;
  // The kernel lists an interface's primary address first.
  const own = fixed.find(({ address }) =>
    isV6 ? address.startsWith("fe80:") : !address.includes(":"),
  );
  const isOurs = [...floating, ...assigned.map(({ address }) => address)].includes(gateway ?? "");
  return {
    link: { nic, index, mac: propertyOf(nic, "address"), isV6, address: own?.address },
    gateway: isOurs ? undefined : gateway,
    hasNeighbours:
      propertyOf(nic, "type") === ARPHRD_ETHER && !(Number(propertyOf(nic, "flags")) & IFF_NOARP),
  };
}

/** Empty if the interface is gone. One that is down has no `carrier` either. */
export function propertyOf(nic: string, name: string): string {
  try {
    return readFileSync(`/sys/class/net/${nic}/${name}`, "latin1").trim();
  } catch (error) {
    if (["ENOENT", "ENODEV", "EINVAL"].includes((error as NodeJS.ErrnoException).code ?? ""))
      return "";
    throw error;
  }
}

function announce({ nic, mac }: Link, ip: string): void {
  sendFrames(nic, announcement(mac, ip), 2, 1_000, () => !hasAddress(ip)).catch(() => undefined);
}
