import type { z } from "zod";
import { checked } from "./message-schema.ts";
import type { NodeEffect } from "./types.ts";

/** One topic of the journal. */
export interface Notes<T> {
  /** As the engine before this one left them. */
  readonly inherited: ReadonlyMap<string, T>;
  /** Null deletes the note. */
  set(name: string, value: T | null): void;
}

/**
 * What an engine notes for the next one, in case it crashes: facts that no peer and no probe can tell.
 * A boot or an orderly stop ends them.
 */
export class Journal {
  readonly #inherited: ReadonlyMap<string, unknown>;
  readonly #emit: (effect: NodeEffect) => void;

  constructor(inherited: ReadonlyMap<string, unknown>, emit: (effect: NodeEffect) => void) {
    this.#inherited = inherited;
    this.#emit = emit;
  }

  /** Notes that do not fit the schema, such as another version's, are passed over. */
  topic<T>(topic: string, schema: z.ZodType<T>): Notes<T> {
    const prefix = `${topic}/`;
    const inherited = new Map<string, T>();
    for (const [key, value] of this.#inherited) {
      const read = key.startsWith(prefix) ? checked(schema, value) : null;
      if (read?.ok) inherited.set(key.slice(prefix.length), read.value);
    }
    return {
      inherited,
      set: (name, value) => this.#emit({ type: "note", key: prefix + name, value }),
    };
  }
}
