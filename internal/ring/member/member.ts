import { isAddress, readDeviceSettings } from "../../foundations/corosync-conf/mod.ts";
import type { ListedNode, RingContact, RingEvent } from "../../foundations/ports/mod.ts";
import type { RingView } from "../qdevice/mod.ts";
import { type QuorumStatus, VoteQuorum } from "../quorum/mod.ts";
import {
  Groups,
  type PlainService,
  type RingChange,
  RingStack,
  type TotemSettings,
} from "../totem/mod.ts";
import { encodeConfigVersion, encodeShutdown, getU32, MCAST_HEADER_SIZE } from "../wire/mod.ts";
import { Alone } from "./alone.ts";
import type { RingConfig } from "./config.ts";
import { KeyChange } from "./key-change.ts";
import type { MemberPorts } from "./ports.ts";
import { Reconfiguration } from "./reconfiguration.ts";
import { CfgService, ConfigVersions, NodeList } from "./services.ts";
import { packetRoom, quorumOptions, totemSettings } from "./settings.ts";
import type { Transport } from "./transport.ts";

/** Below this a suitable size is none: a path so narrow is still being measured. */
const MUSTER_PAYLOAD_LEAST = 16 * 1024;
/** No path is so narrow that smaller frames would pay. */
const SMALLEST_PAYLOAD = 400;
/** Where the header of every packet has the id of its sender. */
const SENDER_AT = 5;

export interface MemberOptions {
  config: RingConfig;
  /** Above that of every ring that this node has been in. */
  ringSeq: number;
  /** Its disk has the record that it goes on alone. */
  isAlone?: boolean;
  /** Services besides Corosync's own. */
  services?: PlainService[];
}

/** One node's part in the ring. Whatever is done to it or to its parts is done within {@link step}. */
export class Member {
  config: RingConfig;
  transport: Transport | null = null;
  /** What was last announced. */
  lastQuorum: QuorumStatus | null = null;
  readonly nodeId: number;
  readonly stack: RingStack;
  readonly groups: Groups;
  readonly quorum: VoteQuorum;
  readonly versions: ConfigVersions;
  readonly nodeList: NodeList;
  readonly reconfiguration: Reconfiguration;
  readonly keyChange: KeyChange;
  readonly alone: Alone;
  readonly joinCounts = new Map<number, number>();
  readonly #ports: MemberPorts;
  #settings: TotemSettings;
  /** Members that are known to be of our kind while the ring stands. */
  #musterNodes: readonly number[] = [];
  #viewChanged = false;
  /** It has had quorum or another member since its start, so its node may run resources. */
  #hasTakenPart = false;
  #isOutdated = false;

  constructor(options: MemberOptions, ports: MemberPorts) {
    const { config } = options;
    this.config = config;
    this.nodeId = config.me.nodeId;
    this.#ports = ports;
    this.#settings = totemSettings(config.settings, packetRoom(config));
    this.alone = new Alone(this, ports, options.isAlone === true);
    this.groups = new Groups(this.nodeId, {
      send: (message, how) => this.stack.send(message, how),
      changed: (change) => ports.groupChanged?.(change),
      message: (group, from, payload) => ports.groupMessage?.(group, from, payload),
    });
    this.quorum = new VoteQuorum(this.nodeId, quorumOptions(config), {
      send: (message) => this.stack.send(message),
      changed: (status) => this.#quorumChanged(status),
      log: (level, text, subsystem) => ports.log(level, subsystem ?? "VOTEQ", text),
    });
    this.versions = new ConfigVersions(
      () => this.config.settings.configVersion,
      (newest) => this.#outdated(newest),
    );
    this.nodeList = new NodeList((change) => ports.nodesChanged?.(change));
    this.reconfiguration = new Reconfiguration(this, ports);
    this.keyChange = new KeyChange(this, ports.log);
    this.stack = this.#makeStack(options);
  }

