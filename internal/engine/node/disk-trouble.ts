import type { Parts } from "./parts.ts";

/** A private node attribute: every engine holds it, and a change of it moves no resource. */
const ATTRIBUTE = "#disk-trouble";

/** Tells all members when this node's disk hangs or refuses writes: a command on this node may hang too. */
export class DiskTrouble {
  readonly #parts: Parts;
  #probed: string | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  get own(): string | null {
    return this.#parts.group.outbox.writeError ?? this.#probed;
  }

  get others(): { node: string; reason: string }[] {
    const { attributes, options } = this.#parts;
    return attributes
      .query({ name: ATTRIBUTE, node: null })
      .flatMap(({ node, value }) =>
        value && node !== options.nodeName ? { node, reason: value } : [],
      );
  }

  /** The host reports again and again, so what the members have missed or forgotten is soon repaired. */
  update(trouble: string | null): void {
    const { attributes, group, options } = this.#parts;
    this.#probed = trouble;
    const told = attributes.query({ name: ATTRIBUTE, node: options.nodeName })[0]?.value ?? null;
    if (group.synced && told !== this.own)
      attributes.request({ name: ATTRIBUTE, value: this.own, private: true });
  }
}
