import type { CmapValue, LinkSettings } from "../../../foundations/corosync-conf/mod.ts";
import type { RingConfig, RingKeys } from "../../../ring/member/mod.ts";
import {
  Assemblies,
  BULK_HEADER,
  BULK_PIECES_MAX,
  KNET_DATA_HEADER,
  setTarget,
} from "../../../ring/wire/mod.ts";
import type { LinkStatus } from "../../clients/mod.ts";
import type { UdpSocket } from "../../sockets/mod.ts";
import { canonical } from "../address.ts";
import { arrangeHosts } from "./knet-hosts.ts";
import { KnetIntake } from "./knet-intake.ts";
import type { KnetPorts } from "./knet-ports.ts";
import {
  checkLastWaysStay,
  closeUnneededLinks,
  retireLinks,
  warnOfLastWays,
} from "./knet-retiring.ts";
import { KnetSender } from "./knet-sender.ts";
import { KnetState, type OwnLink, type Path, pathOf } from "./knet-state.ts";
import { NO_TRAFFIC, PathStats, typed } from "./knet-stats.ts";
import { KnetWatch } from "./knet-watch.ts";
import { LinkOut, runPieces } from "./link-out.ts";
import { checkSupported } from "./supported.ts";
import type { HostTransport, TransportEvents, TransportStatus } from "./transport.ts";

/** The knet transport: several links to each node, measured and watched, encrypted. */
export class KnetTransport implements HostTransport {
  readonly #state: KnetState;
  readonly #watch: KnetWatch;
  readonly #intake: KnetIntake;
  readonly #sender: KnetSender;
  readonly #assemblies = new Assemblies();
  #joinsRuns = false;

  constructor(config: RingConfig, ports: KnetPorts, events: TransportEvents) {
    const state = new KnetState(config, ports, events);
    this.#state = state;
    this.#watch = new KnetWatch(state);
    this.#intake = new KnetIntake(state, this.#watch);
    this.#sender = new KnetSender(state, this.#watch);
    this.reconfigure(config);
  }

  /** Begins to ping; no node is heard before it has answered. */
  start(): void {
    this.#watch.tick();
  }

