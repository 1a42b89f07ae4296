import { type ClusterEvent, recorded } from "../../../foundations/events/mod.ts";
import type { LogLevel } from "../../../foundations/ports/mod.ts";
import type { NodeEffect } from "../types.ts";
import type { RemoteLink } from "./link.ts";
import { BEYOND_FRAME, fitted, type ToRemote, withinFrame } from "./messages.ts";

export type Attempt = Pick<RemoteLink, "name" | "address" | "obstacle">;

/** What the connections to remote nodes have the host do. */
export class RemoteOutput {
  readonly #emit: (effect: NodeEffect) => void;

  constructor(emit: (effect: NodeEffect) => void) {
    this.#emit = emit;
  }

  connect(link: Pick<RemoteLink, "id" | "address">): void {
    this.#emit({ type: "remote-connect", link: link.id, ...link.address });
  }

  close(link: Pick<RemoteLink, "id">, discards = false): void {
    if (link.id !== "") this.#emit({ type: "remote-close", link: link.id, discards });
  }

  write({ id }: Pick<RemoteLink, "id">, payload: string): void {
    if (id !== "") this.#emit({ type: "remote-send", link: id, payload: withinFrame(payload) });
  }

  tell(link: RemoteLink, message: ToRemote): void {
    if (fitted(() => link.session?.send(message))) return;
    if (message.kind === "answer") this.tell(link, { ...message, answer: BEYOND_FRAME });
    else this.log("error", `Dropped a message (${message.kind}) to ${link.name}: it is too large`);
  }

  setTimer(id: string, delayMs: number): void {
    this.#emit({ type: "set-timer", id: `r:${id}`, delayMs });
  }

  clearTimer(id: string): void {
    this.#emit({ type: "clear-timer", id: `r:${id}` });
  }

  /** Notes why an attempt came to nothing, and logs that unless it was the last one's reason. */
  hindered(attempt: Attempt, reason: string): void {
    const { name, address } = attempt;
    const { host, port } = address;
    if (reason !== attempt.obstacle)
      this.record({ kind: "remote-unreachable", node: name, host, port, reason });
    attempt.obstacle = reason;
  }

  record(event: ClusterEvent): void {
    this.#emit(recorded(event));
  }

  log(level: LogLevel, message: string): void {
    this.#emit({ type: "log", level, message });
  }
}
