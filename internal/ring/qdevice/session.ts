/** One connection at the arbitrator: the handshake, then what the node reports and is told. */
import { Limits, printable } from "../../foundations/base/mod.ts";
import { HEARTBEAT_BOUNDS_MS, type TieBreaker } from "../../foundations/corosync-conf/mod.ts";
import type { Cancel, Clock, Log } from "../../foundations/ports/mod.ts";
import type { Election, Membership, Voter } from "./election.ts";
import {
  type Algorithm,
  encodeMessage,
  type HeuristicsResult,
  type Message,
  MessageReader,
  type ProtocolError,
  SUPPORTED,
  type TlsMode,
  type Vote,
} from "./protocol.ts";
import type { RingId, Stream, StreamEvents } from "./types.ts";

/** A node that is silent for so many heartbeats is disconnected. Its own lease is shorter. */
const SILENT_HEARTBEATS = 1.5;
/**
 * A node that the others have left behind must answer within this time. The usual silence need not be
 * awaited: whatever vote it has is for a ring that no longer exists.
 */
export const PROBE_MS = 500;
/** If it answers, it has so many heartbeats to report its new ring: heuristics run first. */
const REPORT_HEARTBEATS = 2;
const LONGEST_LOGGED_NAME = 100;

/** The sync_timeout in which the arbitrator decides: the other side reports up to one `consensus` later, or fails a probe. */
export function neededSyncMs(consensusMs: number): number {
  return consensusMs + 2 * PROBE_MS;
}

/** What a session needs of the arbitrator. */
export interface SessionOwner {
  readonly clock: Clock;
  readonly log: Log;
  readonly tls: TlsMode;
  readonly certificateRequired: boolean;
  join(
    session: Session,
    algorithm: Algorithm,
    tieBreaker: TieBreaker,
  ): Election<Session> | ProtocolError;
  leave(session: Session): void;
}

/** What corosync-qnetd-tool shows of a node. */
export interface NodeStatus {
  nodeId: number;
  address: string;
  heartbeatMs: number;
  configured: number[];
  ring: RingId;
  members: number[];
  heuristics: Partial<Record<"latest" | "membership" | "regular", HeuristicsResult | undefined>>;
  tls: "no" | "yes" | "verified";
  lastAnswer: Vote | null;
  lastVote: "ack" | "nack" | null;
}

export class Session implements Voter, StreamEvents {
  clusterName = "";
  keepActive = false;
  mayCast = false;
  readonly status: NodeStatus;
  readonly #owner: SessionOwner;
  readonly #stream: Stream;
  readonly #reader = new MessageReader();
  #phase: "new" | "named" | "securing" | "joined" | "closed" = "new";
  #election: Election<Session> | null = null;
  /** What it was told for its present ring. */
  #vote: "ack" | "nack" | null = null;
  #seq = 0;
  #confirmedSeq = 0;
  /** The vote info that took the vote away; null when the latest one gave it. */
  #withdrawalSeq: number | null = null;
  #cancelDeadline: Cancel;
  #cancelProbe: Cancel | null = null;

  constructor(owner: SessionOwner, stream: Stream, address: string) {
    this.#owner = owner;
    this.#stream = stream;
    this.status = {
      nodeId: 0,
      address,
      heartbeatMs: 0,
      configured: [],
      members: [],
      heuristics: {},
      ring: { rep: 0, seq: 0 },
      tls: "no",
      lastAnswer: null,
      lastVote: null,
    };
    this.#cancelDeadline = this.#dropAfter(Limits.qnetdHandshakeMs, "the handshake took too long");
  }

  get nodeId(): number {
    return this.status.nodeId;
  }

  get heuristics(): HeuristicsResult | undefined {
    return this.status.heuristics.latest;
  }

  get membership(): Membership | null {
    const { ring, members, configured } = this.status;
    return members.length > 0 && configured.length > 0 ? { ring, members, configured } : null;
  }

  get hasJoined(): boolean {
    return this.#phase === "joined";
  }

  /** How the log names this connection. */
  get label(): string {
    const { nodeId, address } = this.status;
    if (this.clusterName === "") return `Client ${address}`;
    const cluster = `cluster "${printable(this.clusterName, LONGEST_LOGGED_NAME)}"`;
    return `${nodeId === 0 ? "A node" : `Node ${nodeId}`} of ${cluster} (${address})`;
  }