  #openLink({ link, port }: LinkSettings): void {
    const { me, addresses } = this.#state.config;
    const address = addresses.get(me.nodeId)?.get(link);
    if (address === undefined) return;
    // Links with one address and port share a socket, as in libknet.
    const twin = this.#state.links
      .values()
      .find((own) => own.port === port && own.address === canonical(address));
    const socket: UdpSocket =
      twin?.socket ??
      this.#state.ports.openSocket({
        address,
        port,
        onData: (data, _, from) => this.#intake.received(socket, data, from),
        onError: () => this.#state.count("errors"),
        onTooLarge: () => this.#watch.tooLarge(socket),
      });
    const out = new LinkOut(socket);
    this.#state.links.set(link, {
      link,
      address: canonical(address),
      port,
      socket,
      out,
      retired: false,
    });
    socket.joinRuns(this.#joinsRuns);
  }

  #anyMusterNode(): boolean {
    return [...this.#state.hosts.values()].some((host) => host.isMuster);
  }

  setMusterNodes(nodes: readonly number[]): void {
    const before = this.#anyMusterNode();
    for (const host of this.#state.hosts.values()) host.isMuster = nodes.includes(host.nodeId);
    const now = this.#anyMusterNode();
    if (now !== before) this.#joinRuns(now);
  }

  expectOthers(): void {
    if (this.#joinsRuns) this.#joinRuns(false);
  }

  /** Only among muster nodes: joined datagrams of others could not be told apart. */
  #joinRuns(on: boolean): void {
    this.#joinsRuns = on;
    for (const own of this.#state.links.values()) own.socket.joinRuns(on);
  }

  get kinPacketRoom(): number {
    const pieces = this.#state.paths().map((path) => {
      const room = this.#state.pieceRoom(path);
      return Math.min(BULK_PIECES_MAX, runPieces(room)) * (room - BULK_HEADER);
    });
    const { overhead } = this.#state.keys.sealing;
    const seal = overhead === null ? 0 : overhead.salt + overhead.block + overhead.hash;
    return Math.min(...pieces) - seal - KNET_DATA_HEADER;
  }

  get datagramRoom(): number {
    return Math.min(...this.#state.paths().map((path) => this.#state.dataMtu(path)));
  }

  reconfigure(config: RingConfig): void {
    const { links } = this.#state;
    this.flush();
    this.#state.config = config;
    retireLinks(this.#state);
    for (const link of config.settings.links) if (!links.has(link.link)) this.#openLink(link);
    arrangeHosts(this.#state, this.#assemblies);
    closeUnneededLinks(this.#state);
    warnOfLastWays(this.#state);
    this.#watch.wake();
  }

  prepare(config: RingConfig): void {
    checkSupported(config.settings);
    checkLastWaysStay(this.#state, config);
    this.#state.keys.prepare(this.#state.ports.loadKey(config.settings));
  }

  get keys(): RingKeys {
    return this.#state.keys;
  }

  unicast(node: number, packet: Uint8Array, copies: number): void {
    const host = this.#state.hosts.get(node);
    if (host === undefined) return;
    const copy = packet.slice();
    setTarget(copy, node);
    this.#sender.send([host], copy, false, copies);
  }

  broadcast(packet: Uint8Array, _to: readonly number[], copies: number): void {
    this.#sender.send([...this.#state.hosts.values()], packet, true, copies);
  }

  flush(): void {
    for (const own of this.#state.links.values()) own.out.flush();
  }

  close(): void {
    const { links } = this.#state;
    this.flush();
    this.#watch.close();
    for (const own of links.values()) own.socket.close();
    links.clear();
  }

  counters(): Record<string, number> {
    const { counts } = this.#state;
    const hosts = [...this.#state.hosts.values()];
    const links = [...this.#state.links.values()];
    return {
      ...counts,
      sent: links.reduce((sum, own) => sum + own.out.datagrams, 0),
      "dropped.duplicate": hosts.reduce(
        (sum, host) => sum + host.receiver.duplicates,
        this.#assemblies.duplicates,
      ),
      "dropped.incomplete": hosts.reduce(
        (sum, host) => sum + host.bulk.abandoned,
        this.#assemblies.abandoned,
      ),
      receiveBuffer: Math.min(...links.map((own) => own.socket.receiveBuffer)),
    };
  }

  *stats(): Generator<[string, CmapValue]> {
    for (const [key, value] of typed("u64", { ...this.#state.stats }))
      yield [`handle.${key}`, value];
    for (const { nodeId, paths } of this.#state.hosts.values()) {
      for (const { link, stats, state } of paths) {
        for (const [key, value] of [
          ...stats.entries(),
          ...typed("u32", { up_count: state.upCount }),
        ]) {
          yield [`node${nodeId}.link${link}.${key}`, value];
        }
      }
    }
  }

  clearStats(): void {
    this.#state.stats = { ...NO_TRAFFIC };
    for (const path of this.#state.paths()) path.stats = new PathStats();
  }

  status(): TransportStatus {
    const { config, hosts } = this.#state;
    const ascending = [...this.#state.links.values()]
      .filter((own) => !own.retired)
      .sort((a, b) => a.link - b.link);
    const links: LinkStatus[] = ascending.map((own) => ({
      link: own.link,
      protocol: "udp",
      address: own.address,
      nodes: config.settings.nodes.flatMap((node) => {
        if (node.nodeId === config.me.nodeId) return [this.#self(own)];
        const path = pathOf(hosts.get(node.nodeId), own.link);
        return path === undefined ? [] : [this.#nodeStatus(node.nodeId, path)];
      }),
    }));
    return { links };
  }

  #self(own: OwnLink) {
    const { nodeId } = this.#state.config.me;
    const { address } = own;
    return { nodeId, address, enabled: true, connected: true, mtu: 0, latencyMs: 0, downCount: 0 };
  }

  #nodeStatus(nodeId: number, path: Path) {
    return {
      nodeId,
      address: path.address,
      enabled: true,
      connected: path.state.connected,
      mtu: this.#state.dataMtu(path),
      latencyMs: path.state.latencyMs,
      downCount: path.state.downCount,
    };
  }
}
