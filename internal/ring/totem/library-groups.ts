/**
 * The process groups as programs that use libcpg see them. Such a program compares what it hears
 * with what its peers hear from Corosync, so it gets the same changes in the same order.
 */
import { CpgReason, encodeProcChange, type RingId } from "../wire/mod.ts";
import { byNodeAndPid, type GroupChange, type GroupMember, sameMember } from "./group-types.ts";
import type { SendOptions } from "./packer.ts";
import { minus } from "./sets.ts";

export interface RingMembers {
  ring: RingId;
  members: number[];
}

/** Hears of the groups that such a program on this node is in, its own leaving included. */
export interface LibraryListener {
  changed(change: GroupChange): void;
  /** A message or one part of a message, as it is on the wire. */
  message(from: number, message: Uint8Array): void;
  /** After the changes that a new ring has caused. */
  ringChanged(ring: RingMembers): void;
}

export class LibraryGroups {
  listener: LibraryListener | null = null;
  /** The last ring whose changes were reported. */
  ring: RingMembers = { ring: { rep: 0, seq: 0 }, members: [] };
  readonly #me: number;
  readonly #send: (message: Uint8Array, options: SendOptions) => void;
  /** By group: the local processes, from their request to join until their leaving is delivered. */
  readonly #local = new Map<string, number[]>();
  #next = this.ring;
  #lostNodes: readonly number[] = [];
  /** The entries of all join lists of this synchronization, in the order of their delivery. */
  #listed: GroupMember[] = [];

  constructor(me: number, send: (message: Uint8Array, options: SendOptions) => void) {
    this.#me = me;
    this.#send = send;
  }

  join(group: string, pid: number): void {
    this.#local.set(group, [...(this.#local.get(group) ?? []), pid]);
    this.send(encodeProcChange("join", { group, pid }, CpgReason.join));
  }

  leave(group: string, pid: number, died: boolean): void {
    const reason = died ? CpgReason.procDown : CpgReason.leave;
    this.send(encodeProcChange("leave", { group, pid }, reason));
  }

  /** It keeps its order with the joins and leaves, and lets the engine's messages pass. */
  send(message: Uint8Array): void {
    this.#send(message, { background: true });
  }

  /**
   * Which of `members` belong in this node's join list. A join or leave that still waits for the token
   * does not count, or the peers would take a process that leaves in order for one that has died.
   */
  ownAmong(members: readonly GroupMember[]): GroupMember[] {
    return members.filter(
      ({ nodeId, group, pid }) => nodeId === this.#me && this.#local.get(group)?.includes(pid),
    );
  }

  message(group: string, from: number, message: Uint8Array): void {
    if (this.#local.has(group)) this.listener?.message(from, message);
  }

  /** `all`: the members of all groups after this join. */
  joined(member: GroupMember, reason: number, all: readonly GroupMember[]): void {
    this.#report(member.group, all, [{ ...member, reason }], []);
  }

  left(member: GroupMember, reason: number, all: readonly GroupMember[]): void {
    this.#report(member.group, all, [], [{ ...member, reason }]);
    const pids = member.nodeId === this.#me ? this.#local.get(member.group) : undefined;
    if (pids?.includes(member.pid) !== true) return;
    pids.splice(pids.indexOf(member.pid), 1);
    if (pids.length === 0) this.#local.delete(member.group);
  }

  syncInit(change: RingMembers & { transitional: number[] }): void {
    this.#next = { ring: change.ring, members: change.members };
    this.#lostNodes = minus(this.ring.members, change.transitional);
    this.#listed = [];
  }

  takeJoinList(members: readonly GroupMember[]): void {
    this.#listed.push(...members);
  }

  /** `before` and `after`: the members of all groups in the last ring and in the new one. */
  syncActivate(before: readonly GroupMember[], after: readonly GroupMember[]): void {
    for (const group of this.#local.keys()) {
      const inGroup = (member: GroupMember): boolean => member.group === group;
      this.#reportRing(group, before.filter(inGroup).sort(byNodeAndPid), after.filter(inGroup));
    }
    this.#listed = [];
    this.ring = this.#next;
    this.listener?.ringChanged(this.ring);
  }

  /** First all who went with their nodes, then all who came, then each process that has vanished. */
  #reportRing(group: string, before: GroupMember[], after: GroupMember[]): void {
    const lost = before.filter((member) => this.#lostNodes.includes(member.nodeId));
    const stayed = without(before, lost);
    if (lost.length > 0) this.#report(group, stayed, [], withReason(lost, CpgReason.nodeDown));
    const position = (member: GroupMember): number =>
      this.#listed.findLastIndex((other) => sameMember(member, other));
    const came = without(after, stayed).sort((a, b) => position(b) - position(a));
    let members = [...stayed, ...came];
    if (came.length > 0) this.#report(group, members, withReason(came, CpgReason.nodeUp), []);
    for (const vanished of without(stayed, after)) {
      members = without(members, [vanished]);
      this.#report(group, members, [], withReason([vanished], CpgReason.procDown));
    }
  }

  #report(
    group: string,
    all: readonly GroupMember[],
    joined: GroupChange["joined"],
    left: GroupChange["left"],
  ): void {
    if (!this.#local.has(group)) return;
    const members = all.filter((member) => member.group === group).sort(byNodeAndPid);
    this.listener?.changed({ group, members, joined, left });
  }
}

function without(members: GroupMember[], others: GroupMember[]): GroupMember[] {
  return members.filter((member) => !others.some((other) => sameMember(member, other)));
}

function withReason(members: GroupMember[], reason: number): GroupChange["left"] {
  return members.map((member) => ({ ...member, reason }));
}
