/** The field for sets of names and values: parameters, meta-attributes, properties and the like. */
import {
  BOOTSTRAP_SET,
  isApplyStop,
  nvpairSets,
  resolveReference,
} from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { type Data, entriesOf, type Mapping, unlessEmpty } from "../format/data.ts";
import { markOf, RECORD } from "../record.ts";
import { hasUnknownWriter, isSetByCluster, isStateSetting, writerOfSetting } from "../state.ts";
import { MASK, recordValue, rule, secretIn } from "./attributes.ts";
import { type Field, PLAIN_READER, type Reader } from "./field.ts";
import type { Place } from "./place.ts";

interface Pair {
  set: Element;
  /** The element that holds the value, which another set may share. */
  source: Element;
  element: Element;
  name: string;
  value: string;
}

export function settings(tag: string): Field {
  return {
    covers: [tag],
    read: (holder, reader) => readSettings(holder, tag, reader),
    apply: (holder, wanted, place) => applySettings(holder, tag, wanted, place),
  };
}

/** In order of precedence. */
function setsOf(holder: Element, tag: string): Element[] {
  const sets = holder
    .elements(tag)
    .filter((set) => set.id !== RECORD && !isApplyStop(set))
    .flatMap((set) => resolveReference(set) ?? []);
  if (sets.length < 2) return sets;
  const order = nvpairSets(holder, tag, BOOTSTRAP_SET).map(({ id }) => id);
  return sets.sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id));
}

function pairsOf(set: Element): Pair[] {
  return set.elements("nvpair").flatMap((element) => {
    const source = resolveReference(element);
    const name = source?.get("name") ?? null;
    const value = source?.get("value") ?? null;
    return source === null || name === null || value === null
      ? []
      : { set, source, element, name, value };
  });
}

function ruleIn(set: Element, reader: Reader = PLAIN_READER): Data | undefined {
  return rule.read(set, reader);
}

function readSettings(holder: Element, tag: string, reader: Reader): Data | undefined {
  if (holder.first(tag) === null) return undefined;
  const isWanted = ({ set, name, value }: Pair): boolean => {
    if (isSetByCluster(set, name)) return false;
    if (reader.withState || !isStateSetting(set, name)) return true;
    reader.skip(holder, `${name}=${reader.value(holder, name, value) === value ? value : MASK}`);
    return false;
  };
  const sets = setsOf(holder, tag)
    .map((set) => ({ set, pairs: pairsOf(set).filter(isWanted) }))
    .filter(({ pairs }) => pairs.length > 0);
  const values = (pairs: Pair[]): Mapping =>
    Object.fromEntries(
      [...Map.groupBy(pairs, ({ name }) => name)]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, [first]]) => [name, reader.value(holder, name, first!.value)]),
    );
  const all = sets.flatMap(({ pairs }) => pairs);
  // `#default` undoes the value of another set, so such sets cannot be merged.
  const undoes = sets.length > 1 && all.some(({ value }) => value.toLowerCase() === "#default");
  if (!undoes && sets.every(({ set }) => set.first("rule") === null))
    return unlessEmpty(values(all));
  return sets.map(({ set, pairs }) => {
    const text = ruleIn(set, reader);
    return { ...(text === undefined ? {} : { rule: text }), values: values(pairs) };
  });
}

