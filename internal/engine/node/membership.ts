import { CRM_FEATURE_SET, isQuorumExclusive, isTrue } from "../../foundations/base/mod.ts";
import { propertiesOf, statesOf } from "../../foundations/cib/mod.ts";
import type { RingEvent, RingQuorum } from "../../foundations/ports/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import {
  activeIn,
  type ClusterNode,
  findNodeState,
  keepLocks,
  overwrittenMembers,
  renumberChanges,
  restoredStates,
  staleAttributes,
} from "../controller/mod.ts";
import { SBD_DISK_COUNT } from "../fencer/mod.ts";
import type { LostMember } from "./group/group.ts";
import { activeInstances, lostServices, otherInstances } from "./group/shared-events.ts";
import {
  joinChanges,
  recordActiveResources,
  recordedWithoutQuorum,
  recordsEarlierEngine,
} from "./join.ts";
import type { Parts } from "./parts.ts";
import { leavesStartState, START_STATE, startStateChanges } from "./start-state.ts";

/** How long members that brought quorum may take to agree, by which all join anew. */
const QUORUM_SEEN_MS = 1_000;

/** Attributes of the CIB's root that a pushed file cannot know. */
const SAID_BY_DC = ["have-quorum", "dc-uuid"];

/** Who is in the ring and in the group, and what the rest of the node has to know of it. */
export class Membership {
  readonly #parts: Parts;
  #connected = false;
  #consensusMs: number | undefined;
  #tokenMs: number | undefined;
  #deviceSyncMs = 0;
  #quorum: RingQuorum | null = null;
  /** Since this engine was started its partition had quorum. */
  #quorumSeen = false;
  /** At some time since the members last agreed. */
  #wasInquorate = false;
  #startStateDue = true;
  #sawLoss = false;
  /** Nodes in the ring whose engines died and have not come back. */
  readonly #crashed = new Set<string>();
  /** Nodes that were lost since the adapters were last told of the members; some are back. */
  readonly #parted = new Set<string>();
  /** Members that the last snapshot shows without resources, and that have yet to tell what they run. */
  #untold = new Set<string>();
  /** Seconds since 1970 when this engine first agreed with its peers; 0 before. */
  #joinedAt = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** To the ring's daemon. */
  get connected(): boolean {
    return this.#connected;
  }

  get tokenMs(): number | undefined {
    return this.#tokenMs;
  }

  get consensusMs(): number | undefined {
    return this.#consensusMs;
  }

  /** For so long after a change of members, quorum may wait for the quorum device; 0 without one. */
  get deviceSyncMs(): number {
    return this.#deviceSyncMs;
  }

  /** Null without a ring. */
  get quorum(): RingQuorum | null {
    return this.#quorum;
  }

  /** Back from a split, it has yet to hear what the others have done meanwhile. */
  get returning(): boolean {
    return this.#wasInquorate && !this.#parts.group.synced;
  }

  get hasJoined(): boolean {
    return this.#joinedAt !== 0;
  }

  /** This engine has lost a peer or its ring at some time, so it may have been cut off. */
  get sawLoss(): boolean {
    return this.#sawLoss;
  }

  /** The members of the group. */
  nodes(): ClusterNode[] {
    const { group, names } = this.#parts;
    return group.members.map((member) => names.byId(member.nodeId));
  }

  // --- The ring -------------------------------------------------------------------------------

