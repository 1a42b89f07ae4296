import { ExitCode } from "../../../foundations/base/mod.ts";
import { changeSummary, withSharedOnly } from "../../../foundations/changes/mod.ts";
import {
  DISCARDED_ATTRIBUTE,
  DISCARDED_DETAILS,
  endsTemporaryChange,
  isPassingChange,
  isTemporary,
  propertiesOf,
  sameElement,
} from "../../../foundations/cib/mod.ts";
import type { RingEvent, RingMember } from "../../../foundations/ports/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { AttributeRequest } from "../../attributes/mod.ts";
import { nameClash } from "../names.ts";
import type { Parts } from "../parts.ts";
import { epochsOf, ownBaseline } from "./baseline.ts";
import { messageNumber, Reassembler, splitPayload } from "./chunks.ts";
import { commonEpoch, discardedCheckpoint, losesChanges } from "./discarded.ts";
import { LineageKeeper, NO_LINEAGE } from "./lineage.ts";
import {
  type ChangeMessage,
  decodeMessage,
  encodeMessage,
  type GroupMessage,
  isByTool,
  type Offer,
} from "./messages.ts";
import { type ChangeDone, Outbox } from "./outbox.ts";
import { type Applied, type MemberKey, memberKey, nodeIdOf, Replica } from "./replica.ts";

/** How long changes wait for the members to agree before their clients are told. */
const QUEUED_CHANGES_MS = 60_000;
const LONGEST_EDITS = 1_000;

/** Messages that this layer deals with itself. */
type InnerMessage = Extract<GroupMessage, { kind: "offer" | "image" | "change" }>;
export type OuterMessage = Exclude<GroupMessage, InnerMessage>;

export interface LostMember {
  nodeId: number;
  /** The node went, not only its engine. */
  nodeDown: boolean;
  /** Its engine died; it did not leave in order. */
  crashed: boolean;
  /** The node went, and is back at once with another engine, as after a boot within the token timeout. */
  rebooted: boolean;
}

/**
 * The engines of the cluster as one group: an ordered stream of messages with the CIB replicated
 * under it. Whoever is above it sees agreed members and applied changes.
 */
export class Group {
  readonly replica: Replica;
  readonly outbox = new Outbox();
  readonly lineage: LineageKeeper;
  readonly #parts: Parts;
  /** Our key in the group, once the ring has told it. */
  #self: MemberKey;
  readonly #nodeId: number;
  #reassembler = new Reassembler();
  #members: RingMember[] = [];
  #live = false;
  /** The copy from before a change that its command is going to take back. */
  #beforeTemporary: Element | null = null;
  /** The CIB was agreed on, and changed since, with quorum only. */
  #quorate: boolean;
  /** The members agreed with quorum, but a voter whose engine is absent may have a copy that has to win. */
  #awaitsVoters = false;
  /** See {@link Offer.asStored}. */
  #asStored: boolean;
  /** Of our last message that was sent, and of the last that came back. */
  #number = 0;
  #returned = 0;
  /** Offers since the members last changed, by node id. */
  readonly #named = new Map<number, Offer>();
  /** The nodes with which this engine has ever agreed. */
  readonly #met = new Set<number>();

  constructor(parts: Parts) {
    const { nodeId, pid, cib, baseline, lineage = NO_LINEAGE, startedAt } = parts.options;
    this.#parts = parts;
    this.#self = memberKey({ nodeId, pid });
    this.#nodeId = nodeId;
    // The options live as long as the engine, and would keep every later version of their CIB.
    this.replica = new Replica(cib.clone(), baseline);
    this.lineage = new LineageKeeper(lineage, `${nodeId}:${pid}:${startedAt.wallMs}`);
    this.#asStored = cib.get("have-quorum") !== "0";
    // A node that was fenced while it was cut off finds on its disk what it changed there.
    this.#quorate = baseline === null && this.#asStored;
  }

  get members(): readonly RingMember[] {
    return this.#members;
  }

  get synced(): boolean {
    return this.replica.synced;
  }

