import type { NodeEvent, RemotedEvent } from "../../../../internal/engine/node/mod.ts";
import type { EventQueue } from "../event-queue.ts";
import type { RemoteMachine } from "./machine.ts";

/** `stock`: each end takes the other for Pacemaker. `sealed`: for muster 0.1.0. */
export const DIALECTS = ["own", "stock", "sealed"] as const;
export type Dialect = (typeof DIALECTS)[number];

const LATENCY_MS = 2;
/** TCP doubles its pause with each try. */
const RETRANSMIT_MS = 250;
const LONGEST_RETRANSMIT_MS = 120_000;

export type Tell = (event: Extract<NodeEvent, { type: "remote" }>["event"]) => void;

/** A TCP connection from an engine to a remote node's daemon. */
export class Connection {
  readonly #queue: EventQueue;
  readonly #remote: RemoteMachine;
  readonly #peer: number;
  readonly #underWay: (() => void)[] = [];
  readonly #isCut: () => boolean;
  #tell: Tell | null;

  constructor(queue: EventQueue, remote: RemoteMachine, tell: Tell, isCut = (): boolean => false) {
    this.#isCut = isCut;
    this.#queue = queue;
    this.#remote = remote;
    this.#tell = tell;
    this.#peer = remote.accept(this);
    const protocol = remote.dialect === "sealed" ? "sealed" : "lrmd";
    this.#reachDaemon({ type: "opened", peer: this.#peer, protocol });
    this.#travel(() => this.#tell?.({ type: "opened", protocol }));
  }

  toDaemon(sent: string): void {
    const payload = this.#remote.dialect === "stock" ? asFromPacemaker(sent) : sent;
    this.#reachDaemon({ type: "message", peer: this.#peer, payload });
  }

  toEngine(payload: string): void {
    this.#travel(() => this.#tell?.({ type: "message", payload }));
  }

  engineCloses(): void {
    this.#tell = null;
    this.#reachDaemon({ type: "closed", peer: this.#peer });
  }

  daemonCloses(): void {
    this.#travel(() => {
      this.#tell?.({ type: "closed", reason: "the connection was closed" });
      this.#tell = null;
    });
  }

  /** A machine that has booted since answers with a reset. Until then TCP tries again. */
  #reachDaemon(event: RemotedEvent, pauseMs = RETRANSMIT_MS): void {
    this.#travel(() => {
      if (this.#remote.connections.has(this.#peer)) this.#remote.step(event);
      else if (this.#remote.powered) this.daemonCloses();
      else if (this.#tell !== null)
        this.#queue.after(pauseMs, () => this.#reachDaemon(event, nextPause(pauseMs)));
    });
  }

  #travel(arrive: () => void): void {
    if (this.#underWay.push(arrive) === 1) this.#queue.after(LATENCY_MS, () => this.#arrive());
  }

  #arrive(pauseMs = RETRANSMIT_MS): void {
    if (this.#remote.cut || this.#isCut())
      this.#queue.after(pauseMs, () => this.#arrive(nextPause(pauseMs)));
    else for (const arrive of this.#underWay.splice(0)) arrive();
  }
}

function nextPause(pauseMs: number): number {
  return Math.min(2 * pauseMs, LONGEST_RETRANSMIT_MS);
}

/** A driver's message without that by which our programs know each other. */
export function asFromPacemaker(payload: string): string {
  return payload.replace(/<muster>.*<\/muster>/, "");
}
