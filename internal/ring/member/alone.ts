/**
 * A node that goes on alone after `muster node lost`, also through a restart. "The last node" in internal/safety.md has the
 * argument: its record must be gone from the disk before any other node is admitted.
 */
import type { Member } from "./member.ts";
import type { MemberPorts } from "./ports.ts";

/** After a start, other nodes and the arbitrator get so long to be heard. A switch may block a port for the first 50 s. */
const LISTEN_MS = 60_000;
/** A record that could not be erased is tried again after this time. */
const RETRY_MS = 1_000;

export class Alone {
  readonly #member: Member;
  readonly #ports: MemberPorts;
  /** `ending`: it no longer counts, but may still be on the disk. */
  #state: "none" | "recording" | "recorded" | "ending";
  /** When the listening ends, or the erasure is tried again; Infinity if neither is awaited. */
  nextTick = Infinity;
  /** The votes are being lowered. */
  #isLowering = false;

  constructor(member: Member, ports: MemberPorts, isRecorded: boolean) {
    this.#member = member;
    this.#ports = ports;
    this.#state = isRecorded ? "recorded" : "none";
  }

  /** All other nodes count as off. */
  get isInEffect(): boolean {
    return this.#state === "recorded" && this.nextTick === Infinity;
  }

  start(nowMs: number): void {
    if (this.#state === "recorded") this.nextTick = nowMs + LISTEN_MS;
  }

  /** `done` is told why this node does not go on alone, or null once it does. */
  begin(done: (refusal: string | null) => void): void {
    if (this.#state === "recorded") {
      // A person who says it again need not wait for the end of the listening.
      if (!this.isInEffect) this.tick();
      return done(null);
    }
    if (this.#state !== "none" || this.#hearsOthers)
      return done("another node or the arbitrator answers");
    this.#state = "recording";
    this.#ports.recordAlone(true, (failure) => {
      const wasHeard = this.#state === "ending" || this.#hearsOthers;
      if (failure !== null || wasHeard) {
        this.#erase();
        return done(failure ?? "another node has just answered");
      }
      this.#state = "recorded";
      this.#takeEffect();
      done(null);
    });
  }

  /** Step 2: whether a packet of that node may be read. Other nodes repeat theirs, so one that is dropped costs only a moment. */
  admits(nodeId: number): boolean {
    if (this.#state === "none" || nodeId === this.#member.nodeId) return true;
    if (this.#state === "recorded") this.#end(`node ${nodeId}`);
    this.#state = "ending";
    return false;
  }

  /** To be called at each change of the votes. */
  review(): void {
    // Step 3: the arbitrator could give its vote to a node that returns unseen.
    if (this.#state === "recorded" && this.#hearsArbitrator) this.#end("the arbitrator");
    const { quorum } = this.#member;
    const { expectedVotes, totalVotes } = quorum.status();
    const needsLowering = this.isInEffect && expectedVotes > totalVotes;
    if (needsLowering && !this.#isLowering) quorum.setExpectedVotes(totalVotes);
    this.#isLowering = needsLowering;
  }

  tick(): void {
    this.nextTick = Infinity;
    if (this.#state === "ending") this.#erase();
    else this.#takeEffect();
  }

  /** Step 1. */
  get #hearsOthers(): boolean {
    return this.#hearsArbitrator || this.#member.stack.totem.members.length > 1;
  }

  get #hearsArbitrator(): boolean {
    return this.#member.quorum.status().device?.connected === true;
  }

  #takeEffect(): void {
    this.#ports.log(
      "warning",
      "QUORUM",
      "This node goes on alone, since all others were declared to be off",
    );
    this.#member.announceQuorum();
  }

  #end(heard: string): void {
    this.#ports.log(
      "notice",
      "QUORUM",
      `This node no longer goes on alone: it has heard from ${heard}`,
    );
    this.#erase();
    this.#member.announceQuorum();
  }

  #erase(): void {
    this.#state = "ending";
    this.nextTick = Infinity;
    this.#ports.recordAlone(false, (failure, nowMs) => {
      if (failure === null) this.#state = "none";
      else {
        this.#ports.log("error", "QUORUM", `No other node can join: ${failure}`);
        this.nextTick = nowMs + RETRY_MS;
      }
    });
  }
}
