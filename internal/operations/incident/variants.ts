/** Tells removed values apart by a running number: unlike a digest, it allows no guess at them. */

import type { Element } from "../../foundations/xml/mod.ts";
import { settingsOf, type Variants } from "../../reports/timeline/mod.ts";

export class VariantCounter {
  readonly #seen = new Map<string, (number | bigint)[]>();

  /** `hidden` is `original` without its secrets. */
  of(original: Element, hidden: Element): Variants {
    const shown = settingsOf(hidden);
    const variants: Variants = {};
    for (const [key, { value }] of settingsOf(original)) {
      if (shown.get(key)?.value === value) continue;
      const [seen, hash] = [this.#seen.get(key) ?? [], Bun.hash(value)];
      if (!seen.includes(hash)) seen.push(hash);
      // A copy, since a name that was cut from the document would keep all of it in memory.
      if (!this.#seen.has(key)) this.#seen.set(structuredClone(key), seen);
      if (seen[0] !== hash) variants[key] = seen.indexOf(hash);
    }
    return variants;
  }
}
