import { canRunNothing } from "../controller/mod.ts";
import type { Parts } from "./parts.ts";

/** The key of a note in the journal. The note is there while this node could run no service. */
export const IDLE_NOTE = "node/idle";

/**
 * Keeps that note up to date. corosync-qdevice reads it in a split, without waiting for the engine.
 * After an orderly stop of the engine, the note stays until the next engine starts.
 */
export class IdleNote {
  readonly #parts: Parts;
  #isIdle: boolean;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#isIdle = parts.options.journal.has(IDLE_NOTE);
  }

  update(): void {
    const { cib, effects, leaving, membership, options } = this.#parts;
    const hasQuorumDevice = membership.deviceSyncMs > 0;
    const isIdle =
      hasQuorumDevice && (leaving.stopping || canRunNothing(cib, String(options.nodeId)));
    if (isIdle !== this.#isIdle)
      effects.emit({ type: "note", key: IDLE_NOTE, value: isIdle || null });
    this.#isIdle = isIdle;
  }
}
