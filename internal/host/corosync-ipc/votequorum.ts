/** libvotequorum: the votes. The requests of a quorum device are not served: muster has its own. */
import type { QuorumFlag, QuorumNode } from "../../ring/quorum/mod.ts";
import type { RingMembers } from "../../ring/totem/mod.ts";
import { NodeFlag } from "../../ring/wire/mod.ts";
import type { Votes } from "../ring-daemon/mod.ts";
import { Cs, listAt, message, reply, ringAt, status, u32 } from "./messages.ts";
import {
  change,
  type LibraryClient,
  type RingAccess,
  type Service,
  type Session,
  trackFlags,
} from "./service.ts";

const Request = {
  info: 0,
  expect: 1,
  votes: 2,
  track: 3,
  untrack: 4,
  unregisterDevice: 6,
} as const;
const Event = { quorum: 3, expectedVotes: 4, nodes: 5 } as const;
const STATES: Record<QuorumNode["state"], number> = { member: 1, dead: 2, leaving: 3 };
/** From bit 0. The flags of the node's quorum device follow. */
const CLUSTER_FLAGS: QuorumFlag[] = [
  "2Node",
  "Quorate",
  "WaitForAll",
  "LastManStanding",
  "AutoTieBreaker",
  "AllowDownscale",
];
const DEVICE_FLAGS = [
  NodeFlag.deviceRegistered,
  NodeFlag.deviceAlive,
  NodeFlag.deviceCastVote,
  NodeFlag.deviceMasterWins,
];
const DEVICE = { nodeId: 0, name: "Qdevice" } as const;

/** The two words that a tracker gets back with each event. */
type Context = readonly number[];

export class VoteQuorumService implements Service {
  readonly #ring: RingAccess;
  readonly #trackers = new Map<LibraryClient, Context>();
  #nodes: RingMembers = { ring: { rep: 0, seq: 0 }, members: [] };
  #votes: Votes | null = null;

  constructor(ring: RingAccess) {
    this.#ring = ring;
  }

  open(client: LibraryClient): Session {
    const ring = this.#ring;
    const handlers: Session["handlers"] = {
      [Request.info]: (request) => this.#info(u32(request, 16) || ring.nodeId),
      [Request.expect]: (request) =>
        change(ring, client, "expected-votes", { votes: u32(request, 16) }),
      [Request.votes]: (request) =>
        change(ring, client, "votes", { votes: u32(request, 16), nodeId: u32(request, 20) }),
      [Request.track]: (request) => status(this.#track(client, request)),
      [Request.untrack]: () => status(this.#trackers.delete(client) ? Cs.OK : Cs.NOT_EXIST),
      [Request.unregisterDevice]: () =>
        this.#votes?.status.device == null
          ? status(Cs.NOT_EXIST)
          : change(ring, client, "device-unregister", {}),
    };
    return { handlers, closed: () => this.#trackers.delete(client) };
  }

  #info(nodeId: number): Buffer {
    const node = this.#votes?.nodes.find((known) => known.nodeId === nodeId);
    if (this.#votes === null || node === undefined) return status(Cs.NOT_EXIST);
    const { status: cluster, nodes, deviceVotes } = this.#votes;
    const members = nodes.filter(({ state }) => state === "member");
    const cast = (node.flags & NodeFlag.deviceCastVote) === 0 ? 0 : deviceVotes;
    const flags = [
      ...CLUSTER_FLAGS.map((flag) => cluster.flags.includes(flag)),
      ...DEVICE_FLAGS.map((flag) => (node.flags & flag) !== 0),
    ].reduce((bits, isSet, index) => bits | (Number(isSet) << index), 0);
    const info = reply(
      320,
      listAt(24, [
        nodeId,
        STATES[node.state],
        node.votes,
        node.expectedVotes,
        cluster.highestExpected,
        members.reduce((sum, member) => sum + member.votes, cast),
        cluster.neededVotes,
        flags,
        deviceVotes,
      ]),
    );
    if (members.some((member) => (member.flags & NodeFlag.deviceRegistered) !== 0))
      info.write(DEVICE.name, 60);
    return info;
  }

  #track(client: LibraryClient, request: Buffer): number {
    const context = [u32(request, 16), u32(request, 20)];
    const { now, changes } = trackFlags(u32(request, 24));
    if (now) {
      client.event(nodesEvent(this.#nodes, context));
      if (this.#votes !== null) client.event(quorumEvent(this.#votes, context));
    }
    if (this.#trackers.has(client)) return Cs.EXIST;
    if (changes) this.#trackers.set(client, context);
    return Cs.OK;
  }

  nodesChanged(nodes: RingMembers): void {
    this.#nodes = nodes;
    for (const [client, context] of this.#trackers) client.event(nodesEvent(nodes, context));
  }

  votesChanged(votes: Votes): void {
    const before = this.#votes?.status;
    const { expectedVotes, quorate, ring } = votes.status;
    this.#votes = votes;
    for (const [client, context] of this.#trackers) {
      if (expectedVotes !== before?.expectedVotes)
        client.event(message(Event.expectedVotes, 40, listAt(24, [...context, expectedVotes])));
      if (quorate !== before?.quorate || ring.seq !== before.ring.seq)
        client.event(quorumEvent(votes, context));
    }
  }
}

function nodesEvent({ ring, members }: RingMembers, context: Context): Buffer {
  return message(Event.nodes, 56 + 4 * members.length, {
    ...listAt(24, context),
    ...ringAt(32, ring),
    48: members.length,
    ...listAt(56, members),
  });
}

function quorumEvent({ status: { quorate, device }, nodes }: Votes, context: Context): Buffer {
  const states = nodes.map(({ nodeId, state }) => [nodeId, STATES[state]]);
  if (device !== null) states.push([DEVICE.nodeId, 0]);
  return message(Event.quorum, 48 + 8 * states.length, {
    24: Number(quorate),
    ...listAt(32, context),
    40: states.length,
    ...listAt(48, states.flat()),
  });
}
