import { type ClusterEvent, recorded } from "../../foundations/events/mod.ts";
import type { LogLevel } from "../../foundations/ports/mod.ts";
import type { AttributesEffect, AttributesEvent } from "../attributes/mod.ts";
import type { DcEffect, DcEvent } from "../controller/mod.ts";
import type { ExecutorEffect, ExecutorEvent } from "../executor/mod.ts";
import type { FencerEffect, FencerEvent } from "../fencer/mod.ts";
import type { ChangeMessage, GroupMessage } from "./group/messages.ts";
import type { ChangeDone } from "./group/outbox.ts";
import type { NodeEffect } from "./types.ts";

/** What the node carries out itself. */
type InnerEffect =
  | { type: "to-controller"; event: DcEvent }
  | { type: "to-executor"; event: ExecutorEvent }
  | { type: "to-fencer"; event: FencerEvent }
  | { type: "to-attributes"; event: AttributesEvent }
  | { type: "from-controller"; effect: DcEffect }
  | { type: "from-executor"; effect: ExecutorEffect }
  | { type: "from-fencer"; effect: FencerEffect }
  | { type: "from-attributes"; effect: AttributesEffect }
  | { type: "send"; message: GroupMessage }
  | {
      type: "change";
      message: Omit<ChangeMessage, "serial">;
      done: ChangeDone | null;
      lasting?: true;
    }
  | { type: "resume"; resume: () => void };

export type Effect = NodeEffect | InnerEffect;

/** What every module asks for in the same words. */
type CommonEffect = Extract<NodeEffect, { type: "set-timer" | "clear-timer" | "log" }>;

/**
 * The one queue of a node, which `Node.step` empties. Nothing is done when it is emitted, so no
 * module is entered while another is at work. What follows from an effect comes before the next one.
 */
export class Effects {
  /** Emitted since one was last taken, in order. */
  readonly #fresh: Effect[] = [];
  /** The next one is at the end. */
  readonly #waiting: Effect[] = [];

  emit(effect: Effect): void {
    this.#fresh.push(effect);
  }

  take(): Effect | undefined {
    while (this.#fresh.length > 0) this.#waiting.push(this.#fresh.pop()!);
    return this.#waiting.pop();
  }

  /** For code that reads or changes state on which the effects emitted before it have a bearing. */
  afterwards(resume: () => void): void {
    this.emit({ type: "resume", resume });
  }

  toController(event: DcEvent): void {
    this.emit({ type: "to-controller", event });
  }

  toExecutor(event: ExecutorEvent): void {
    this.emit({ type: "to-executor", event });
  }

  toFencer(event: FencerEvent): void {
    this.emit({ type: "to-fencer", event });
  }

  toAttributes(event: AttributesEvent): void {
    this.emit({ type: "to-attributes", event });
  }

  /** To all members of the group, this one too. */
  send(message: GroupMessage): void {
    this.emit({ type: "send", message });
  }

  /** For all that the timeline or the alert has to know. Other lines of the log are plain text. */
  record(event: ClusterEvent): void {
    this.emit(recorded(event));
  }

  log(level: LogLevel, message: string): void {
    this.emit({ type: "log", level, message });
  }

  setTimer(id: string, delayMs: number): void {
    this.emit({ type: "set-timer", id, delayMs });
  }

  clearTimer(id: string): void {
    this.emit({ type: "clear-timer", id });
  }

  /** A module's line of the log, or its timer, which finds the way back by `prefix`. */
  common(prefix: string, effect: CommonEffect): void {
    this.emit(effect.type === "log" ? effect : { ...effect, id: `${prefix}:${effect.id}` });
  }
}
