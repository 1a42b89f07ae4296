/** libcpg: process groups and their ordered messages. */

import {
  type GroupChange,
  type GroupMember,
  type RingMembers,
  WHOLE_MAX,
} from "../../ring/totem/mod.ts";
import {
  cpgMcastHead,
  encodeCpgPartial,
  GROUP_NAME_ROOM,
  getGroupName,
  PartialType,
} from "../../ring/wire/mod.ts";
import { ENGINE_GROUP } from "../ring-daemon/mod.ts";
import { changeEvent, rewriteAsEvent, ringEvent } from "./cpg-events.ts";
import { groupOf, queryHandlers } from "./cpg-queries.ts";
import { Cs, field, MalformedRequest, status, u32 } from "./messages.ts";
import type { LibraryClient, RingAccess, Service, Session } from "./service.ts";

const Request = { join: 0, leave: 1, multicast: 2, finalize: 8, part: 12 } as const;
/** The flag of a join that asks for the present ring. */
const WANTS_RING = 1;
/** A little more than libcpg ever sends in one piece. */
const LARGEST_PAYLOAD = WHOLE_MAX - 256;
const NO_PAYLOAD = new Uint8Array(0);

/** A process in a group, from its request to join until the ring has delivered its leaving. */
interface Membership {
  readonly group: string;
  readonly pid: number;
  readonly wantsRing: boolean;
  /** Null once its connection has ended. */
  client: LibraryClient | null;
  /** The ring has delivered its joining. */
  isMember: boolean;
  isLeaving: boolean;
  /** The group has changed since the first part of its message, which new members have missed. */
  changedSinceFirstPart: boolean;
  /** The message that it sends in parts. */
  parts: { total: number; sent: number } | null;
}

export class CpgService implements Service {
  readonly #ring: RingAccess;
  readonly #groups = new Map<string, Membership[]>();
  readonly #clients = new Map<LibraryClient, Membership | null>();
  #lastRing: RingMembers = { ring: { rep: 0, seq: 0 }, members: [] };

  constructor(ring: RingAccess) {
    this.#ring = ring;
  }

  open(client: LibraryClient): Session {
    this.#clients.set(client, null);
    return {
      handlers: {
        ...queryHandlers(this.#ring),
        [Request.join]: (request) => status(this.#join(client, request)),
        [Request.leave]: () => status(this.#leave(client)),
        [Request.multicast]: (request) => this.#multicast(client, request),
        [Request.part]: (request) => status(this.#sendPart(client, request)),
        [Request.finalize]: () => {
          this.#end(client);
          return status();
        },
      },
      closed: () => this.#end(client),
    };
  }

  #join(client: LibraryClient, request: Buffer): number {
    const [group, pid, flags] = [groupOf(request), u32(request, 152), u32(request, 160)];
    if (u32(request, 16) > GROUP_NAME_ROOM) return Cs.NAME_TOO_LONG;
    // Older nodes read names as text, and would skip a byte order mark.
    if (new TextDecoder().decode(Buffer.from(group, "latin1")) === ENGINE_GROUP) return Cs.ACCESS;
    const own = this.#clients.get(client);
    if (own === undefined) return Cs.BAD_HANDLE;
    if (own !== null) return own.isLeaving ? Cs.BUSY : Cs.EXIST;
    const others = this.#groups.get(group) ?? [];
    const same = others.find((other) => other.pid === pid);
    if (same !== undefined) return same.isLeaving ? Cs.TRY_AGAIN : Cs.EXIST;
    const membership: Membership = {
      group,
      pid,
      wantsRing: (flags & WANTS_RING) !== 0,
      client,
      isMember: false,
      isLeaving: false,
      changedSinceFirstPart: false,
      parts: null,
    };
    this.#groups.set(group, [...others, membership]);
    this.#clients.set(client, membership);
    this.#ring.order({ type: "join", group, pid });
    return Cs.OK;
  }

  #leave(client: LibraryClient): number {
    const own = this.#sender(client);
    if (own === null) return Cs.NOT_EXIST;
    if (!own.isMember) return Cs.BUSY;
    this.#announceLeaving(own, false);
    return Cs.OK;
  }

  #end(client: LibraryClient): void {
    const own = this.#clients.get(client);
    this.#clients.delete(client);
    if (own == null) return;
    own.client = null;
    if (!own.isLeaving) this.#announceLeaving(own, true);
  }

  #announceLeaving(own: Membership, died: boolean): void {
    own.isLeaving = true;
    this.#ring.order({ type: "leave", group: own.group, pid: own.pid, died });
  }