  #makeStack({ ringSeq, services = [] }: MemberOptions): RingStack {
    const ports = this.#ports;
    const cfg = new CfgService(this.nodeId, {
      killed: (reason) => this.#killed(reason),
      reload: (from) => this.reconfiguration.reload(from),
      cryptoPhase: (phase, from) => this.keyChange.take(phase, from),
      leaving: (from) => ports.log("notice", "CFG", `Node ${from} was shut down by sysadmin`),
    });
    const quorum = this.#countsVotes ? [this.quorum] : [];
    return new RingStack({
      me: this.nodeId,
      ringSeq,
      settings: this.#settings,
      synchronized: [this.versions, this.groups, this.nodeList, ...quorum],
      plain: [cfg, ...services],
      effects: {
        unicast: (node, packet, copies = 0) => this.transport?.unicast(node, packet, copies),
        broadcast: (packet, scope, copies = 0) =>
          this.transport?.broadcast(packet, this.#targets(scope), copies),
        loopback: ports.loopback,
        storeRingSeq: ports.storeRingSeq,
        log: (level, text) => ports.log(level, "TOTEM", text),
        ringChanged: (change) => this.#ringChanged(change),
        transitional: (members) => ports.transitional?.(members),
        silent: (silence) => ports.silent?.(silence),
        unlisted: (from, nodes) => this.#metUnlisted(from, nodes),
        parted: (nodes) => {
          if (this.#countsVotes) this.quorum.parted(nodes);
        },
        synchronized: (allMuster) => this.#synchronized(allMuster),
      },
    });
  }

  /** Runs `act`, then sends what came of it. */
  step(nowMs: number, act: (nowMs: number) => void): void {
    this.quorum.now = nowMs;
    act(nowMs);
    if (this.stack.totem.state !== "operational") this.transport?.expectOthers?.();
    this.stack.flush(nowMs);
    this.transport?.flush();
    if (!this.#viewChanged) return;
    this.#viewChanged = false;
    this.#ports.viewChanged?.();
  }

  start(transport: Transport, nowMs: number): void {
    this.transport = transport;
    this.alone.start(nowMs);
    this.stack.totem.start(nowMs);
    if (!this.#countsVotes) this.lastQuorum = this.#alwaysQuorate();
  }

  packet(packet: Uint8Array, nowMs: number): void {
    if (packet.length < SENDER_AT + 4 || this.alone.admits(getU32(packet, SENDER_AT)))
      this.stack.totem.packet(packet, nowMs);
  }

  /** When {@link tick} is due; Infinity for never. */
  get nextTick(): number {
    return Math.min(this.stack.totem.nextTick, this.quorum.nextTick, this.alone.nextTick);
  }

  tick(nowMs: number): void {
    if (this.stack.totem.nextTick <= nowMs) this.stack.totem.tick(nowMs);
    if (this.quorum.nextTick <= nowMs) this.quorum.tick(nowMs);
    if (this.alone.nextTick <= nowMs) this.alone.tick();
  }

  /** Goes on with a configuration that was checked against the running one. */
  apply(config: RingConfig, askedHere = false): void {
    this.applyExceptQuorum(config);
    if (this.#countsVotes) this.quorum.reconfigure(quorumOptions(config), askedHere);
  }

  /** Votes that a user has set at run time stay. */
  applyExceptQuorum(config: RingConfig): void {
    const version = config.settings.configVersion;
    if (version !== this.config.settings.configVersion)
      this.stack.send(encodeConfigVersion(version));
    this.config = config;
    this.transport?.reconfigure(config);
    this.tune(totemSettings(config.settings, packetRoom(config)));
    this.#viewChanged = true;
    this.#ports.reconfigured?.();
  }

  /**
   * Gives totem its settings, with frames that fit the paths as they are now. Between our own kind
   * packets take a shorter way, for which another size suits.
   */
  tune(settings: TotemSettings = this.#settings): void {
    this.#settings = settings;
    this.transport?.setMusterNodes(this.#musterNodes);
    const room = (this.transport?.kinPacketRoom ?? Infinity) - MCAST_HEADER_SIZE;
    const suits = this.#musterNodes.length > 1 && room >= MUSTER_PAYLOAD_LEAST;
    const payloadLimit = suits ? Math.min(settings.payloadLimit, room) : settings.payloadLimit;
    const datagram = (this.transport?.datagramRoom ?? Infinity) - MCAST_HEADER_SIZE;
    const payloadLeast = Math.min(
      settings.payloadLeast,
      payloadLimit,
      Math.max(datagram, SMALLEST_PAYLOAD),
    );
    this.stack.totem.reconfigure({ ...settings, payloadLimit, payloadLeast });
  }

  /** The first half of an orderly exit; totem leaves when this has been sent. */
  announceLeaving(): void {
    if (this.config.settings.quorum.allowDownscale) this.quorum.announceLeaving();
    this.stack.send(encodeShutdown());
  }

  /** Before the first ring, a lone node without quorum. */
  get quorumStatus(): QuorumStatus {
    const status = this.#countsVotes ? this.quorum.status() : this.#alwaysQuorate();
    const { ring } = this.stack.totem;
    return this.#withAlone({ ...status, members: this.lastQuorum?.members ?? [], ring });
  }

  #withAlone(given: QuorumStatus): QuorumStatus {
    const status = { ...given };
    delete status.isAlone;
    return this.alone.isInEffect ? { ...status, isAlone: true } : status;
  }

  /** Tells the last status again, with what has changed about going on alone. */
  announceQuorum(): void {
    if (this.lastQuorum !== null) this.#quorumChanged(this.lastQuorum);
  }

  /** What corosync-qdevice is told. It hears of a new ring before that ring's votes are counted. */
  get view(): RingView {
    const { tree, settings } = this.config;
    const { ring, members, expectedVotes } = this.quorum.status();
    return {
      nodeId: this.nodeId,
      ring,
      members,
      expectedVotes,
      settings: readDeviceSettings(tree, settings),
      configured: settings.nodes.map((node) => node.nodeId),
      quorate: this.lastQuorum?.quorate === true,
    };
  }

  /** What a client is told when it joins, and after each reload. */
  get hello(): Omit<Extract<RingEvent, { type: "hello" }>, "type"> {
    const { clusterName, nodes, quorum } = this.config.settings;
    const listed = nodes.map((node): ListedNode => {
      const name = node.name ?? node.addresses.get(0) ?? String(node.nodeId);
      const nameless = node.name === null && isAddress(name);
      return { nodeId: node.nodeId, name, ...(nameless ? { nameless } : {}) };
    });
    return {
      nodeId: this.nodeId,
      clusterName,
      nodes: listed,
      consensusMs: this.#settings.consensus,
      tokenMs: this.#settings.token,
      ...(quorum.device === null ? {} : { deviceSyncMs: quorum.device.syncTimeoutMs }),
    };
  }

  contact(leaving: number[], nowMs: number): RingContact {
    const { ringSeq, confirmedAt, mergedAt, partedAt } = this.stack.totem.contact;
    const isQuorate = this.lastQuorum?.quorate === true && this.lastQuorum.ring.seq === ringSeq;
    return {
      ringSeq,
      confirmedMs: isQuorate && confirmedAt !== null ? nowMs - confirmedAt : null,
      mergedMs: nowMs - mergedAt,
      partedMs: Object.fromEntries([...partedAt].map(([node, atMs]) => [node, nowMs - atMs])),
      leaving,
      keepsQuorum: this.quorum.outlasts(leaving),
    };
  }

  get #countsVotes(): boolean {
    return this.config.settings.quorum.enabled;
  }

  #targets(scope: "members" | "listed"): readonly number[] {
    return scope === "members"
      ? this.stack.totem.recipients
      : this.config.settings.nodes.map((node) => node.nodeId);
  }

  #ringChanged(change: RingChange): void {
    const { ring, joined, left } = change;
    this.#musterNodes = [];
    this.tune();
    const came = joined.length > 0 ? ` joined: ${joined.join(" ")}` : "";
    const went = left.length > 0 ? ` left: ${left.join(" ")}` : "";
    const id = `${ring.rep.toString(16)}.${ring.seq.toString(16)}`;
    this.#ports.log(
      "notice",
      "TOTEM",
      `A new membership (${id}) was formed. Members${came}${went}`,
    );
    for (const node of joined) this.joinCounts.set(node, (this.joinCounts.get(node) ?? 0) + 1);
    this.#viewChanged = true;
    this.#ports.ringChanged?.(change);
  }

