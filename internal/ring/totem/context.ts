import { type CommitToken, PacketType, type RingId } from "../wire/mod.ts";
import { Contact } from "./contact.ts";
import { retransmitAfter } from "./pace.ts";
import type { NodeSet } from "./sets.ts";
import { SortQueue } from "./sort-queue.ts";
import type { TotemEffects, TotemSettings, TotemSource, TotemState, TotemStats } from "./types.ts";

/** Timers by name: the time they go off, Infinity when they do not run. */
export interface Timers {
  tokenLoss: number;
  tokenWarning: number;
  tokenRetransmit: number;
  holdRetransmit: number;
  join: number;
  consensus: number;
  mergeDetect: number;
  pause: number;
  sign: number;
}

/** Everything one ring member remembers. The state functions read and change it. */
export class Context {
  readonly me: number;
  settings: TotemSettings;
  readonly out: TotemEffects;
  readonly source: TotemSource;

  now = 0;
  state: TotemState = "gather";
  readonly timers: Timers = {
    tokenLoss: Infinity,
    tokenWarning: Infinity,
    tokenRetransmit: Infinity,
    holdRetransmit: Infinity,
    join: Infinity,
    consensus: Infinity,
    mergeDetect: Infinity,
    pause: Infinity,
    sign: Infinity,
  };
  readonly stats: TotemStats = {
    tokensReceived: 0,
    mcastSent: 0,
    mcastReceived: 0,
    mcastRetransmitted: 0,
    joinsSent: 0,
    gatherEntered: 0,
    commitEntered: 0,
    recoveryEntered: 0,
    operationalEntered: 0,
    tokenLosses: { operational: 0, gather: 0, commit: 0, recovery: 0 },
    received: Object.values(PacketType).map(() => 0),
    tokensSent: 0,
    commitTokensSent: 0,
    mergeDetectsSent: 0,
    holdCancelsSent: 0,
    consensusTimeouts: 0,
    continuousGather: 0,
    failedToReceive: 0,
    silenced: 0,
    dropped: {},
  };

  ring: RingId;
  oldRing: RingId;
  /** Highest ring sequence number ever seen. */
  ringSeqSeen: number;
  /** One far beyond it that is not believed yet (see plausible.ts). */
  farRingSeq: { seq: number; since: number } | null = null;
  /** Since when the token has come without progress (see stall.ts). */
  readonly stall = { ring: null as RingId | null, aru: 0, since: 0, visits: 0 };

  procs: NodeSet = [];
  failed: NodeSet = [];
  consensus: NodeSet = [];
  members: NodeSet = [];
  newMembers: NodeSet = [];
  transitional: NodeSet = [];
  failedToReceive = false;
  /** Whose joins came when in this gather, and who is not merged with for now (see merge-pause.ts). */
  readonly joinsHeard = new Map<number, { first: number; last: number }>();
  readonly mergePauses = new Map<number, { until: number; joins: boolean }>();

  /** When the ring that stands, or stood last, was installed. */
  installedAt = -Infinity;
  /** When the present attempt at a new ring began. */
  leftOperationalAt = -Infinity;
  readonly contact = new Contact();

  commitToken: CommitToken | null = null;
  originatedToken = false;

  aru = 0;
  highReceived = 0;
  highDelivered = 0;
  lastReleased = 0;
  /** Every member has told, by two rotations of the token, that it holds all up to here. */
  safeUpTo = 0;
  /** State of the old ring, kept from commit until the new ring is operational. */
  oldSaved: { aru: number; highReceived: number } | null = null;
  regular = new SortQueue();
  recovered = new SortQueue();
  /** Old-ring packets to be sent again in the new ring. */
  toReoriginate: Uint8Array[] = [];

  tokenSeq = 0xffffffff;
  lastTokenAru = 0;
  lastTokenSeqNumber = 0;
  seqUnchanged = 0;
  /** Visits of the token in a row that found nothing new and nothing missing anywhere. */
  settled = 0;
  /** The token's highest number when we last passed it on. */
  passedSeq = 0;
  tokenHeld = false;
  /** While the token is held: its rest ends after a moment, even if nobody wakes it. */
  restIsBrief = false;
  /** The token may have rested since our last visit: held then, whoever woke it meanwhile. */
  rested = false;
  /** The last token sent, for retransmission. */
  tokenCopy: { to: number; packet: Uint8Array } | null = null;
  aruStuck = 0;
  ownSeq = 0;

  setRetransFlag = false;
  retransFlagCount = 0;
  rotationCount = 0;
  installSeq = 0;

  sentLastVisit = 0;
  backlogLastVisit = 0;
  broadcastToAllAt = -Infinity;

  /** When the token was here last, and how long it usually takes to come back (see pace.ts). */
  lastVisitAt = Infinity;
  rotationMs = 0;
  /** How often the token was sent again since it was here. */
  tokenResends = 0;

  /** Payload bytes of a frame that the losses of late suggest (see frame-size.ts). */
  frameBytes = Infinity;
  lossShare = 0;

  /** Members of the last complete ring when all were of our kind. */
  musterNodes: NodeSet = [];
  /** When each of them was last heard itself. */
  readonly heard = new Map<number, number>();
  longestGap = 0;
  /** The pace of our signs of life, and the time before which no silence counts. */
  signsEveryMs = 0;
  suspectFrom = 0;

  constructor(options: {
    me: number;
    ringSeq: number;
    settings: TotemSettings;
    effects: TotemEffects;
    source: TotemSource;
  }) {
    this.me = options.me;
    this.settings = options.settings;
    this.out = options.effects;
    this.source = options.source;
    this.ring = { rep: options.me, seq: options.ringSeq };
    this.oldRing = this.ring;
    this.ringSeqSeen = options.ringSeq;
  }

  drop(cause: string): void {
    this.stats.dropped[cause] = (this.stats.dropped[cause] ?? 0) + 1;
  }
}

export function armToken(c: Context): void {
  c.timers.tokenLoss = c.now + c.settings.token;
  c.timers.tokenWarning =
    c.settings.tokenWarning > 0
      ? c.now + (c.settings.token * c.settings.tokenWarning) / 100
      : Infinity;
}

export function armRetransmit(c: Context): void {
  c.timers.tokenRetransmit = c.now + c.settings.tokenRetransmit;
}

/** For a regular token: as soon as its absence says that it was lost. */
export function armQuickRetransmit(c: Context): void {
  c.timers.tokenRetransmit = c.now + retransmitAfter(c);
}

/** The member after `me` in token order. */
export function successor(members: NodeSet, me: number): number {
  const at = members.indexOf(me);
  return members[(at + 1) % members.length]!;
}

/** Sends a token on, or back to ourselves when we are alone, and keeps it for retransmission. */
export function sendToken(c: Context, to: number, packet: Uint8Array): void {
  c.tokenCopy = { to, packet };
  passOn(c, to, packet, 0);
}

/** The token that rested here goes on; the same once more if it already has. */
export function releaseToken(c: Context): void {
  if (c.tokenCopy !== null) passOn(c, c.tokenCopy.to, c.tokenCopy.packet, 0);
}

/** The token seems to be lost. */
export function resendToken(c: Context): void {
  if (c.tokenCopy === null) return;
  passOn(c, c.tokenCopy.to, c.tokenCopy.packet, 1);
}

function passOn(c: Context, to: number, packet: Uint8Array, copies: number): void {
  if (packet[3] === PacketType.token) c.stats.tokensSent += 1;
  else c.stats.commitTokensSent += 1;
  if (to === c.me) c.out.loopback(packet);
  else c.out.unicast(to, packet, copies);
}
