import {
  encodeKnetPing,
  encodePmtud,
  KnetType,
  type LinkEffect,
  plaintextRoom,
} from "../../../ring/wire/mod.ts";
import type { UdpSocket } from "../../sockets/mod.ts";
import { closeUnneededLinks } from "./knet-retiring.ts";
import { type Host, type KnetState, monotonicNs, type Path, reachable } from "./knet-state.ts";

/**
 * Links are checked when something is due, but no more often than this. While a pong is awaited they
 * are checked this often, so that a pause of our own is noticed and not blamed on the link.
 */
const TICK_MS = 20;
const LONGEST_SLEEP_MS = 1000;

/** Watches the links: pings, probes of their size, and word of what comes up and goes down. */
export class KnetWatch {
  readonly #state: KnetState;
  #tickDue = Infinity;
  #ticksPlanned = 0;
  #closed = false;

  constructor(state: KnetState) {
    this.#state = state;
  }

  close(): void {
    this.#closed = true;
  }

  tick(): void {
    if (this.#closed) return;
    const now = this.#state.ports.now();
    const late = now - this.#tickDue;
    for (const host of this.#state.hosts.values()) {
      for (const path of host.paths) {
        path.state.forgive(late);
        if (path.state.nextTick <= now) this.apply(host, path, path.state.tick(now));
      }
    }
    closeUnneededLinks(this.#state);
    const links = this.#state.paths().map(({ state }) => state);
    const due = Math.min(...links.map((link) => (link.awaitsPong ? now : link.nextTick)));
    this.#tickIn(Math.min(LONGEST_SLEEP_MS, Math.max(TICK_MS, due - now)));
  }

  /** Something may be due earlier than it was. Does nothing before the first {@link tick}. */
  wake(): void {
    const isAsleep = this.#tickDue > this.#state.ports.now() + TICK_MS;
    if (isAsleep && this.#tickDue !== Infinity) this.#tickIn(TICK_MS);
  }

  /** Replaces the tick that was planned. */
  #tickIn(delayMs: number): void {
    const planned = ++this.#ticksPlanned;
    this.#tickDue = this.#state.ports.now() + delayMs;
    this.#state.ports.after(Math.ceil(delayMs), () => {
      if (planned === this.#ticksPlanned) this.tick();
    });
  }

  /** The interface's MTU was lowered. By the next regular probe the ring would have fallen apart. */
  tooLarge(socket: UdpSocket): void {
    const { links, ports } = this.#state;
    for (const path of this.#state.paths())
      if (links.get(path.link)?.socket === socket) path.state.forgetMtu(ports.now());
    this.wake();
  }

  /** Does what a link's state asks for. */
  apply(host: Host, path: Path, effects: LinkEffect[]): void {
    const { events } = this.#state;
    if (effects.length > 0) this.wake();
    for (const effect of effects) {
      switch (effect.type) {
        case "ping":
          this.ping(path, true);
          break;
        case "probe":
          this.#probe(host, path, effect.mtu);
          break;
        case "up":
          events.log("info", `link: host: ${host.nodeId} link: ${path.link} is up`);
          break;
        case "down":
          events.log("info", `link: host: ${host.nodeId} link: ${path.link} is down`);
          if (!reachable(host)) {
            events.log("warning", `host: host: ${host.nodeId} has no active links`);
          }
          break;
        case "mtu":
          events.log(
            "debug",
            `pmtud: host: ${host.nodeId} link: ${path.link} data MTU ${this.#state.dataMtu(path)}`,
          );
          events.sized();
      }
    }
  }

  /** `timed`: an answer is wanted; else it only tells where our numbering stands. */
  ping(path: Path, timed: boolean): void {
    const { config, seq } = this.#state;
    const node = config.me.nodeId;
    const ping = encodeKnetPing({
      node,
      link: path.link,
      time: monotonicNs(this.#state),
      seq,
      timed,
    });
    this.#state.control(path, ping);
  }

  #probe(host: Host, path: Path, mtu: number): void {
    const { config, keys, links } = this.#state;
    const crypto = keys.sealing;
    const size = plaintextRoom(mtu, path.ipVersion, crypto.overhead);
    const packet = crypto.seal(encodePmtud(config.me.nodeId, path.link, mtu, size));
    const socket = links.get(path.link)?.socket;
    if (socket?.trySend(packet, path.port, path.address) === true) {
      path.stats.sent(KnetType.pmtud, packet.length);
      return;
    }
    // Asked again only after this turn: a refusal chain must not recurse over the whole search.
    this.#state.ports.after(0, () => {
      this.apply(host, path, path.state.probeRefused(mtu, this.#state.ports.now()));
    });
  }
}