  received(bytes: Uint8Array): void {
    this.#reader.add(bytes);
    while (this.#phase !== "closed") {
      const message = this.#reader.next();
      if (message === null) return;
      const error = message.ok ? this.#handle(message.value) : message.error;
      if (error !== null) this.#refuse(error, message.ok ? message.value : null);
      else if (this.hasJoined) this.#heard();
    }
  }

  secured(peerName: string | null): void {
    const required = this.#owner.certificateRequired;
    if (required && peerName !== this.clusterName) {
      const name = printable(peerName ?? "", LONGEST_LOGGED_NAME);
      this.drop(
        peerName === null
          ? "it has no certificate that this arbitrator has signed"
          : `its certificate is for the cluster "${name}"`,
      );
      return;
    }
    this.status.tls = required ? "verified" : "yes";
    this.#phase = "named";
  }

  closed(reason: string): void {
    if (this.#phase === "closed") return;
    this.#owner.log.write("notice", `${this.label} has disconnected: ${reason}`);
    this.#end();
  }

  drop(reason: string): void {
    if (this.#phase === "closed") return;
    this.#owner.log.write("warning", `${this.label} is disconnected: ${reason}`);
    this.#stream.close();
    this.#end();
  }

  tell(vote: "ack" | "nack"): void {
    if (this.#vote === vote) return;
    this.#vote = vote;
    const seq = this.#sendVoteInfo(vote);
    this.status.lastAnswer = vote;
    this.status.lastVote = vote;
    this.mayCast ||= vote === "ack";
    this.#withdrawalSeq = vote === "nack" ? seq : null;
  }

  setLeftBehind(leftBehind: boolean): void {
    if (!leftBehind) {
      this.#cancelProbe?.();
      this.#cancelProbe = null;
    } else if (this.#cancelProbe === null) {
      this.#probe(Math.ceil((REPORT_HEARTBEATS * this.status.heartbeatMs) / PROBE_MS));
    }
  }

  /** Every client answers a vote info, also one that changes nothing. */
  #probe(remaining: number): void {
    const seq = this.#sendVoteInfo("no-change");
    this.#cancelProbe = this.#owner.clock.timer(PROBE_MS, () => {
      if (this.#confirmedSeq < seq)
        this.drop("the other nodes of its cluster have lost it, and it does not answer");
      else if (remaining === 0)
        this.drop("the other nodes of its cluster have lost it, and it reports no new membership");
      else this.#probe(remaining - 1);
    });
  }

  #sendVoteInfo(vote: Vote): number {
    this.#seq += 1;
    this.#send({ type: "vote-info", seq: this.#seq, vote, ring: this.status.ring });
    return this.#seq;
  }