  /** Our messages that are on their way round the ring. */
  get backlog(): number {
    return this.#members.length === 0 ? 0 : Math.max(0, (this.#number - this.#returned) | 0);
  }

  /** A node gives orders only to engines with which it has agreed. An earlier order was meant for the engine before this one. */
  takesOrdersOf(nodeId: number): boolean {
    return this.#met.has(nodeId);
  }

  /** Offers of the members, by node id. */
  offers(): Map<number, Offer> {
    const byNode = new Map<number, Offer>();
    for (const [key, offer] of this.replica.offers) byNode.set(nodeIdOf(key), offer);
    return byNode;
  }

  /** Some member runs a release before 0.8.0. */
  get hasOlderMember(): boolean {
    return this.replica.offers.values().some(({ wallMs }) => wallMs === undefined);
  }

  /** When the members last agreed, others had been running with quorum, and this one had not. */
  get outvoted(): boolean {
    const offers = this.offers();
    const others = offers.values().some(({ live, quorate }) => live && quorate);
    return others && offers.get(this.#nodeId)?.quorate === false;
  }

  send(message: GroupMessage): void {
    this.#number += 1;
    for (const payload of splitPayload(encodeMessage(message), this.#number)) {
      this.#parts.effects.emit({ type: "multicast", payload });
    }
  }

  change(message: Omit<ChangeMessage, "serial">, done: ChangeDone | null, lasting?: true): void {
    const ready = this.outbox.add(message, this.synced, done, lasting);
    if (ready !== null) this.send(ready);
  }

  membership(event: Extract<RingEvent, { type: "membership" }>): void {
    const { effects, membership, watchers } = this.#parts;
    this.#members = event.members;
    this.#named.clear();
    for (const member of event.left) this.#reassembler.drop(memberKey(member));
    const wasSynced = this.synced;
    const keys = event.members.map(memberKey);
    // The ring may know us by another pid than we do (pid namespaces).
    const own = event.members.filter((member) => member.nodeId === this.#nodeId).map(memberKey);
    if (own.length > 0 && !own.includes(this.#self)) this.#self = own[0]!;
    this.checkCharge();
    const offering = this.replica.membership(keys, event.joined.length > 0);
    if (event.left.length > 0) {
      const nodes = new Set(event.members.map((member) => member.nodeId));
      // A node may be in both lists: its engine, or the way to it, is another one now.
      const lost = event.left.map(({ nodeId, pid, reason }) => ({
        nodeId,
        nodeDown: reason === "nodedown" && !nodes.has(nodeId),
        crashed: reason === "procdown",
        rebooted:
          reason === "nodedown" &&
          event.members.some((each) => each.nodeId === nodeId && each.pid !== pid),
      }));
      membership.lost(lost);
    }
    if (offering) effects.afterwards(() => this.#offer());
    else if (!wasSynced) effects.afterwards(() => this.#agree());
    effects.afterwards(() => {
      if (!this.synced) effects.setTimer("node:held", QUEUED_CHANGES_MS);
      watchers.cluster();
    });
  }

  /** Whether this side may run services. */
  get #inCharge(): boolean {
    const { quorum } = this.#parts.membership;
    if (quorum === null) return false;
    return quorum.quorate || propertiesOf(this.#parts).get("no-quorum-policy") === "ignore";
  }

  /** Call when the members or the quorum have changed. */
  checkCharge(): void {
    if (!this.#inCharge)
      this.lineage.notInCharge(this.#parts.membership.nodes().map(({ name }) => name));
  }

  /** This side has fenced another cluster node. */
  fenced(name: string): void {
    if (this.lineage.fenced(name)) this.outbox.replaced();
  }

  disconnected(): void {
    this.#members = [];
    this.checkCharge();
    this.#reassembler.clear();
    this.replica.disconnected();
    this.outbox.disconnected();
    this.#parts.effects.setTimer("node:held", QUEUED_CHANGES_MS);
  }

  payload(from: RingMember, payload: Uint8Array): void {
    const whole = this.#reassembler.add(memberKey(from), payload);
    if (whole === null) return;
    if (memberKey(from) === this.#self) this.#returned = messageNumber(payload);
    const read = decodeMessage(whole);
    if (read.ok) this.#message(from, read.value);
    else this.#parts.dropped(`a message of node ${from.nodeId}`, read.error);
  }

  #message(from: RingMember, message: GroupMessage): void {
    switch (message.kind) {
      case "offer":
        this.#offered(from, message.offer);
        break;
      case "image":
        this.#image(from, message.xml);
        break;
      case "change":
        this.#change(from, message);
        break;
      default:
        this.#parts.inbox.message(from.nodeId, message);
    }
  }

  #image(from: RingMember, xml: string): void {
    const former = this.replica.cib;
    if (!this.replica.image(memberKey(from), xml)) return;
    const winner = this.replica.offers.get(memberKey(from))!;
    const losers = [...this.offers()].filter(([, offer]) => losesChanges(offer, winner));
    this.#agreed(winner);
    for (const [nodeId, offer] of losers) {
      this.#logDiscarded(offer, winner);
      if (nodeId === this.#nodeId)
        this.#keepDiscarded(former, discardedCheckpoint(offer), commonEpoch(offer, winner));
    }
  }

  #logDiscarded(loser: Offer, winner: Offer): void {
    const [lost, won] = [loser, winner].map((offer) => epochsOf(offer).join("."));
    // A node of an older version has only its numbered backups.
    const kept =
      loser.lineage === undefined ? "a checkpoint" : `checkpoint ${discardedCheckpoint(loser)}`;
    this.#parts.effects.log(
      "warning",
      `Changes in configuration ${lost} of ${loser.name} are discarded: all nodes now use configuration ` +
        `${won} of ${winner.name}. ${loser.name} keeps the discarded configuration as ${kept} ('pcs config checkpoint')`,
    );
  }

  #keepDiscarded(cib: Element, checkpoint: string, since: number): void {
    this.#parts.changes.keepDiscarded({ checkpoint, cib });
    const [former, now] = [cib, this.replica.cib].map((each) => each.first("configuration"));
    // The other side may have made the same changes.
    if (former && now && sameElement(former, now)) return;
    // What only the winner has is no change of this copy.
    const edits = changeSummary(withSharedOnly(this.replica.cib, cib), cib).join("; ");
    const details = `${since} ${edits.length > LONGEST_EDITS ? `${edits.slice(0, LONGEST_EDITS)}...` : edits}`;
    this.lineage.discarded = { checkpoint, details };
    this.#tellOfDiscarded();
  }

  /** After the join, which deletes the attributes of an earlier engine. */
  #tellOfDiscarded(): void {
    const { attributes, effects } = this.#parts;
    effects.afterwards(() => {
      const { discarded } = this.lineage;
      if (discarded === undefined) return;
      attributes.set(DISCARDED_DETAILS, discarded.details);
      attributes.set(DISCARDED_ATTRIBUTE, discarded.checkpoint);
    });
  }

  /** A change of a node attribute has come round the ring. */
  attributeChanged({ name, value, nodes }: AttributeRequest): void {
    const isHere = nodes.includes(this.#parts.options.nodeName);
    if (name !== DISCARDED_ATTRIBUTE || value !== null || !isHere) return;
    this.lineage.discarded = undefined;
    this.outbox.replaced();
    this.#parts.changes.persist();
  }

  #offered(from: RingMember, offer: Offer): void {
    const clash = nameClash(this.#named.set(from.nodeId, offer));
    if (clash !== null) {
      // Operations and fencing go by name: each would reach both. All end, as the original's do.
      this.#parts.effects.log("error", clash);
      return this.#parts.leaving.exit(ExitCode.FATAL);
    }
    this.#parts.dcClock.heard(from.nodeId, offer.wallMs);
    this.replica.offer(memberKey(from), offer);
    this.#agree();
  }

  #offer(): void {
    const { leadership, leaving, options, uptimeMs } = this.#parts;
    const offer = {
      ...this.replica.describe(),
      name: options.nodeName,
      isDc: leadership.isDc,
      stopping: leaving.stopping,
      knowsLease: true,
      sharesCheck: true,
      wallMs: this.#parts.nowMs,
      ageS: Math.floor(uptimeMs / 1000),
      live: this.#live,
      quorate: this.#quorate,
      asStored: this.#asStored,
      lineage: this.lineage.offered((name) => this.#parts.fencer.isFencing(name)),
    };
    this.send({ kind: "offer", offer });
  }

  #agree(): void {
    if (this.synced) return;
    const agreement = this.replica.agree(this.#self);
    if (agreement.state === "send-image") this.send({ kind: "image", xml: agreement.xml });
    else if (agreement.state === "agreed") this.#agreed(null);
  }

  /** `winner`: the member whose copy all have taken; null if all had the same. */
  #agreed(winner: Offer | null): void {
    if (!this.#parts.lease.mayJoin()) return;
    const replaced = winner !== null;
    const offers = [...this.replica.offers.values()];
    const fresh = offers.every((offer) => !offer.live);
    const holders = offers.filter(({ digest }) => !replaced || digest === winner.digest);
    this.lineage.agreed(offers, holders);
    this.checkCharge();
    this.#live = true;
    for (const { nodeId } of this.#members) this.#met.add(nodeId);
    const quorate = this.#parts.membership.quorum?.quorate ?? false;
    this.#awaitsVoters = quorate && this.replica.changedWithoutQuorum && !this.#hasOwnQuorum;
    this.#quorate = quorate && !this.#awaitsVoters;
    if (this.#quorate) this.replica.confirmed();
    if (this.#quorate || replaced) this.#asStored = false;
    if (replaced) this.outbox.replaced();
    this.#parts.membership.agreed(fresh, replaced);
    this.#beforeTemporary = null;
    this.#tellOfDiscarded();
    for (const message of this.outbox.release()) this.#parts.effects.send(message);
  }

  /** By these members alone, as when fewer votes are expected: no agreement follows that would confirm the copy. */
  get #hasOwnQuorum(): boolean {
    const { quorum } = this.#parts.membership;
    const isMember = (id: number): boolean => this.#members.some(({ nodeId }) => nodeId === id);
    return quorum?.quorate === true && quorum.members.every(isMember);
  }

  #change(from: RingMember, message: ChangeMessage): void {
    const own = memberKey(from) === this.#self;
    if (!this.synced) {
      if (own) this.outbox.dropped(message.serial);
      return;
    }
    const quorate = this.#parts.membership.quorum?.quorate ?? false;
    const applied = this.replica.apply(message.requests, quorate, message.reason === "client");
    if (applied.configChanged) this.#recordChange(applied, message);
    if (applied.changed && !quorate) {
      this.#quorate = false;
      this.#awaitsVoters = false;
    }
    // The tool is told that its change was made with quorum, so it has to count as one.
    const endsWait = this.#awaitsVoters && applied.configChanged && isByTool(message);
    if (applied.changed && !this.#quorate && (this.#hasOwnQuorum || endsWait)) {
      this.#quorate = true;
      this.replica.confirmed();
    }
    if (applied.configChanged) this.#asStored = false;
    this.outbox.applied(own ? message.serial : null, applied);
    this.#parts.inbox.changed(from.nodeId, message, applied);
  }

  #recordChange({ before, after }: Applied, message: ChangeMessage): void {
    const from = ownBaseline(before);
    const isPassing =
      isTemporary(after) ||
      isPassingChange(before, after) ||
      (this.#beforeTemporary !== null && endsTemporaryChange(this.#beforeTemporary, after));
    this.#beforeTemporary = isTemporary(after) ? (this.#beforeTemporary ?? before) : null;
    // Members of an older version record it as a change, and all have to keep the same records.
    if (!isByTool(message) || (isPassing && !this.hasOlderMember))
      return this.lineage.changedByCluster(from);
    const members = this.#members.map(({ nodeId }) => nodeId).sort((a, b) => a - b);
    this.lineage.changedByTool(
      from,
      members,
      this.#inCharge,
      this.#parts.membership.quorum?.isAlone,
    );
  }
}