  /** Said again when corosync.conf was read anew: nodes may have come or gone. */
  ringFound(hello: Extract<RingEvent, { type: "hello" }>): void {
    const { effects, names } = this.#parts;
    names.configure(hello.nodes);
    this.#consensusMs = hello.consensusMs;
    this.#tokenMs = hello.tokenMs;
    this.#deviceSyncMs = hello.deviceSyncMs ?? 0;
    if (!this.#connected) effects.log("info", `Connected to corosync as node ${hello.nodeId}`);
    this.#connected = true;
  }

  ringChanged(quorum: RingQuorum): void {
    const { effects, names, watchdog, watchers } = this.#parts;
    const before = this.#quorum;
    this.#quorum = quorum;
    this.#wasInquorate ||= !quorum.quorate;
    this.#parts.group.checkCharge();
    watchdog?.quorum(quorum);
    this.#parts.resetWaits.quorumChanged(before, quorum);
    this.#parts.lease.quorumChanged();
    names.ringChanged(quorum.members, this.#nowS());
    this.#tellRing(before?.members ?? [], quorum.members);
    if ((before?.quorate ?? false) !== quorum.quorate) {
      const members = quorum.members.length;
      effects.record({
        kind: "quorum",
        quorate: quorum.quorate,
        members,
        hasDevice: this.#deviceSyncMs > 0,
      });
    }
    this.#tellQuorum(quorum);
    if (quorum.quorate && !this.#quorumSeen) {
      this.#quorumSeen = true;
      // Mostly quorum comes with new members, and all join anew with them.
      effects.setTimer("node:quorum-seen", QUORUM_SEEN_MS);
    }
    watchers.cluster();
  }

  /** An outdated record of quorum can arrive after its correction was dropped: the DC looks again. */
  checkQuorumRecord(): void {
    const { cib, group, leadership } = this.#parts;
    if (this.#quorum === null || !leadership.isDc || group.outbox.sending) return;
    if (isTrue(cib.get("have-quorum")) !== this.#quorum.quorate) this.#tellQuorum(this.#quorum);
  }

  #tellQuorum(quorum: RingQuorum): void {
    this.#parts.effects.toController({
      type: "quorum",
      quorate: quorum.quorate,
      exclusive: isQuorumExclusive(quorum),
      ring: quorum.members,
    });
  }

  ringLost(reason: string): void {
    const { effects, group, leadership, waiting, watchdog, watchers } = this.#parts;
    if (this.#connected) effects.record({ kind: "ring-lost", reason });
    this.#sawLoss ||= this.hasJoined;
    this.#connected = false;
    this.#quorum = null;
    watchdog?.quorum(null);
    group.disconnected();
    waiting.disconnected();
    leadership.lost();
    watchers.cluster();
  }

  #tellRing(before: number[], now: number[]): void {
    const { alerts, effects, names } = this.#parts;
    const tell = (nodeId: number, state: "member" | "lost"): void => {
      effects.record({ kind: "peer-state", node: names.byId(nodeId).name, state });
      alerts.node(names.byId(nodeId), state);
    };
    for (const nodeId of now) if (!before.includes(nodeId)) tell(nodeId, "member");
    for (const nodeId of before) {
      if (now.includes(nodeId)) continue;
      tell(nodeId, "lost");
      const { name } = names.byId(nodeId);
      // The group has lost it already, but its services ran until now.
      if (this.#crashed.delete(name)) this.#logLoss(name, true);
      effects.toAttributes({ type: "gone", name });
    }
  }

  /** What was recorded of this node before there was quorum is said again, unless all joined since. */
  quorumSeen(): void {
    const { group, options } = this.#parts;
    const uuid = String(options.nodeId);
    if (group.synced && recordedWithoutQuorum(group.replica.cib, uuid)) this.#join(false);
  }

  // --- The group ------------------------------------------------------------------------------

  lost(members: LostMember[]): void {
    const { effects, group, leadership, names, waiting } = this.#parts;
    this.#sawLoss = true;
    for (const { nodeId, nodeDown, crashed, rebooted } of members) {
      const node = names.byId(nodeId);
      if (crashed) this.#crashed.add(node.name);
      this.#parted.add(node.name);
      this.#parts.resetWaits.engineLost(nodeId);
      names.engineChanged(nodeId, this.#nowS());
      this.#logLoss(node.name, nodeDown || rebooted);
      waiting.lost(node.name);
      effects.toController({ type: "left", node, nodeDown, members: this.nodes() });
    }
    this.#parts.takeovers.announce();
    if (!group.synced) return;
    this.#tellAdapters();
    const dcLeft = !this.nodes().some((node) => node.name === leadership.dcName);
    if (!dcLeft) return;
    effects.afterwards(() => leadership.elect({ fresh: false, joining: false }));
    // Nobody came, so nobody agrees anew: the members join the next DC by themselves.
    effects.afterwards(() => this.#join(false));
  }

  #logLoss(name: string, nodeDown: boolean): void {
    const { effects } = this.#parts;
    effects.record({ kind: nodeDown ? "node-lost" : "engine-lost", node: name });
    const services = nodeDown && lostServices(this.#parts.cib, name);
    if (services) effects.record(services);
  }

  #logInstances(): void {
    const { cib, effects, options } = this.#parts;
    for (const event of otherInstances(cib, options.nodeName)) effects.record(event);
  }

  /** Gives the members that it shows without resources. */
  #recordSnapshot(): Set<string> {
    const { cib, effects, group } = this.#parts;
    const offers = [...group.offers().values()];
    const [members, instances] = [offers.map(({ name }) => name), activeInstances(cib)];
    const oldestMs = 1000 * Math.max(0, ...offers.map(({ ageS }) => ageS));
    effects.record({ kind: "snapshot", members, oldestMs, instances });
    return new Set(members).difference(new Set(instances.map(({ node }) => node)));
  }

  /** The CIB that the members have agreed on may be that of a side which knew nothing of this node. */
  historyArrived(name: string): void {
    if (!this.#untold.delete(name)) return;
    const [state] = statesOf(this.#parts.cib, name);
    if (state !== undefined && activeIn(state).length > 0) this.#recordSnapshot();
  }

  agreed(fresh: boolean, replaced: boolean): void {
    const { attributes, effects, fencer, group, inbox, leadership, leaving, names, watchers } =
      this.#parts;
    effects.clearTimer("node:held");
    this.#parts.lastVotes.agreed();
    this.#parts.remotePromises.agreed();
    this.#wasInquorate = this.#quorum?.quorate !== true;
    for (const [nodeId, offer] of group.offers()) {
      names.learn(nodeId, offer.name);
      names.engineChanged(nodeId, this.#nowS());
      fencer.returned(offer.name);
    }
    const first = !this.hasJoined;
    if (first) this.#joinedAt = this.#nowS();
    if (replaced) watchers.replaced();
    if (replaced) this.#logInstances();
    inbox.recordChecks(false);
    this.#untold = this.#recordSnapshot();
    this.#parts.jobLimits.membersJoined();
    inbox.configurationChanged();
    if (!first) {
      this.#giveWay();
      this.#parts.takeovers.giveWay();
      this.#resumeConnections();
    }
    if (group.outvoted)
      effects.toAttributes({ type: "outvoted", driven: this.#parts.remotes.driven });
    this.#tellAdapters();
    effects.afterwards(() => leadership.elect({ fresh, joining: true }));
    effects.afterwards(() => {
      if (first) this.#parts.absentPeers.recall();
      this.#join(first);
      if (replaced && leadership.isDc) attributes.request({ task: "refresh" });
      if (leaving.stopping) leaving.requestShutdown();
    });
  }

  /**
   * Members whose records a tool took away join again. `whole`: it changed wholesale, so that a
   * status which differs is an old one, not an edit.
   */
  changedByTool(before: Element, whole: boolean): void {
    const { attributes, changes, cib, effects, leadership, names, options } = this.#parts;
    const state = options.agentEnv[START_STATE];
    this.#startStateDue &&= !leavesStartState(before, cib, String(options.nodeId), state);
    const nodes = overwrittenMembers(before, cib, this.nodes(), whole);
    const misnumbered = renumberChanges(cib, [...this.nodes(), ...names.configured]).length > 0;
    const misheaded = whole && SAID_BY_DC.some((name) => cib.get(name) !== before.get(name));
    if (nodes.length === 0 && !whole && !misnumbered) return;
    const restored = [
      ...restoredStates(before, cib, this.nodes()),
      ...staleAttributes(before, cib, this.nodes()),
    ];
    if (nodes.length + restored.length === 0 && !misnumbered && !misheaded) return;
    if (leadership.isDc) {
      if (restored.length > 0) changes.own("state", restored, null, null);
      effects.toController({ type: "overwritten", nodes });
      attributes.request({ task: "refresh" });
    }
    // The DC's own join comes behind what it writes: nothing is decided before that is there.
    if (leadership.isDc || nodes.includes(options.nodeName))
      effects.afterwards(() => this.#join(false, { restoring: true }));
  }

  /** An engine that hears of its own fencing ends. If this one is recorded as down, it came after that. */
  fencingRecorded(): void {
    const { attributes, cib, effects, leaving, options } = this.#parts;
    const down = findNodeState(cib, String(options.nodeId))?.get("in_ccm") === "0";
    if (!down || leaving.exited) return;
    effects.afterwards(() => {
      this.#join(false);
      attributes.request({ task: "refresh" });
    });
  }

  /** Attribute manager and fencer know their peers by name. */
  #tellAdapters(): void {
    const members = this.nodes();
    // Who went and came back at once has missed what was said meanwhile, and forgotten or was
    // forgotten: it counts as gone first.
    const stayed = members.filter(({ name }) => !this.#parted.has(name));
    if (stayed.length < members.length) this.#tellMembers(stayed);
    this.#tellMembers(members);
    for (const { name } of members) this.#crashed.delete(name);
    this.#parted.clear();
  }

  #tellMembers(members: ClusterNode[]): void {
    const { effects } = this.#parts;
    effects.toAttributes({
      type: "members",
      members: members.map(({ name, uuid }) => ({ name, id: uuid })),
      crashed: [...this.#crashed],
    });
    effects.toFencer({ type: "members", names: members.map((node) => node.name) });
  }

  /**
   * Writes this node's state and history into the CIB that was agreed on. `restoring`: the states of
   * remote nodes are a tool's, and the DC is putting the true ones back.
   */
  #join(first: boolean, { restoring = false } = {}): void {
    const { attributes, executor, group, leaving, names, options, remotes } = this.#parts;
    const { cib } = group.replica;
    const self = names.byId(options.nodeId);
    if (first) remotes.takeOver(cib, self.uuid, (resource) => executor.local.adopt(resource));
    const history = executor.local.history();
    const properties = propertiesOf(this.#parts);
    if (properties.get("shutdown-lock")) keepLocks(history, cib);
    const probes = properties.get("enable-startup-probes");
    // An engine that was alone at first has removed the old attributes only from its own copy.
    const isOutdated = !first && !restoring && recordsEarlierEngine(cib, self.uuid, this.#joinedAt);
    const changes = [
      ...joinChanges(cib, self, this.#joinedAt, history, first || isOutdated, this.#quorumSeen),
      ...recordActiveResources(cib, self, executor.local.activeResources, probes),
      ...(restoring ? [] : remotes.missedHistory(cib)),
    ];
    this.#takeStartState(self);
    this.#parts.changes.own("join", changes, null, null);
    if (isOutdated) attributes.request({ task: "refresh" });
    attributes.set("#feature-set", CRM_FEATURE_SET);
    const disks = options.watchdog?.watcher?.disks ?? 0;
    if (disks > 0) attributes.set(SBD_DISK_COUNT, String(disks));
    this.#parts.lease.joined();
    if (!leaving.stopping) attributes.set("shutdown", null);
  }

  /** While it was alone, this engine may have probed them, and found none. */
  #resumeConnections(): void {
    const { executor, group, options, remotes } = this.#parts;
    remotes.resume(group.replica.cib, String(options.nodeId), (resource) => {
      group.outbox.withdraw(resource.id);
      executor.local.adopt(resource);
    });
  }

  /** Ends and forgets the connections that others have made anew, before the join tells of them. */
  #giveWay(): void {
    const { attributes, executor, group, options, remotes } = this.#parts;
    remotes.giveWay(group.replica.cib, (resource) => {
      // Sent now, these results would overwrite the next driver's, or get the remote node fenced.
      group.outbox.withdraw(resource);
      executor.apply(executor.local.forget(resource));
      attributes.request({ task: "clear-failure", nodes: [options.nodeName], resource });
    });
  }

  /**
   * At each join until it was done with quorum, as what is changed without may be given up, or until
   * a user has chosen another state.
   */
  #takeStartState(self: ClusterNode): void {
    if (!this.#startStateDue) return;
    const { changes, cib, effects, options } = this.#parts;
    const state = options.agentEnv[START_STATE];
    const wanted = startStateChanges(cib, self, state);
    this.#startStateDue = this.#quorum?.quorate !== true;
    if (wanted.length === 0) return;
    effects.log(
      "notice",
      `This node joins in the state ${state}, because ${START_STATE} is set to that`,
    );
    changes.own("client", wanted, null, null);
  }

  #nowS(): number {
    return Math.floor(this.#parts.nowMs / 1000);
  }
}
