import { assert, mayExpectVotes, tieVotes, votesNeeded } from "../../foundations/base/mod.ts";
import {
  decodeNodeInfo,
  decodeReconfigure,
  encodeNodeInfo,
  encodeReconfigure,
  NodeFlag,
  type NodeInfo,
  ReconfigureParam,
  type RingId,
  ServiceId,
  type SyncService,
  sameRing,
  VoteQuorumFn,
} from "../wire/mod.ts";
import { DEVICE_FLAGS, DeviceVote } from "./device.ts";
import { winsTie } from "./tie.ts";
import type { QuorumFlag, QuorumNode, QuorumOptions, QuorumOutput, QuorumStatus } from "./types.ts";

/** For all members to read their files and tell their new votes. */
const RELOAD_MS = 3_000;
/** A synchronization takes milliseconds. One that is not over by then may have been broken off. */
const SYNC_MS = 200;

/** Vote counting: says whether this side may act. Pure; {@link now} is set by the caller. */
export class VoteQuorum implements SyncService {
  readonly id = ServiceId.votequorum;
  readonly #me: number;
  #options: QuorumOptions;
  readonly #out: QuorumOutput;
  readonly #nodes = new Map<number, QuorumNode>();
  #ring: RingId = { rep: 0, seq: 0 };
  #members: number[] = [];
  /** Before the last change. A ring that was never counted, or is formed again, hides no loss. */
  #previousMembers: number[] = [];
  #quorum = 0;
  #quorate = false;
  #totalVotes = 0;
  #first = true;
  #waitForAll: boolean;
  /** Of the last membership with quorum. Who has seen none cannot know whose the tie is. */
  #lastQuorate: readonly number[] = [];
  #syncing = false;
  #changeUncounted = false;
  /** What each member last said of itself in this ring. */
  readonly #told = new Map<number, NodeInfo>();
  /** With allow_downscale, nodes that leave never lower the expected votes below this. */
  #barrier: number;
  /** A node that was taken off the list is still a member: its vote counts until it is gone. */
  #removing = false;
  /** Of the running corosync-qdevice. It counts only while the file has a device. */
  #daemon: DeviceVote | null = null;
  /** The device's flags as the other members know them. */
  #toldDeviceFlags = 0;
  #loggedDeviceVote = false;
  /** The end of the last-man-standing window; Infinity when it does not run. */
  #lastManDue = Infinity;
  /** The same for the time in which the votes of a reload come in. */
  #reloadDue = Infinity;
  /** The same for the synchronization of a ring that has lost members. */
  #syncDue = Infinity;
  /** Members that go on without us, while we have no new ring yet. */
  readonly #parted = new Set<number>();
  /** They took the quorum along. Their votes are counted until the next ring, and must not bring it back. */
  #abandoned = false;
  /** Monotonic milliseconds, set by the caller before each call. */
  now = 0;
  /** The highest expected votes since a user last set them: what a restart must not forget. */
  mostExpected = 0;

  constructor(me: number, options: QuorumOptions, out: QuorumOutput) {
    this.#me = me;
    this.#options = options;
    this.#out = out;
    this.#waitForAll = options.waitForAll;
    this.#barrier = options.expectedVotes;
    this.#nodes.set(me, this.#ownNode());
    this.#recalculate(true, false);
  }

  /** Before the first ring: {@link mostExpected} of this node's last life. */
  expectAtLeast(votes: number): void {
    this.#us.expectedVotes = Math.max(this.#us.expectedVotes, votes);
    this.#recalculate(false, false);
  }

  #ownNode(): QuorumNode {
    const { votes, expectedVotes } = this.#options;
    return { nodeId: this.#me, votes, expectedVotes, flags: 0, state: "member" };
  }