  /** The client's membership while it may send. */
  #sender(client: LibraryClient): Membership | null {
    const own = this.#clients.get(client);
    return own == null || own.isLeaving ? null : own;
  }

  /** It has no reply, so the message of a client outside any group is lost, as with Corosync. */
  #multicast(client: LibraryClient, request: Buffer): null {
    const payload = payloadOf(request, 40, u32(request, 32));
    const own = this.#sender(client);
    if (own === null) return null;
    const head = cpgMcastHead(own.group, own.pid, payload.length, this.#ring.nodeId);
    this.#ring.multicast(head, payload);
    return null;
  }

  #sendPart(client: LibraryClient, request: Buffer): number {
    const [total, part] = [u32(request, 32), u32(request, 48)];
    const payload = payloadOf(request, 56, u32(request, 40));
    const own = this.#sender(client);
    if (own === null) return Cs.NOT_EXIST;
    if (part === PartialType.first) {
      own.changedSinceFirstPart = false;
      own.parts = { total, sent: 0 };
    }
    if (own.changedSinceFirstPart) return Cs.INTERRUPT;
    // The receivers' library copies each part into a buffer of the first part's total, unchecked.
    if (own.parts === null || own.parts.total !== total || own.parts.sent + payload.length > total)
      throw new MalformedRequest("a part does not fit its message");
    own.parts.sent += payload.length;
    const { group, pid } = own;
    const wire = encodeCpgPartial({ group, pid, payload, total, part }, this.#ring.nodeId);
    this.#ring.multicast(wire, NO_PAYLOAD);
    return Cs.OK;
  }

  groupChanged(change: GroupChange): void {
    const { group } = change;
    const event = changeEvent(change);
    const staying: Membership[] = [];
    for (const own of this.#groups.get(group) ?? []) {
      const isOwn = (member: GroupMember): boolean =>
        member.nodeId === this.#ring.nodeId && member.pid === own.pid;
      const joinsNow = !own.isMember && change.joined.some(isOwn);
      own.isMember ||= joinsNow;
      own.changedSinceFirstPart ||= own.isMember;
      if (own.isMember) own.client?.event(event);
      if (joinsNow && own.wantsRing) own.client?.event(ringEvent(this.#lastRing));
      if (!own.isMember || !own.isLeaving || !change.left.some(isOwn)) staying.push(own);
      else if (own.client !== null) this.#clients.set(own.client, null);
    }
    if (staying.length > 0) this.#groups.set(group, staying);
    else this.#groups.delete(group);
  }

  ringChanged(ring: RingMembers): void {
    this.#lastRing = ring;
    const event = ringEvent(ring);
    for (const client of this.#clients.keys()) client.event(event);
  }

  /** `message` is as on the wire, and is overwritten. */
  deliver(from: number, message: Uint8Array): void {
    const members = this.#groups.get(getGroupName(message, 16)) ?? [];
    rewriteAsEvent(message, from);
    for (const own of members) if (own.isMember) own.client?.event(message);
  }
}

function payloadOf(request: Buffer, at: number, length: number): Buffer {
  if (length > LARGEST_PAYLOAD) throw new MalformedRequest(`a message has ${length} bytes`);
  return field(request, at, length);
}
