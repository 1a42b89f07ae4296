/** Fields for keys with a single value, or with a list that counts as one value. */

import { parseBoolean } from "../../../foundations/base/mod.ts";
import { resolveReference } from "../../../foundations/cib/mod.ts";
import { MASK } from "../../../foundations/secrets/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { type Data, fingerprint, type Mapping, unlessEmpty } from "../format/data.ts";
import { addRule, ruleText } from "../format/rules.ts";
import { applyFields, type Field, type Fields, PLAIN_READER, readFields } from "./field.ts";
import type { Place } from "./place.ts";

export { MASK };

interface Storage {
  covers: readonly string[];
  read: Field["read"];
  /** Undefined removes the value. */
  write(element: Element, value: Data | undefined, place: Place): void;
  /** Whether two spellings mean the same. */
  same?(a: string, b: string): boolean;
  /** The value that the file means if it lacks the key. */
  fallback?(entry: Mapping): string;
}

/** A value that is compared and replaced as a whole. */
export function single({ covers, read, write, same, fallback }: Storage): Field {
  return {
    covers,
    read,
    apply(element, given, place) {
      const current = read(element, PLAIN_READER);
      const wanted = given ?? fallback?.(place.at.entry);
      if (wanted === undefined) {
        if (current !== undefined) place.lacking(() => write(element, undefined, place));
        return;
      }
      if (
        Array.isArray(wanted)
          ? fingerprint(current ?? []) === fingerprint(wanted)
          : current === wanted
      )
        return;
      if (typeof current === "string" && same?.(current, String(wanted)) === true) return;
      write(element, wanted, place);
      place.changed(current, wanted);
    },
  };
}

export function setAttribute(element: Element, name: string, value: Data | undefined): void {
  if (value === undefined) element.unset(name);
  else element.set(name, String(value));
}

export function attribute(name: string, more: Partial<Storage> = {}): Field {
  return single({
    covers: [`@${name}`],
    read: (element) => element.get(name) ?? undefined,
    write: (element, value) => setAttribute(element, name, value),
    ...more,
  });
}

/** Keys that have the names of their attributes. */
export function attributes(...names: string[]): Fields {
  return Object.fromEntries(names.map((name) => [name, attribute(name)]));
}

export function flag(name: string): Field {
  return attribute(name, {
    read: (element) => parseBoolean(element.get(name))?.toString(),
  });
}

/** An attribute whose value may be secret, such as the address of a web hook. */
export function secretAttribute(name: string): Field {
  return {
    covers: [`@${name}`],
    read(element, reader) {
      const value = element.get(name);
      return value === null ? undefined : reader.value(element, name, value);
    },
    apply(element, wanted, place) {
      const current = element.get(name);
      if (wanted === undefined) {
        if (current !== null) place.lacking(() => element.unset(name));
        return;
      }
      const value = place.text(wanted, secretIn(element, name, current, place));
      if (value === null || value === current) return;
      element.set(name, value);
      recordValue(element, name, current, value, place);
    },
  };
}

/** The value that the cluster has, if that is a secret. */
export function secretIn(
  owner: Element,
  name: string,
  value: string | null,
  { draft }: Place,
): string | null {
  return value !== null && draft.display.value(owner, name, value) !== value ? value : null;
}

/** Records a changed value. If either the old or the new one is secret, both are masked. */
export function recordValue(
  owner: Element,
  name: string,
  before: string | null,
  after: string,
  place: Place,
): void {
  const isMasked = [before, after].some(
    (value) => value !== null && place.draft.display.value(owner, name, value) !== value,
  );
  const shown = (value: string): string => (isMasked ? MASK : value);
  place.changed(before === null ? undefined : shown(before), shown(after));
}

/** A list of names, stored as children that have only an id. */
export function references(tag: string): Field {
  return single({
    covers: [tag],
    read: (element) => unlessEmpty(element.elements(tag).map(({ id }) => id)),
    write(element, names = []) {
      for (const old of element.elements(tag)) old.remove();
      for (const id of names as string[]) element.append(new Element(tag, { id }));
    },
  });
}

/** A short list whose entries have no identity, such as the sets of a constraint. */
export function list(tag: string, idSuffix: string, fields: Fields): Field {
  return single({
    covers: [tag],
    read: (element, reader) =>
      unlessEmpty(
        element
          .elements(tag)
          .map((each) => readFields(fields, resolveReference(each) ?? each, reader)),
      ),
    write(element, entries = [], place) {
      for (const old of element.elements(tag)) place.draft.ids.delete(old.remove().id);
      for (const [position, entry] of (entries as Mapping[]).entries()) {
        const id = place.allocate(`${element.id || element.parent?.id}-${idSuffix}`);
        const added = element.insert(position, new Element(tag, { id }));
        const inner = place.item(position, "").insideNew();
        inner.origin(added);
        applyFields(fields, added, entry, inner);
      }
    },
  });
}

export function ruleOf(holder: Element): Element | null {
  const found = holder.first("rule");
  return found && resolveReference(found);
}

export const rule: Field = single({
  covers: ["rule"],
  read(holder, reader) {
    const found = ruleOf(holder);
    if (found === null) return undefined;
    const text = ruleText(found);
    if (text === null) reader.refuse?.(found, "pcs's rule language cannot express this rule");
    return text ?? `(rule ${found.id})`;
  },
  write(holder, text, place) {
    const old = holder.first("rule")?.remove();
    for (const part of old?.walk() ?? []) place.draft.ids.delete(part.id);
    const added = text === undefined ? null : addRule(holder, String(text), place);
    // A location constraint keeps these in its rule.
    for (const name of ["score", "score-attribute", "role"]) {
      const value = old?.get(name) ?? null;
      if (value !== null) added?.set(name, value);
    }
  },
});