function applySettings(holder: Element, tag: string, wanted: Data | undefined, place: Place): void {
  const isList = Array.isArray(wanted);
  const entries: Mapping[] = isList ? (wanted as Mapping[]) : [{ values: wanted }];
  const left = new Set(setsOf(holder, tag));
  if (left.size === 0 && wanted === undefined) return;
  const mergesPlainSets = entries.filter((entry) => entry["rule"] === undefined).length === 1;
  const ranked: Element[] = [];
  for (const [position, { rule: text, values }] of entries.entries()) {
    // This set outranks all others, so it cannot take values that the file ranks lower.
    const mayUse = (set: Element): boolean => position === 0 || set.id !== BOOTSTRAP_SET;
    const fitting = [...left].filter((set) => ruleIn(set) === text && mayUse(set));
    const sets = text === undefined && mergesPlainSets ? fitting : fitting.slice(0, 1);
    for (const set of sets) left.delete(set);
    const item = isList ? place.item(position, String(text ?? "")) : place;
    const target = (): Element => {
      const isBootstrap = tag === "cluster_property_set" && position === 0 && text === undefined;
      const found = sets.find(({ id }) => !isBootstrap || id === BOOTSTRAP_SET);
      if (found !== undefined) return found;
      const id = item.allocate(isBootstrap ? BOOTSTRAP_SET : `${ownerName(holder)}-${tag}`);
      const set = holder.append(new Element(tag, { id }));
      rule.apply(set, text, item.insideNew());
      sets.unshift(set);
      return set;
    };
    applyValues(holder, sets, target, values, isList ? item.below("values") : item);
    ranked.push(...sets);
  }
  for (const set of left) {
    const item = place.item(null, String(ruleIn(set) ?? ""));
    applyValues(holder, [set], () => set, undefined, item);
  }
  if (isList) rank(holder, tag, ranked, place);
}

function ownerName(holder: Element): string {
  return holder.name === "node" ? `nodes-${holder.id}` : holder.id || holder.name;
}

/** `sets` are read as one. A name that none of them has is added to `target`. */
function applyValues(
  holder: Element,
  sets: readonly Element[],
  target: () => Element,
  values: Data | undefined,
  place: Place,
): void {
  const existing = Map.groupBy(sets.flatMap(pairsOf), ({ name }) => name);
  for (const [name, given] of entriesOf(values)) {
    const pairs = existing.get(name) ?? [];
    existing.delete(name);
    const inner = place.below(name);
    const current = pairs[0]?.value ?? null;
    const value = inner.text(given, secretIn(holder, name, current, place));
    if (value === null || value === current) continue;
    // A cluster without resources has no state to lose, so `--with-state` can make a copy there.
    const writer = place.draft.resources.size === 0 ? null : writerOfSetting(holder, name);
    if (writer !== null && !place.draft.withState) {
      inner.ignored(writer);
      continue;
    }
    const set = pairs[0]?.set ?? target();
    if (pairs.length === 0)
      set.append(new Element("nvpair", { id: place.allocate(`${set.id}-${name}`), name, value }));
    for (const { source } of pairs) source.set("value", value);
    recordValue(holder, name, current, value, inner);
    place.draft.settings.push({ set, name, value, isSecret: given !== value, place: inner });
  }
  for (const [name, pairs] of existing) {
    const { set, value } = pairs[0]!;
    const isFromFile =
      hasUnknownWriter(set, name) && place.draft.record.has(markOf(holder.id, name, value));
    const mayGo = isFromFile || (place.draft.withState && !isSetByCluster(set, name));
    if (isStateSetting(set, name) && !mayGo) continue;
    const inner = place.below(name);
    // An agent that we do not know may have written it.
    const isNodeAttribute = holder.name === "node" && set.name === "instance_attributes";
    if (
      isNodeAttribute &&
      place.draft.equipment === null &&
      !mayGo &&
      !place.draft.attributesInUse.has(name)
    )
      place.draft.kept.push({ key: inner.at.key, prunable: false });
    else inner.lacking(() => pairs.forEach(removePair));
  }
}

function removePair({ set, element }: Pair): void {
  element.remove();
  // An empty set stays: an ACL may allow a user to write into it, but not to create it.
  if (set.first("nvpair") === null && set.first("rule") !== null) set.remove();
}

/** Gives the sets scores if they do not take precedence in this order already. */
function rank(holder: Element, tag: string, wanted: Element[], place: Place): void {
  const current = setsOf(holder, tag).filter((set) => wanted.includes(set));
  if (current.every((set, position) => set === wanted[position])) return;
  for (const [position, set] of wanted.entries())
    set.set("score", String(wanted.length - position));
  const names = (sets: Element[]): Data[] => sets.map((set) => ruleIn(set) ?? "(no rule)");
  place.changed(names(current), names(wanted));
}
