/** Fields for entries that have an identity: they are found again, and changed where they are. */

import { writerOf } from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { type Data, entriesOf, fingerprint, type Mapping, unlessEmpty } from "../format/data.ts";
import { stateOrigin } from "../state.ts";
import { attribute } from "./attributes.ts";
import {
  addElement,
  applyFields,
  type Field,
  type Fields,
  PLAIN_READER,
  readFields,
} from "./field.ts";
import type { Draft, Place } from "./place.ts";

/** Entries by their names, which are their ids. With `isWhole`, each counts as one value. */
export function named(tag: string, fields: Fields, isWhole = false): Field {
  return {
    covers: [tag],
    read: (parent, reader) =>
      unlessEmpty(
        Object.fromEntries(
          parent.elements(tag).map((each) => [each.id, readFields(fields, each, reader)]),
        ),
      ),
    apply(parent, wanted, place) {
      const left = new Map(parent.elements(tag).map((each) => [each.id, each]));
      for (const [id, entry] of entriesOf(wanted) as [string, Mapping][]) {
        const existing = left.get(id);
        const inner = place.below(id);
        left.delete(id);
        if (existing === undefined)
          addElement(fields, parent, new Element(tag, { id }), entry, inner);
        else {
          inner.origin(existing);
          applyFields(fields, existing, entry, isWhole ? inner.whole() : inner);
        }
      }
      for (const [id, element] of left) place.below(id).lacking(() => element.remove(), element.id);
    },
  };
}

interface Listing {
  tag: string;
  fields: Fields;
  /** What the list of changes calls an entry. Entries of the same name are the same entry. */
  name(entry: Mapping): string;
  /** Takes the place of the name in finding an entry again. */
  identity?(entry: Mapping, draft: Draft): string;
  /** A looser name, tried for entries that are still left on both sides. */
  similar?(entry: Mapping): string;
  /** The id of a new entry. */
  id(entry: Mapping, parent: Element): string;
}

/** A list of entries that each count as one value, such as constraints. */
export function listed(listing: Listing): Field {
  const { tag, fields } = listing;
  return {
    covers: [tag],
    read(parent, reader) {
      const entries = parent.elements(tag).flatMap((each) => {
        const origin = stateOrigin(each);
        if (reader.withState || origin === null) return [readFields(fields, each, reader)];
        reader.skip(each, origin);
        return [];
      });
      return unlessEmpty(entries);
    },
    apply: (parent, wanted = [], place) => applyList(listing, parent, wanted as Mapping[], place),
  };
}

function applyList(listing: Listing, parent: Element, wanted: Mapping[], place: Place): void {
  const { tag, fields, name } = listing;
  const left = new Map(
    parent.elements(tag).map((each) => [each, readFields(fields, each, PLAIN_READER)]),
  );
  const partners = takePartners(listing, left, wanted, place.draft);
  for (const [position, entry] of wanted.entries()) {
    const partner = partners[position];
    const inner = place.item(position, name(entry));
    const writer = tag === "rsc_location" ? writerOf("constraint", String(entry["id"])) : null;
    if (writer !== null && !place.draft.withState) inner.ignored(writer);
    else if (partner === undefined) {
      const id = entry["id"] ?? place.allocate(listing.id(entry, parent));
      addElement(fields, parent, new Element(tag, { id: String(id) }), entry, inner);
    } else {
      inner.origin(partner);
      applyFields(fields, partner, entry, inner.whole());
    }
  }
  for (const [element, entry] of left) {
    if (place.draft.withState || stateOrigin(element) === null)
      place.item(null, name(entry)).lacking(() => element.remove(), element.id);
  }
}

/** For each entry of the file, the element that it means. Those elements are taken out of `left`. */
function takePartners(
  { name, identity = name, similar }: Listing,
  left: Map<Element, Mapping>,
  wanted: Mapping[],
  draft: Draft,
): (Element | undefined)[] {
  const partners = wanted.map((): Element | undefined => undefined);
  const pair = (
    keyOf: (entry: Mapping) => Data | undefined,
    mayPair: (element: Element, entry: Mapping) => boolean,
  ): void => {
    if (left.size === 0) return;
    const byKey = Map.groupBy(left, ([element, entry]) => keyOf({ ...entry, id: element.id }));
    for (const [position, entry] of wanted.entries()) {
      if (partners[position] !== undefined) continue;
      const [found] =
        byKey.get(keyOf(entry))?.find(([each]) => left.has(each) && mayPair(each, entry)) ?? [];
      partners[position] = found;
      if (found !== undefined) left.delete(found);
    }
  };
  // Two ids that people have chosen are two entries.
  const mayRename = (element: Element, entry: Mapping): boolean =>
    stateOrigin(element) === null &&
    writerOf("constraint", String(entry["id"])) === null &&
    (entry["id"] === undefined || left.get(element)?.["id"] === undefined);
  pair(
    ({ id }) => id,
    () => true,
  );
  pair((entry) => fingerprint({ ...entry, id: undefined }), mayRename);
  pair((entry) => identity(entry, draft), mayRename);
  if (similar !== undefined) pair(similar, mayRename);
  return partners;
}

/** An id that the file may give. The export leaves out those that pcs or an apply has generated. */
export function optionalId(generated: RegExp): Field {
  const stored = attribute("id");
  return {
    covers: [],
    read: ({ id }, { namedIds }) => (generated.test(id) && !namedIds.has(id) ? undefined : id),
    apply(element, wanted, place) {
      if (wanted !== undefined) stored.apply(element, wanted, place);
    },
  };
}
