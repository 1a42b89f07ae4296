/**
 * The file and the CIB are mapped onto each other by a tree of fields. Each field knows both
 * directions for one key of the file, so an export and an apply cannot come to disagree.
 */
import { resolveReference } from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { type Data, isMapping, type Mapping, unlessEmpty } from "../format/data.ts";
import type { Place } from "./place.ts";

/** What an export does with secrets, with state, and with what the file cannot express. */
export interface Reader {
  /** Whether operational state is read too. */
  withState: boolean;
  /** Whether the members of groups, clones and bundles are read. */
  withMembers: boolean;
  /** Ids that must stand in the file although they look generated, because an ACL names them. */
  namedIds: ReadonlySet<string>;
  /** What stands in the file for a value that may be secret. */
  value(owner: Element, name: string, value: string): Data;
  /** Is told each piece of state that is left out. */
  skip(owner: Element, what: string): void;
  refuse?(element: Element, why: string): void;
}

/** For comparing the CIB with the file. */
export const PLAIN_READER: Reader = {
  withState: true,
  withMembers: true,
  namedIds: new Set(),
  value: (_owner, _name, value) => value,
  skip: () => {},
};

export interface Field {
  /** The attributes (`@name`) and child elements that this field stands for. */
  covers: readonly string[];
  /** Undefined leaves the key out. */
  read(element: Element, reader: Reader): Data | undefined;
  /** Makes the element agree with the file. `wanted` is undefined where the file lacks the key. */
  apply(element: Element, wanted: Data | undefined, place: Place): void;
}

/** The keys of one kind of entry, in the order of an export. */
export type Fields = Readonly<Record<string, Field>>;

export function readFields(fields: Fields, element: Element, reader: Reader): Mapping {
  const data: Mapping = {};
  for (const [key, field] of Object.entries(fields)) {
    const value = field.read(element, reader);
    if (value !== undefined) data[key] = value;
  }
  if (reader.refuse !== undefined) refuseUncovered(fields, element, reader);
  return data;
}

function refuseUncovered(fields: Fields, element: Element, reader: Reader): void {
  const covered = new Set(Object.values(fields).flatMap(({ covers }) => covers));
  for (const name of element.attributeNames()) {
    if (name !== "id" && !covered.has(`@${name}`))
      reader.refuse?.(element, `the YAML format has no key for its attribute '${name}'`);
  }
  for (const { name } of element.elements()) {
    if (!covered.has(name))
      reader.refuse?.(element, `the YAML format has no key for its <${name}>`);
  }
}

export function applyFields(fields: Fields, element: Element, wanted: Mapping, place: Place): void {
  for (const [key, field] of Object.entries(fields))
    field.apply(element, wanted[key], place.below(key, wanted));
}

/** Adds an entry of the file to the CIB, and records it as one change. */
export function addElement(
  fields: Fields,
  parent: Element,
  element: Element,
  wanted: Mapping,
  place: Place,
): Element {
  place.origin(parent.append(element));
  const record = place.adding();
  applyFields(fields, element, wanted, place.insideNew());
  record(() => readFields(fields, element, place.draft.display));
  return element;
}

/** A field in a child element that only wraps it, such as `<operations>`. The child is made on demand. */
export function inside(tag: string, field: Field): Field {
  return {
    covers: [tag],
    read(element, reader) {
      const wrapper = wrapperOf(element, tag);
      if (wrapper === null) return undefined;
      for (const { name } of wrapper.elements()) {
        if (!field.covers.includes(name))
          reader.refuse?.(wrapper, `the YAML format has no key for its <${name}>`);
      }
      return field.read(wrapper, reader);
    },
    apply(element, wanted, place) {
      const existing = wrapperOf(element, tag);
      if (existing === null && wanted === undefined) return;
      const wrapper = existing ?? element.append(new Element(tag));
      field.apply(wrapper, wanted, place);
      if (existing === null && wrapper.children.length === 0) wrapper.remove();
    },
  };
}

function wrapperOf(element: Element, tag: string): Element | null {
  const child = element.first(tag);
  return child && resolveReference(child);
}

/** A key of the file whose own keys are stored in the same element. */
export function nested(fields: Fields): Field {
  return {
    covers: Object.values(fields).flatMap(({ covers }) => covers),
    read: (element, reader) => unlessEmpty(readFields(fields, element, reader)),
    apply: (element, wanted, place) =>
      applyFields(fields, element, isMapping(wanted) ? wanted : {}, place),
  };
}

/** A child element that occurs at most once, and that the file replaces as a whole. */
export function child(tag: string, fields: Fields): Field {
  return {
    covers: [tag],
    read(element, reader) {
      const found = element.first(tag);
      return found === null ? undefined : readFields(fields, found, reader);
    },
    apply(element, wanted, place) {
      const found = element.first(tag);
      if (!isMapping(wanted)) {
        if (found !== null) place.lacking(() => found.remove());
      } else if (found === null) addElement(fields, element, new Element(tag), wanted, place);
      else applyFields(fields, found, wanted, place.whole());
    },
  };
}