  get #us(): QuorumNode {
    return this.#nodes.get(this.#me)!;
  }

  /**
   * The members tell their new votes one by one, and a sum of old and new ones means nothing. So
   * quorum is kept for a moment, but never beyond a change of the ring.
   */
  reloadBegins(): void {
    if (this.#quorate && !this.#syncing)
      this.#reloadDue = Math.min(this.#reloadDue, this.now + RELOAD_MS);
  }

  #reloadEnds(): void {
    this.#reloadDue = Infinity;
    this.#recalculate(false, false);
    if (!this.#quorate) this.#report();
  }

  /** Takes changed options of a reloaded file; the running votes follow on all nodes. */
  reconfigure(options: QuorumOptions, askedHere = false): void {
    const before = this.#options;
    this.#options = options;
    this.#waitForAll &&= options.waitForAll;
    // Votes that we give up may have raised the expected ones above the file's.
    const givenUp = options.votes < this.#us.votes;
    const expectAnew = givenUp || options.expectedVotes !== before.expectedVotes;
    const changed =
      options.votes !== this.#us.votes || JSON.stringify(options) !== JSON.stringify(before);
    this.#us.votes = options.votes;
    const shrunk = (options.listedVotes ?? 0) < (before.listedVotes ?? 0);
    if (expectAnew) this.#us.expectedVotes = options.expectedVotes;
    // A user may have lowered it for an outage that is over.
    this.#barrier = Math.max(
      this.#barrier,
      Math.min(options.expectedVotes, this.#us.expectedVotes),
    );
    if (expectAnew || shrunk) this.#removing = this.#hasUnlistedMember();
    // A node that started on a shorter list took over the others' votes. But a file may be stale.
    const trusted = askedHere && this.#quorate && !this.#hasUnlistedMember();
    // No node info: its expected votes would be put over those that another node has just sent.
    // Fewer votes go first, or their sum would raise the expected ones again.
    if (givenUp) this.setVotes(this.#me, options.votes);
    if (expectAnew) this.setExpectedVotes(options.expectedVotes);
    else if (shrunk || trusted) this.#forgetRemovedVotes();
    // Also without news: it makes all members work out anew how many votes they need.
    if (!givenUp && (changed || trusted)) this.setVotes(this.#me, options.votes);
    this.#deviceChanged();
  }

  /** Not below the list's votes: a low `expected_votes` would give a minority quorum. */
  #forgetRemovedVotes(): void {
    const votes = Math.max(this.#options.expectedVotes, this.#options.listedVotes ?? 0);
    // What a member without quorum told is not counted here, but it still expects it.
    const told = [...this.#told.values()].map((info) => info.expectedVotes);
    if (votes < Math.max(this.status().highestExpected, ...told)) this.setExpectedVotes(votes);
  }

  #hasUnlistedMember(): boolean {
    return this.#members.some((id) => this.#options.listed?.includes(id) === false);
  }

  syncInit(change: { ring: RingId; members: number[]; transitional: number[] }): void {
    const left = this.#members.filter((id) => !change.members.includes(id));
    if (left.length > 0 || change.members.length > this.#members.length) {
      const uncounted = this.#changeUncounted ? this.#previousMembers : [];
      this.#previousMembers = [...new Set([...uncounted, ...this.#members])];
      this.#changeUncounted = true;
    }
    this.#ring = change.ring;
    this.#syncing = true;
    this.#told.clear();
    this.#parted.clear();
    this.#abandoned = false;
    this.#reloadDue = Infinity;
    this.#members = change.members;
    this.#device?.awaitUntil(this.now + (this.#options.device?.syncTimeoutMs ?? 0));
    for (const node of this.#nodes.values()) {
      if (!change.members.includes(node.nodeId)) node.state = "dead";
    }
    if (left.length > 0) this.#syncDue = Math.min(this.#syncDue, this.now + SYNC_MS);
    this.#watchLastMan(left.length);
  }

  /**
   * A minority that hears some of the others tries to merge at once, ring after ring. Meanwhile the
   * majority waits for its watchdogs, which starve only when it tells that it has no quorum.
   */
  #syncIsLate(): void {
    this.#syncDue = Infinity;
    const awaitsVotes = this.#members.some(
      (id) => (this.#nodes.get(id)?.state ?? "dead") === "dead",
    );
    if (awaitsVotes) return;
    this.#recalculate(false, false);
    if (!this.#quorate) this.#report();
  }

  /** Tells of a loss that is certain before the next ring is there. A tie is left to that ring. */
  parted(nodes: readonly number[]): void {
    for (const node of nodes) this.#parted.add(node);
    const gone = this.#memberNodes().filter(({ nodeId }) => this.#parted.has(nodeId));
    const rest = gone.reduce((votes, node) => votes - node.votes, this.#totalVotes);
    const tie = this.#options.autoTieBreaker !== null && rest === tieVotes(this.#us.expectedVotes);
    if (!this.#quorate || rest >= this.#quorum || tie) return;
    this.#quorate = false;
    this.#abandoned = true;
    this.#out.log(
      "notice",
      "Quorum is lost: the other members have formed a membership without this node",
      "QUORUM",
    );
    this.#report();
  }

  /** Whether the other members would have quorum if these left together. */
  outlasts(leaving: readonly number[]): boolean {
    const staying = this.#memberNodes().filter(({ nodeId }) => !leaving.includes(nodeId));
    const votes = staying.reduce((sum, node) => sum + node.votes, this.#deviceVotes());
    const { enabled, allowDownscale, autoTieBreaker: rule } = this.#options;
    if (!enabled || allowDownscale || votes >= this.#quorum) return true;
    const present = staying.map(({ nodeId }) => nodeId);
    const members = { present, previous: this.#members, lastQuorate: this.#lastQuorate };
    return rule !== null && votes === tieVotes(this.#us.expectedVotes) && winsTie(rule, members);
  }

  /** Some left and we still have quorum: in a while, those who are left are the cluster. */
  #watchLastMan(left: number): void {
    const o = this.#options;
    if (!o.lastManStanding) return;
    const enough = this.#members.length >= this.#quorum && left > 0;
    const tie =
      this.#members.length <= this.#quorum && o.autoTieBreaker !== null && this.#tieIsOurs();
    if (enough || tie) this.#lastManDue = this.now + o.lastManStandingWindowMs;
  }

  /** When {@link tick} is due; Infinity for never. */
  get nextTick(): number {
    const deviceDue = this.#daemon?.nextTick ?? Infinity;
    return Math.min(this.#lastManDue, this.#reloadDue, this.#syncDue, deviceDue);
  }

  tick(nowMs: number): void {
    this.now = nowMs;
    this.#changeDevice((device) => device.tick(nowMs));
    if (nowMs >= this.#reloadDue) this.#reloadEnds();
    if (nowMs >= this.#syncDue) this.#syncIsLate();
    if (nowMs < this.#lastManDue) return;
    this.#lastManDue = Infinity;
    // A new ring may not have been counted yet.
    this.#recalculate(false, false);
    if (!this.#quorate) return;
    this.#recalculate(true, true);
    this.#report();
  }

  syncMessages(): Uint8Array[] {
    return [encodeNodeInfo(this.#ownInfo()), encodeNodeInfo(this.#deviceInfo())];
  }

  /** The ring waits for the device only where its vote decides. */
  syncReady(): boolean {
    if (this.#device?.isAwaited !== true) return true;
    if (this.#members.some((id) => !this.#told.has(id))) return false;
    const own = this.#memberNodes().reduce((sum, node) => sum + node.votes, 0);
    return own >= this.#quorum || own + (this.#options.device?.votes ?? 0) < this.#quorum;
  }

  syncActivate(): void {
    this.#daemon?.stopWaiting();
    const { assumedVotes, expectedVotes } = this.#options;
    for (const nodeId of assumedVotes === undefined ? [] : this.#members) {
      if (this.#told.has(nodeId)) continue;
      this.#takeInfo({ nodeId, votes: assumedVotes?.[nodeId] ?? 1, expectedVotes, flags: 0 });
    }
    this.#syncing = false;
    this.#syncDue = Infinity;
    this.#changeUncounted = false;
    this.#first = false;
    if (this.#options.expectedVotesTracking) this.#shareTrackedVotes();
    this.#recalculate(false, false);
    this.#report();
    this.#tellDeviceFlags();
    if (!this.#removing || this.#hasUnlistedMember()) return;
    this.#removing = false;
    this.#forgetRemovedVotes();
  }

  /** Unless a member brings quorum along, the one that remembers the largest cluster is right. */
  #shareTrackedVotes(): void {
    const told = [...this.#told.values()];
    if (told.some(({ flags }) => (flags & NodeFlag.quorate) !== 0)) return;
    this.#adoptExpected(
      Math.max(this.#us.expectedVotes, ...told.map((info) => info.expectedVotes)),
    );
  }

  syncAbort(): void {}

  #ownInfo(): NodeInfo {
    const us = this.#us;
    this.#toldDeviceFlags = this.#device?.flags ?? 0;
    us.flags = this.#ownFlags() | this.#toldDeviceFlags;
    return {
      nodeId: this.#me,
      votes: us.votes,
      expectedVotes: us.expectedVotes,
      flags: us.flags,
    };
  }

  #ownFlags(): number {
    let flags = 0;
    if (this.#quorate) flags |= NodeFlag.quorate;
    if (this.#us.state === "leaving") flags |= NodeFlag.leaving;
    if (this.#waitForAll) flags |= NodeFlag.waitForAll;
    if (this.#first) flags |= NodeFlag.first;
    return flags;
  }

  #deviceInfo(): NodeInfo {
    return { nodeId: 0, votes: this.#options.device?.votes ?? 0, expectedVotes: 0, flags: 0 };
  }

  deliver(fn: number, from: number, message: Uint8Array): void {
    if (fn === VoteQuorumFn.nodeInfo) {
      const info = decodeNodeInfo(message);
      if (info !== null && info.nodeId !== 0) this.#takeInfo(info);
    } else if (fn === VoteQuorumFn.reconfigure) {
      const change = decodeReconfigure(message);
      if (change !== null) this.#takeReconfigure(change);
    } else this.#out.log("debug", `quorum device message ${fn} of node ${from}`);
  }

  #takeInfo(info: NodeInfo): void {
    this.#told.set(info.nodeId, info);
    const known = this.#nodes.get(info.nodeId);
    const before = known === undefined ? null : { ...known };
    const node: QuorumNode = known ?? {
      nodeId: info.nodeId,
      votes: 0,
      expectedVotes: 0,
      flags: 0,
      state: "dead",
    };
    this.#nodes.set(info.nodeId, node);
    const quorateThere = (info.flags & NodeFlag.quorate) !== 0;
    const leaving = (info.flags & NodeFlag.leaving) !== 0;
    let decrease = leaving && this.#mayDownscale();
    node.flags = info.flags;
    node.votes = info.votes;
    node.state = leaving ? "leaving" : "member";
    if (!this.#quorate && quorateThere && !leaving) {
      // A quorate partition knows better how many votes there are.
      decrease = true;
      this.#adoptExpected(info.expectedVotes);
    }
    node.expectedVotes = quorateThere ? info.expectedVotes : this.#us.expectedVotes;
    const changed =
      before === null ||
      before.votes !== node.votes ||
      before.expectedVotes !== node.expectedVotes ||
      before.flags !== node.flags ||
      before.state !== node.state;
    if (changed) this.#recalculate(decrease, decrease && leaving);
    const waits = (info.flags & NodeFlag.waitForAll) !== 0;
    if (this.#waitForAll && !waits && quorateThere) {
      this.#waitForAll = false;
      this.#recalculate(false, false);
    }
    if (this.#syncing) return;
    if (info.nodeId === this.#me) {
      // A synchronization overtakes queued messages, so the last one delivered may be outdated.
      this.#toldDeviceFlags = info.flags & DEVICE_FLAGS;
      this.#tellDeviceFlags();
    }
    if (changed) this.#report();
  }

  /** A minority that shrank would get a quorum of its own. A new ring may not have been counted yet. */
  #mayDownscale(): boolean {
    if (!this.#options.allowDownscale) return false;
    this.#recalculate(false, false);
    return this.#quorate;
  }

  /** Members without quorum are counted with our own expected votes, so theirs follow. */
  #adoptExpected(votes: number): void {
    this.#us.expectedVotes = votes;
    for (const node of this.#nodes.values())
      if ((node.flags & NodeFlag.quorate) === 0) node.expectedVotes = votes;
  }

  #takeReconfigure(change: { nodeId: number; value: number; param: number }): void {
    if (change.param === ReconfigureParam.expectedVotes) {
      this.#barrier = change.value;
      this.mostExpected = change.value;
      for (const node of this.#nodes.values()) node.expectedVotes = change.value;
      for (const info of this.#told.values()) info.expectedVotes = change.value;
      this.#recalculate(true, false);
    } else if (change.param === ReconfigureParam.nodeVotes) {
      const node = this.#nodes.get(change.nodeId);
      if (node !== undefined) node.votes = change.value;
      this.#recalculate(true, false);
    } else if (change.param === ReconfigureParam.cancelWaitForAll) {
      this.#out.log("notice", `wait_for_all_status reset by user on node ${change.nodeId}.`);
      this.#waitForAll = false;
      this.#recalculate(false, false);
    }
    this.#report();
  }

  mayExpect(votes: number): boolean {
    const present = { total: this.#totalVotes, quorate: this.#quorate };
    return mayExpectVotes(votes, present, this.#oneVoteSuffices());
  }

  /** "unknown": there is no such node; false: its partition would be without quorum. */
  mayVote(nodeId: number, votes: number): boolean | "unknown" {
    const node = this.#nodes.get(nodeId);
    if (node === undefined) return "unknown";
    const present = node.state === "member" ? votes - node.votes : 0;
    const total = this.#totalVotes + present;
    return votesNeeded(Math.max(this.#us.expectedVotes, total), this.#oneVoteSuffices()) <= total;
  }

  #oneVoteSuffices(): boolean {
    return this.#twoNode() && this.#memberNodes().length <= 2;
  }

  /** Sent to all, and taken when it comes back in order. */
  setExpectedVotes(votes: number): void {
    this.#reconfigureAll(this.#me, votes, ReconfigureParam.expectedVotes);
  }

  setVotes(nodeId: number, votes: number): void {
    this.#reconfigureAll(nodeId, votes, ReconfigureParam.nodeVotes);
  }

  cancelWaitForAll(): void {
    this.#reconfigureAll(this.#me, 0, ReconfigureParam.cancelWaitForAll);
  }

  #reconfigureAll(nodeId: number, value: number, param: number): void {
    this.#out.send(encodeReconfigure({ nodeId, value, param }));
  }

  /** Orderly exit: with allow_downscale the others need fewer votes from now on. */
  announceLeaving(): void {
    this.#us.state = "leaving";
    this.#out.send(encodeNodeInfo(this.#ownInfo()));
  }

  /** corosync-qdevice has registered, or has gone and taken its vote along. */
  registerDevice(registered: boolean): void {
    this.#daemon = registered ? new DeviceVote() : null;
    this.#deviceChanged();
  }

  /** A poll for another ring than the present one is ignored. See {@link DeviceVote.poll}. */
  pollDevice(poll: {
    ring: RingId;
    casts: boolean | null;
    validMs: number;
    connected: boolean;
  }): void {
    if (!sameRing(poll.ring, this.#ring)) return;
    this.#changeDevice((device) =>
      device.poll(poll.casts, poll.connected, this.now + poll.validMs),
    );
    if (poll.casts !== null) this.#logDeviceVote();
  }

  #logDeviceVote(): void {
    const casts = this.#device?.casts === true;
    if (casts === this.#loggedDeviceVote || this.#options.device === null) return;
    this.#loggedDeviceVote = casts;
    const text = casts ? "votes for this node" : "no longer votes for this node";
    this.#out.log("notice", `Quorum device ${text}`);
  }

  get #device(): DeviceVote | null {
    return this.#options.device === null ? null : this.#daemon;
  }

  #changeDevice(change: (device: DeviceVote) => void): void {
    const device = this.#daemon;
    if (device === null) return;
    const before = device.flags;
    change(device);
    if (device.flags !== before) this.#deviceChanged();
  }

  #deviceChanged(): void {
    if (!this.#syncing && (this.#device?.flags ?? 0) === this.#toldDeviceFlags) return;
    this.#logDeviceVote();
    const was = this.#quorate;
    this.#recalculate(false, false);
    // The end of a synchronization tells the rest. Only a loss that is certain does not wait for it.
    if (this.#syncing) {
      if (was && !this.#quorate) this.#syncIsLate();
      return;
    }
    this.#tellDeviceFlags();
    if (this.#members.length > 0) this.#report();
  }

  #tellDeviceFlags(): void {
    if ((this.#device?.flags ?? 0) !== this.#toldDeviceFlags)
      this.#out.send(encodeNodeInfo(this.#ownInfo()));
  }

  #memberNodes(): QuorumNode[] {
    return [...this.#nodes.values()].filter((node) => node.state === "member");
  }

  #deviceVotes(): number {
    return this.#device?.casts === true ? (this.#options.device?.votes ?? 0) : 0;
  }

  /**
   * @param decrease the needed votes may go down
   * @param toCurrent expected votes become those of the present members
   */
  #recalculate(decrease: boolean, toCurrent: boolean): void {
    const us = this.#us;
    const members = this.#memberNodes();
    const total = members.reduce((sum, node) => sum + node.votes, 0) + this.#deviceVotes();
    if (toCurrent) {
      const votes = Math.max(total, this.#options.allowDownscale ? this.#barrier : 0);
      us.expectedVotes = votes;
      for (const node of members) node.expectedVotes = votes;
    }
    if (total > us.expectedVotes) us.expectedVotes = total;
    this.mostExpected = Math.max(this.mostExpected, us.expectedVotes);
    const highest = Math.max(...members.map((node) => node.expectedVotes), us.expectedVotes);
    const needed = Math.max(votesNeeded(highest), votesNeeded(total));
    this.#quorum = decrease ? needed : Math.max(this.#quorum, needed);
    if (this.#oneVoteSuffices()) this.#quorum = 1;
    this.#totalVotes = total;
    if (!this.#abandoned) this.#decide(total);
  }

  /** Corosync sets two_node aside while a quorum device is registered. */
  #twoNode(): boolean {
    return this.#options.twoNode && this.#device === null;
  }

  #decide(total: number): void {
    const was = this.#quorate;
    this.#quorate = this.#mayAct(total);
    assert(
      !this.#quorate || this.#excludesRivals(total),
      `quorum with ${total} of ${this.#us.expectedVotes} votes`,
    );
    // Who has lost quorum waits for all again. During a synchronization not all votes are in yet.
    if (!this.#quorate && !this.#syncing) this.#waitForAll = this.#options.waitForAll;
    if (this.#quorate) {
      const ids = this.#memberNodes().map((node) => node.nodeId);
      this.#lastQuorate = ids;
    }
    if (was && !this.#quorate) {
      this.#out.log(
        "notice",
        "This node is within the non-primary component and will NOT provide any services.",
        "QUORUM",
      );
    } else if (!was && this.#quorate) {
      this.#out.log(
        "notice",
        "This node is within the primary component and will provide service.",
        "QUORUM",
      );
    }
  }

  /** No other partition can have quorum beside one with these votes, unless the configuration accepts that. */
  #excludesRivals(total: number): boolean {
    if (!this.#options.enabled || this.#oneVoteSuffices() || this.#reloadDue !== Infinity)
      return true;
    const { expectedVotes } = this.#us;
    return 2 * total > expectedVotes || (2 * total + 1 >= expectedVotes && this.#tieIsOurs());
  }

  #mayAct(total: number): boolean {
    if (!this.#options.enabled) return true;
    if (this.#waitForAll) {
      if (total < this.#awaitedVotes()) {
        this.#out.log(
          "notice",
          `Waiting for all cluster members. Current votes: ${total} ` +
            `expected_votes: ${this.#us.expectedVotes}`,
        );
        return false;
      }
      this.#waitForAll = false;
    }
    if (total >= this.#quorum || this.#reloadDue !== Infinity) return true;
    const lost = this.#previousMembers.length - this.#members.length;
    return (
      this.#options.autoTieBreaker !== null &&
      total === tieVotes(this.#us.expectedVotes) &&
      lost < this.#quorum &&
      this.#tieIsOurs()
    );
  }

  /** All that are expected, but for those that a quorum device does not cast. */
  #awaitedVotes(): number {
    const { device, listedVotes = Infinity } = this.#options;
    const absent = (device?.votes ?? 0) - this.#deviceVotes();
    const expected = this.#us.expectedVotes;
    return Math.min(expected, Math.max(expected - absent, listedVotes));
  }

  #tieIsOurs(): boolean {
    const rule = this.#options.autoTieBreaker;
    const members = {
      present: this.#members,
      previous: this.#previousMembers,
      lastQuorate: this.#lastQuorate,
    };
    return rule !== null && winsTie(rule, members);
  }

  #report(): void {
    this.#out.changed(this.status());
  }

  status(): QuorumStatus {
    const o = this.#options;
    const us = this.#us;
    const members = this.#memberNodes().sort((a, b) => a.nodeId - b.nodeId);
    const flags: [boolean, QuorumFlag][] = [
      [this.#twoNode(), "2Node"],
      [this.#quorate, "Quorate"],
      [o.waitForAll, "WaitForAll"],
      [o.lastManStanding, "LastManStanding"],
      [o.autoTieBreaker !== null, "AutoTieBreaker"],
      [o.allowDownscale, "AllowDownscale"],
      [this.#device !== null, "Qdevice"],
    ];
    const highest = Math.max(us.expectedVotes, ...members.map((node) => node.expectedVotes));
    return {
      quorate: this.#quorate,
      members: [...this.#members],
      ring: this.#ring,
      expectedVotes: us.expectedVotes,
      highestExpected: highest,
      totalVotes: this.#totalVotes,
      neededVotes: this.#quorum,
      flags: flags.filter(([on]) => on).map(([, name]) => name),
      nodes: members.map((node) => ({
        nodeId: node.nodeId,
        votes: node.votes,
        device: deviceLetters(node.flags),
      })),
      device:
        this.#device === null
          ? null
          : {
              votes: o.device?.votes ?? 0,
              casts: this.#device.casts,
              connected: this.#device.connected,
            },
    };
  }

  /** Every node that has ever told its votes, those that have left included. */
  get knownNodes(): QuorumNode[] {
    return [...this.#nodes.values()].sort((a, b) => a.nodeId - b.nodeId);
  }

  get barrier(): number {
    return this.#barrier;
  }

  /** True while the file's wait_for_all still holds quorum back. */
  get waitingForAll(): boolean {
    return this.#waitForAll;
  }
}

/** corosync-quorumtool's column: registered or not, alive, voting, master wins. */
function deviceLetters(flags: number): string {
  if ((flags & NodeFlag.deviceRegistered) === 0) return "NR";
  const alive = (flags & NodeFlag.deviceAlive) !== 0 ? "A" : "NA";
  const votes = (flags & NodeFlag.deviceCastVote) !== 0 ? "V" : "NV";
  const master = (flags & NodeFlag.deviceMasterWins) !== 0 ? "MW" : "NMW";
  return `${alive},${votes},${master}`;
}
