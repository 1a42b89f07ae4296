import { assert } from "../../foundations/base/mod.ts";

/** What the token has shown of who was in touch with whom, and until when. Step 1 of "The lease" in internal/safety.md. */
export class Contact {
  /** Of the installed ring, also while the next one forms. */
  ringSeq = 0;
  /** Every member of the installed ring has held its token after this moment; null before a whole rotation. */
  confirmedAt: number | null = null;
  /** When a node last joined. It may have shared a ring with any other node until then. */
  mergedAt = 0;
  /** For each member that was lost since, the last token of the ring that it was in. */
  readonly partedAt = new Map<number, number>();
  #tokenAt = 0;

  /** A new token of the installed ring has come. */
  token(nowMs: number): void {
    assert(nowMs >= this.#tokenAt, "the token has come back before it left");
    this.confirmedAt = this.#tokenAt;
    this.#tokenAt = nowMs;
  }

  /** A ring is installed while this node holds its token. */
  installed(
    ringSeq: number,
    left: readonly number[],
    joined: readonly number[],
    nowMs: number,
  ): void {
    for (const node of left) this.partedAt.set(node, this.#tokenAt);
    if (joined.length > 0) {
      this.partedAt.clear();
      this.mergedAt = nowMs;
    }
    this.ringSeq = ringSeq;
    this.confirmedAt = null;
    this.#tokenAt = nowMs;
  }
}