  #end(): void {
    this.#phase = "closed";
    this.#cancelDeadline();
    this.setLeftBehind(false);
    this.#owner.leave(this);
  }

  #dropAfter(ms: number, reason: string): Cancel {
    return this.#owner.clock.timer(ms, () => this.drop(reason));
  }

  #heard(): void {
    const ms = SILENT_HEARTBEATS * this.status.heartbeatMs;
    this.#cancelDeadline();
    this.#cancelDeadline = this.#dropAfter(ms, `it has been silent for ${ms} ms`);
  }

  #send(message: Message): void {
    this.#stream.send(encodeMessage(message));
  }

  #refuse(error: ProtocolError, request: Message | null): void {
    if (request?.type === "init") this.#sendInitReply(request, error);
    else this.#send({ type: "server-error", seq: request?.seq, error });
    this.drop(error);
  }

  /** Here and below: why the message is refused, or null. */
  #handle(message: Message): ProtocolError | null {
    if (this.#election !== null) return this.#handleJoined(message, this.#election);
    if (this.#phase === "securing") return "unexpected message";
    if (this.#phase === "new")
      return message.type === "preinit" ? this.#preinit(message) : "preinit must come first";
    if (message.type === "starttls") return this.#startTls();
    return message.type === "init" ? this.#init(message) : "init must come first";
  }

  #preinit({ seq, clusterName }: Message): ProtocolError | null {
    if (clusterName === undefined) return "an option is missing";
    const { tls, certificateRequired } = this.#owner;
    this.clusterName = clusterName;
    this.#phase = "named";
    this.#send({ type: "preinit-reply", seq, tls, certificateRequired });
    return null;
  }

  #startTls(): ProtocolError | null {
    if (this.#owner.tls === "off" || this.status.tls !== "no") return "unexpected message";
    this.#phase = "securing";
    this.#stream.startTls(this.#reader.takeUnread());
    return null;
  }

  #init(message: Message): ProtocolError | null {
    const { nodeId, algorithm, heartbeatMs, tieBreaker, ring } = message;
    if (this.#owner.tls === "required" && this.status.tls === "no") return "TLS is required";
    if (!nodeId || !algorithm || !ring || heartbeatMs === undefined || tieBreaker === undefined)
      return "an option is missing";
    if (!isHeartbeat(heartbeatMs)) return "the heartbeat interval is out of range";
    Object.assign(this.status, { nodeId, heartbeatMs, ring });
    const election = this.#owner.join(this, algorithm, tieBreaker);
    if (typeof election === "string") return election;
    this.#election = election;
    this.#phase = "joined";
    this.#sendInitReply(message, "no error");
    return null;
  }

  #sendInitReply({ seq }: Message, error: ProtocolError): void {
    const { messages, options, algorithms } = SUPPORTED;
    const bytes = Limits.qdeviceMessageBytes;
    const sizes = { largestRequest: bytes, largestReply: bytes };
    this.#send({ type: "init-reply", error, messages, options, seq, ...sizes, algorithms });
  }

  #handleJoined(message: Message, election: Election<Session>): ProtocolError | null {
    const { seq, heuristics } = message;
    if (seq === undefined) return "an option is missing";
    switch (message.type) {
      case "echo":
        this.#send({ ...message, type: "echo-reply" });
        return null;
      case "set-option":
        return this.#setOption(message);
      case "node-list":
        return this.#nodeList(message, election);
      case "vote-info-reply":
        if (seq > this.#seq) return "unexpected message";
        this.#confirmedSeq = Math.max(this.#confirmedSeq, seq);
        if (seq !== this.#withdrawalSeq) return null;
        this.mayCast = false;
        election.decide();
        return null;
      case "ask-for-vote":
        if (election.algorithm === "ffsplit") return "the message does not fit the algorithm";
        this.#answer({ type: "ask-for-vote-reply", seq });
        return null;
      case "heuristics-change":
        if (heuristics === undefined) return "an option is missing";
        Object.assign(this.status.heuristics, { latest: heuristics, regular: heuristics });
        election.decide();
        this.#answer({ type: "heuristics-change-reply", seq, heuristics });
        return null;
      default:
        return "unexpected message";
    }
  }

  #setOption({ seq, heartbeatMs, keepActive }: Message): ProtocolError | null {
    if (heartbeatMs !== undefined && !isHeartbeat(heartbeatMs))
      return "the heartbeat interval is out of range";
    this.status.heartbeatMs = heartbeatMs ?? this.status.heartbeatMs;
    this.keepActive = keepActive ?? this.keepActive;
    this.#send({ type: "set-option-reply", seq, heartbeatMs, keepActive });
    return null;
  }

  #nodeList(message: Message, election: Election<Session>): ProtocolError | null {
    const { seq, list, ring, heuristics } = message;
    const ids = [...new Set(message.nodes?.map(({ nodeId }) => nodeId))];
    const valid = ids.includes(this.nodeId) && ids.length <= Limits.qnetdClusterNodes;
    if (list === undefined) return "an option is missing";
    if (list === "quorum") {
      this.#answer({ type: "node-list-reply", seq, list }, "no-change");
      return null;
    }
    if (list === "membership") {
      if (ring === undefined) return "an option is missing";
      if (!valid) return "invalid list of members";
      Object.assign(this.status, { ring, members: ids });
      Object.assign(this.status.heuristics, { latest: heuristics, membership: heuristics });
      this.#vote = null;
    } else {
      if (!valid) return "invalid list of configured nodes";
      if (election.algorithm === "2nodelms" && ids.length !== 2)
        return "the algorithm is not supported";
      this.status.configured = ids;
    }
    election.decide();
    this.#answer({ type: "node-list-reply", seq, list });
    return null;
  }

  #answer(reply: Message, vote: Vote = this.#vote ?? "wait"): void {
    this.status.lastAnswer = vote;
    this.#send({ ...reply, ring: this.status.ring, vote });
  }
}

function isHeartbeat(ms: number): boolean {
  return ms >= HEARTBEAT_BOUNDS_MS.least && ms <= HEARTBEAT_BOUNDS_MS.most;
}
