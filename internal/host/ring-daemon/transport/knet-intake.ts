import {
  BULK_HEADER,
  decodeBulk,
  decodeKnetData,
  decodeKnetPing,
  decodePmtud,
  isBulk,
  KnetType,
  knetAnswer,
  knetLink,
  knetNode,
  knetType,
} from "../../../ring/wire/mod.ts";
import type { UdpSocket } from "../../sockets/mod.ts";
import { canonical } from "../address.ts";
import { unpack } from "./knet-compression.ts";
import {
  type Host,
  type KnetState,
  monotonicNs,
  NS_PER_MS,
  type Path,
  pathOf,
  reachable,
} from "./knet-state.ts";
import type { KnetWatch } from "./knet-watch.ts";

/** An answer to a ping from longer ago tells nothing of the present. */
const OLDEST_PONG_MS = 30_000;
const KEY_WARNING_EVERY_MS = 600_000;

/** What comes in: opened, checked for who sent it, and handed to the ring or to the watch of links. */
export class KnetIntake {
  readonly #state: KnetState;
  readonly #watch: KnetWatch;
  #keyWarningDueMs = -Infinity;

  constructor(state: KnetState, watch: KnetWatch) {
    this.#state = state;
    this.#watch = watch;
  }

  /** One datagram. */
  received(socket: UdpSocket, data: Uint8Array, from: string): void {
    this.#state.count("arrived");
    let at = 0;
    while (isBulk(data, at)) {
      const piece = decodeBulk(data, at);
      if (piece === null) {
        this.#state.count("dropped.bulk");
        return;
      }
      if (at > 0) this.#state.count("arrived");
      at += BULK_HEADER + piece.payload.length;
      const host = this.#state.hosts.get(piece.node);
      const path = this.#pathFrom(host, socket, from, null);
      if (host === undefined || path === undefined) {
        this.#state.count("dropped.unlisted");
        continue;
      }
      const unit = host.bulk.take(piece, this.#state.ports.now());
      if (unit !== null) this.#sealed(socket, unit, from);
    }
    if (at < data.length) this.#sealed(socket, at === 0 ? data : data.subarray(at), from);
  }

  #sealed(socket: UdpSocket, data: Uint8Array, from: string): void {
    const state = this.#state;
    const plain = state.keys.open(data);
    if (plain === null) {
      state.count("dropped.signature");
      this.#noteOtherKey(from);
      return;
    }
    const type = knetType(plain);
    const host = type === null ? undefined : state.hosts.get(knetNode(plain));
    const path = this.#pathFrom(host, socket, from, knetLink(plain));
    if (type === null) state.count("dropped.malformed");
    else if (host === undefined || path === undefined) {
      state.count("dropped.unlisted");
    } else if (state.ports.isCut(host.nodeId, path.address)) state.count("dropped.cut");
    else {
      path.stats.received(type, data.length);
      if (plain !== data) state.stats.rx_crypt_packets += 1;
      this.#take(type, plain, host, path);
    }
  }

  /** Neither side can tell whose key is the outdated one, so both say it. */
  #noteOtherKey(from: string): void {
    const { hosts, ports, events } = this.#state;
    if (ports.now() < this.#keyWarningDueMs) return;
    const host = hosts.values().find(({ paths }) => paths.some(({ address }) => address === from));
    if (host === undefined || reachable(host)) return;
    this.#keyWarningDueMs = ports.now() + KEY_WARNING_EVERY_MS;
    events.log(
      "warning",
      `Node ${host.nodeId} (${from}) has another key or cipher than this node, so its packets are ignored. On a node of the running cluster, run 'muster node restore' for the node that cannot join`,
    );
  }

  /** Of several links on one socket, the one that the packet names comes first. */
  #pathFrom(
    host: Host | undefined,
    socket: UdpSocket,
    from: string,
    link: number | null,
  ): Path | undefined {
    const named = link === null ? undefined : pathOf(host, link);
    if (named !== undefined && this.#mayCome(named, socket, from)) return named;
    return host?.paths.find((path) => this.#mayCome(path, socket, from));
  }

  #mayCome(path: Path, socket: UdpSocket, from: string): boolean {
    if (this.#state.links.get(path.link)?.socket !== socket) return false;
    if (from === path.text || from === path.address) return true;
    return !this.#state.config.settings.blockUnlistedIps || canonical(from) === path.address;
  }

  #take(type: number, plain: Uint8Array, host: Host, path: Path): void {
    const state = this.#state;
    switch (type) {
      case KnetType.data:
        this.#takeData(plain, host);
        return;
      case KnetType.ping: {
        const ping = decodeKnetPing(plain);
        if (ping === null) break;
        if (reachable(host)) host.receiver.pinged(ping.seq);
        else host.receiver.restart(ping.seq);
        state.control(path, knetAnswer(plain, state.config.me.nodeId));
        return;
      }
      case KnetType.pong: {
        const pong = decodeKnetPing(plain);
        if (pong === null) break;
        const latency = Number(monotonicNs(state) - pong.time) / NS_PER_MS;
        if (latency < 0 || latency > OLDEST_PONG_MS) {
          state.count("dropped.replayed");
          return;
        }
        path.stats.measured(latency);
        this.#watch.apply(host, path, path.state.pong(latency, state.ports.now()));
        return;
      }
      case KnetType.pmtud:
        if (decodePmtud(plain) === null) break;
        state.control(path, knetAnswer(plain, state.config.me.nodeId));
        return;
      case KnetType.pmtudReply: {
        const reply = decodePmtud(plain);
        if (reply === null) break;
        this.#watch.apply(host, path, path.state.pmtudReply(reply.mtu, state.ports.now()));
        return;
      }
    }
    state.count("dropped.malformed");
  }

  #takeData(plain: Uint8Array, host: Host): void {
    const state = this.#state;
    const data = decodeKnetData(plain);
    if (data === null) {
      state.count("dropped.malformed");
      return;
    }
    // As libknet: a node that does not answer our pings has nothing to say, or is not who it seems.
    if (!reachable(host)) {
      state.count("dropped.early");
      return;
    }
    const whole = host.receiver.take(data);
    if (whole === null) return;
    const packet = data.compressed === 0 ? whole : unpack(data.compressed, whole);
    if (packet === null) {
      state.count("dropped.compressed");
      return;
    }
    if (packet !== whole) {
      state.stats.rx_compressed_packets += 1;
      state.stats.rx_compressed_size_bytes += whole.length;
      state.stats.rx_compressed_original_bytes += packet.length;
    }
    state.count("received");
    state.events.packet(packet);
  }
}
