import { ExitCode, Limits } from "../../../foundations/base/mod.ts";
import { isPrivileged } from "../../../foundations/cib/mod.ts";
import { admit } from "../tools/admit.ts";
import { failed, NOT_CONNECTED, tooMany } from "../tools/asked.ts";
import type { LocalAnswer, WatchLine } from "../tools/local.ts";
import type { NodeEffect, NodeEvent } from "../types.ts";
import type { DaemonPeers } from "./daemon-peers.ts";
import { BEYOND_FRAME, type FromTool, fitted } from "./messages.ts";

/** What has had no answer for this long waits for something else than the connection. */
const UNDER_WAY_MS = 1_000;
const TOO_LARGE = failed({
  code: ExitCode.DATAERR,
  message: `From a remote node only root may send more than ${Limits.restrictedInputCharacters} characters: use a cluster node`,
  legacy: -22,
});

export type ToolEvent = Extract<NodeEvent, { type: FromTool["kind"] }>;
export type ToolEffect = Extract<NodeEffect, { type: "answer" | "watch-line" }>;

/** The endpoint through which the tools on a remote node reach the cluster. */
export class DaemonTools {
  readonly #peers: DaemonPeers;
  readonly #emit: (effect: ToolEffect) => void;
  /** Tools that wait for an answer, and those that watch. */
  readonly #requests = new Set<number>();
  readonly #watches = new Map<number, FromTool>();
  /** Watches that began before the present driver came. */
  #earlierWatches: number[] = [];
  /** When each was sent of which nothing has come back, whether or not its tool still waits. */
  readonly #underWay = new Map<number, number>();
  /** Sizes of the large requests of users other than root. Only the answer tells that one was read. */
  readonly #large = new Map<number, number>();

  constructor(peers: DaemonPeers, emit: (effect: ToolEffect) => void) {
    this.#peers = peers;
    this.#emit = emit;
  }

  take(event: ToolEvent, monotonicMs: number): void {
    const { id } = event;
    if (event.type === "request-gone") {
      if (this.#requests.delete(id) && !this.#large.has(id))
        this.#peers.tell({ kind: event.type, id });
    } else if (event.type === "watch-gone") {
      if (this.#watches.delete(id)) this.#peers.tell({ kind: event.type, id });
    } else {
      this.#underWay.set(id, monotonicMs);
      this.#requests.add(id);
      const refusal = event.type === "watch" ? this.#watch(event) : this.#request(event);
      if (refusal !== null) this.answer(id, refusal);
    }
  }

  /** Some tool waits for its answer. */
  get waiting(): boolean {
    return this.#requests.size > 0;
  }

  /** Requests and watches that are on their way to the cluster and back. */
  backlog(monotonicMs: number): number {
    for (const [id, sentMs] of this.#underWay) {
      if (monotonicMs - sentMs >= UNDER_WAY_MS) this.#underWay.delete(id);
    }
    return this.#underWay.size;
  }

  answer(id: number, answer: LocalAnswer): void {
    this.#large.delete(id);
    this.#underWay.delete(id);
    if (this.#requests.delete(id)) this.#emit({ type: "answer", id, answer });
  }

  line(id: number, line: WatchLine): void {
    this.#underWay.delete(id);
    if (this.#watches.has(id)) this.#emit({ type: "watch-line", id, line });
  }

  /** Whoever drives the node now knows nothing of what was asked. */
  driverChanged(): void {
    for (const id of this.#requests) this.answer(id, NOT_CONNECTED);
    this.#large.clear();
    this.#earlierWatches = [...this.#watches.keys()];
  }

  /** Else a tool that watches would go on showing the last state as the present one. */
  driverLost(): void {
    this.driverChanged();
    for (const id of this.#watches.keys()) this.line(id, { type: "lost" });
  }

  /** One at a time: each costs the driver a whole CIB. False when none was left. */
  renewWatch(): boolean {
    this.#earlierWatches = this.#earlierWatches.filter((id) => this.#watches.has(id));
    const id = this.#earlierWatches.shift();
    if (id !== undefined) this.#peers.tell(this.#watches.get(id)!);
    return id !== undefined;
  }

  #watch({ id, what, peer }: Extract<ToolEvent, { type: "watch" }>): LocalAnswer | null {
    const admitted = admit("watch", what, peer);
    if (!admitted.ok) return admitted;
    const watch = { kind: "watch", id, what: admitted.value.call, ...admitted.value.peer } as const;
    this.#requests.delete(id);
    this.#watches.set(id, watch);
    this.#peers.tell(watch);
    return null;
  }

  /** Checked here already: a tool that breaks the connection would have this node fenced. */
  #request({ id, command, ...event }: Extract<ToolEvent, { type: "request" }>): LocalAnswer | null {
    const admitted = admit(command, event.body, event.peer);
    if (!admitted.ok) return admitted;
    if (this.#peers.driver === null) return NOT_CONNECTED;
    const { call: body, peer } = admitted.value;
    const refusal = isPrivileged(peer.user) ? null : this.#reserve(id, JSON.stringify(body).length);
    if (refusal !== null) return refusal;
    if (fitted(() => this.#peers.tell({ kind: "request", id, command, body, ...peer })))
      return null;
    this.#peers.tell({ kind: "request-gone", id });
    return BEYOND_FRAME;
  }

  /** Null when the connection has room for a member's request. */
  #reserve(id: number, size: number): LocalAnswer | null {
    if (size <= Limits.remoteSmallCharacters) return null;
    if (size > Limits.restrictedInputCharacters) return TOO_LARGE;
    const held = [...this.#large.values()].reduce((sum, each) => sum + each, 0);
    if (held >= Limits.remoteBufferedCharacters.requests) return tooMany("large requests");
    this.#large.set(id, size);
    return null;
  }
}
