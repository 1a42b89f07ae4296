import { Limits } from "../../../foundations/base/mod.ts";
import { tooMany } from "../tools/asked.ts";
import type { LocalAnswer, WatchLine } from "../tools/local.ts";
import type { ToRemote } from "./messages.ts";

/** The number of a ping whose answer says that all before it was read. Signs of life count from 1. */
export const RECEIPT = 0;

/** Messages that wait, and their characters. */
class Held {
  readonly #messages: { message: ToRemote; size: number }[] = [];
  size = 0;

  add(message: ToRemote, size: number): void {
    this.#messages.push({ message, size });
    this.size += size;
  }

  take(): { message: ToRemote; size: number } | undefined {
    const next = this.#messages.shift();
    this.size -= next?.size ?? 0;
    return next;
  }
}

/**
 * Sends to the tools of a remote node only as fast as that node reads. Orders and pings share the
 * connection: if it were crowded, the cluster would recover a healthy node.
 */
export class ToolFlow {
  readonly #tell: (message: ToRemote) => void;
  readonly #answers = new Held();
  readonly #lines = new Held();
  /** Watches that have missed a line, each with what begins it anew. */
  readonly #behind = new Map<number, () => void>();
  #unconfirmed = 0;
  #awaitsReceipt = false;

  constructor(tell: (message: ToRemote) => void) {
    this.#tell = tell;
  }

  answer(id: number, answer: LocalAnswer): void {
    const message = { kind: "answer", id, answer } as const;
    const size = JSON.stringify(answer).length;
    if (size <= Limits.remoteSmallCharacters) return this.#tell(message);
    if (this.#answers.size >= Limits.remoteBufferedCharacters.answers)
      return this.#tell({ ...message, answer: tooMany("large answers") });
    this.#answers.add(message, size);
    this.#send();
  }

  line(id: number, line: WatchLine, beginAnew: () => void): void {
    if (this.#lines.size >= Limits.remoteBufferedCharacters.lines) this.#behind.set(id, beginAnew);
    if (this.#behind.has(id)) return;
    const size = ("xml" in line ? line.xml : JSON.stringify(line)).length;
    this.#lines.add({ kind: "watch-line", id, line }, size);
    this.#send();
  }

  watchGone(id: number): void {
    this.#behind.delete(id);
  }

  receipt(): void {
    this.#awaitsReceipt = false;
    this.#unconfirmed = 0;
    this.#send();
    const [first] = this.#behind;
    if (first === undefined || this.#lines.size > 0) return;
    // One for each receipt: it costs a whole CIB.
    const [id, beginAnew] = first;
    this.#behind.delete(id);
    beginAnew();
    this.#askReceipt();
  }

  #send(): void {
    while (!this.#awaitsReceipt) {
      const next = this.#answers.take() ?? this.#lines.take();
      if (next === undefined) return;
      this.#tell(next.message);
      this.#unconfirmed += next.size;
      if (this.#unconfirmed >= Limits.remoteWindowCharacters) this.#askReceipt();
    }
  }

  #askReceipt(): void {
    if (this.#awaitsReceipt) return;
    this.#awaitsReceipt = true;
    this.#tell({ kind: "ping", number: RECEIPT });
  }
}