  #synchronized(allMuster: boolean): void {
    this.#musterNodes = allMuster ? this.stack.totem.members : [];
    this.tune();
    this.#ports.log(
      "notice",
      "MAIN",
      "Completed service synchronization, ready to provide service.",
    );
    if (!this.#countsVotes) this.#quorumChanged(this.#alwaysQuorate());
    this.keyChange.forgetOffers();
    // A node that is cut off must not take a key that it alone was given.
    if (this.quorumStatus.quorate) this.keyChange.offer();
  }

  #alwaysQuorate(): QuorumStatus {
    const members = [...this.stack.totem.members];
    return { ...this.quorum.status(), quorate: true, members, ring: this.stack.totem.ring };
  }

  #quorumChanged(counted: QuorumStatus): void {
    const status = this.#withAlone(counted);
    const members = status.members.join(" ");
    if (members !== this.lastQuorum?.members.join(" ")) {
      this.#ports.log("notice", "QUORUM", `Members[${status.members.length}]: ${members}`);
    }
    this.lastQuorum = status;
    this.#hasTakenPart ||= status.quorate || status.members.length > 1;
    this.#viewChanged = true;
    this.#ports.quorumChanged?.(status);
    this.alone.review();
  }

  /** Corosync's words; what manages it reads them in the log. */
  #outdated(newest: bigint): void {
    const own = this.config.settings.configVersion;
    const text = `Received config version (${newest}) is different than my config version (${own})! Exiting`;
    this.#ports.log("error", "CMAP", text);
    this.#endOutdated();
  }

  /** No ring can form of nodes that do not all know each other, and each attempt stalls the others. So the newcomer gives way. */
  #metUnlisted(from: number, nodes: readonly number[]): void {
    if (this.#hasTakenPart || this.#isOutdated) return;
    this.#ports.log(
      "error",
      "MAIN",
      `Node ${from} is in a cluster with node ${nodes.join(", ")}, which corosync.conf on this node does not list. Exiting`,
    );
    this.#endOutdated();
  }

  #endOutdated(): void {
    this.#isOutdated = true;
    this.#ports.log(
      "error",
      "MAIN",
      `corosync.conf on this node is outdated. Run 'muster node restore ${this.config.me.name ?? "NODE"}' on a node of the running cluster`,
    );
    this.#ports.end("outdated");
  }

  #killed(reason: string): void {
    this.#ports.log("error", "CFG", `Killed by node: ${reason}`);
    this.#ports.end("killed");
  }
}
