/** libquorum: whether this node has quorum, and who is in the ring. */
import type { NodeChange } from "../../ring/member/mod.ts";
import type { RingMembers } from "../../ring/totem/mod.ts";
import { sameRing } from "../../ring/wire/mod.ts";
import type { Votes } from "../ring-daemon/mod.ts";
import { Cs, listAt, message, reply, ringAt, status, u32, u64At } from "./messages.ts";
import { type LibraryClient, type Service, type Session, trackFlags } from "./service.ts";

const Request = { quorate: 0, track: 1, untrack: 2, type: 3, typeWithModel: 4 } as const;
const Event = { quorumOfModel0: 3, quorum: 6, nodes: 7 } as const;

interface Tracker {
  readonly client: LibraryClient;
  /** Model 1 also hears who has joined and left. */
  model: number;
}

const NO_RING: RingMembers = { ring: { rep: 0, seq: 0 }, members: [] };

export class QuorumService implements Service {
  readonly #trackers = new Set<Tracker>();
  #nodes = NO_RING;
  /** The last ring whose votes were counted. */
  #counted = NO_RING;
  #quorate = false;
  #hasProvider = false;

  /** Whether the ring has told enough for a first client. */
  get isKnown(): boolean {
    return this.#counted.members.length > 0;
  }

  open(client: LibraryClient): Session {
    const tracker: Tracker = { client, model: 0 };
    const type = (): Buffer => reply(32, { 24: Number(this.#hasProvider) });
    const closed = (): void => void this.#trackers.delete(tracker);
    const handlers: Session["handlers"] = {
      [Request.quorate]: () => reply(32, { 24: Number(this.#quorate) }),
      [Request.track]: (request) => status(this.#track(tracker, u32(request, 16))),
      [Request.untrack]: () => {
        closed();
        return status();
      },
      [Request.type]: type,
      [Request.typeWithModel]: (request) => {
        if (u32(request, 16) > 1) return status(Cs.INVALID_PARAM);
        tracker.model = u32(request, 16);
        return type();
      },
    };
    return { handlers, closed };
  }

  #track(tracker: Tracker, flags: number): number {
    const { now, changes } = trackFlags(flags);
    if (now) {
      tellNodes(tracker, { ...this.#nodes, joined: [], left: [] });
      this.#tellQuorum(tracker);
    }
    if (this.#trackers.has(tracker)) return Cs.EXIST;
    if (changes) this.#trackers.add(tracker);
    return Cs.OK;
  }

  nodesChanged(change: NodeChange): void {
    this.#nodes = change;
    for (const tracker of this.#trackers) tellNodes(tracker, change);
  }

  /** The ring may tell of a lost quorum early, before a new ring's nodes. That is news of the old ring. */
  votesChanged({ status: { quorate, ring }, hasProvider }: Votes): void {
    const isNewRing = sameRing(ring, this.#nodes.ring) && !sameRing(ring, this.#counted.ring);
    if (!isNewRing && quorate === this.#quorate) return;
    if (isNewRing) this.#counted = this.#nodes;
    this.#quorate = quorate;
    this.#hasProvider = hasProvider;
    for (const tracker of this.#trackers) this.#tellQuorum(tracker);
  }

  #tellQuorum({ client, model }: Tracker): void {
    const { ring, members } = this.#counted;
    const list = [members.length, ...members];
    const quorate = { 24: Number(this.#quorate) };
    const [id, size, fields] =
      model === 0
        ? [Event.quorumOfModel0, 48, { ...u64At(32, ring.seq), ...listAt(40, list) }]
        : [Event.quorum, 56, { ...ringAt(32, ring), ...listAt(48, list) }];
    client.event(message(id, size + 4 * members.length, { ...quorate, ...fields }));
  }
}

function tellNodes({ client, model }: Tracker, { ring, members, joined, left }: NodeChange): void {
  if (model === 0) return;
  const all = [...members, ...joined, ...left];
  const counts = listAt(40, [members.length, joined.length, left.length], 8);
  const fields = { ...ringAt(24, ring), ...counts, ...listAt(60, all) };
  client.event(message(Event.nodes, 64 + 4 * all.length, fields));
}
