/**
 * Takes back one change of the configuration, and leaves later ones alone. Restoring a checkpoint would
 * also bring back what agents had written then, such as which replica has the newest data.
 */
import { err, ok, type Result } from "../base/mod.ts";
import {
  findClusterOption,
  guardsData,
  isApplyStop,
  isMeasured,
  isTemporary,
  isWithheldPromotion,
  jobBansIn,
  jobOfBan,
  sameElement,
  writerOf,
} from "../cib/mod.ts";
import type { Element } from "../xml/mod.ts";

/** A saved CIB. */
export interface SavedVersion {
  cib: Element;
  atMs: number;
}

/** What one command did. It may have written several versions. */
export interface Undoable {
  number: number;
  /** Less than `number` if the versions between were not saved here, so that it is the sum of several changes. */
  first: number;
  before: Element;
  after: Element;
  atMs: number;
  /** The constraints that guarded data before it. */
  guards: Element[];
}

/** These only hold settings. Whether an empty one exists means nothing. */
const HOLDERS = [
  "cluster_property_set",
  "instance_attributes",
  "meta_attributes",
  "utilization",
  "rsc_defaults",
  "op_defaults",
  "node",
];

/** Whether they differ only in what programs have written. */
export function haveSameSettings(one: Element, other: Element): boolean {
  return isSame(settingsOnly(one), settingsOnly(other));
}

/** The administrators' changes between these versions, which are given and returned oldest first. */
export function undoableChanges(versions: readonly SavedVersion[]): Undoable[] {
  const settings = versions.map(({ cib }) => settingsOnly(cib));
  for (let at = versions.length - 1; at > 0; at -= 1)
    if (isTemporary(versions[at]!.cib)) passOver(settings, at);
  return versions.slice(1).flatMap(({ atMs }, at) => {
    const [before, after] = [settings[at]!, settings[at + 1]!];
    if (isSame(before, after)) return [];
    const [earlier, number] = [before, after].map((cib) => Number(cib.get("epoch"))) as [
      number,
      number,
    ];
    return { number, first: earlier + 1, before, after, atMs, guards: guardsIn(versions[at]!.cib) };
  });
}

/** The loss of a discarded copy's changes, as a change that can be taken back. `common` is the version from which that copy has parted. */
export function lossOf(discarded: Element, common: Element): Undoable {
  const number = Number(discarded.get("epoch"));
  const [before, after] = [settingsOnly(discarded), settingsOnly(common)];
  return { number, first: number, before, after, atMs: 0, guards: guardsIn(discarded) };
}

/** A copy of `cib` without the resources, constraints and tags that `other` lacks. */
export function withSharedOnly(cib: Element, other: Element): Element {
  const copy = cib.clone();
  for (const section of ["resources", "constraints", "tags"]) {
    const theirs = configurationOf(other).first(section);
    for (const each of configurationOf(copy).first(section)?.elements() ?? [])
      if (theirs?.byId(each.id) == null) each.remove();
  }
  return copy;
}

/** Whether a move or a restart was under way in this version. */
export function isPassing(cib: Element): boolean {
  return isTemporary(cib) || jobBansIn(cib).some((ban) => /^(move|restart)$/.test(jobOfBan(ban)!));
}

/** Removes a temporary change from all versions that have it. One that has never ended stays a change like any other. */
function passOver(settings: Element[], at: number): void {
  const [before, after] = [settings[at - 1]!, settings[at]!];
  const keys = touched(before, after);
  const end = settings.findIndex(
    (each, later) => later > at && !touched(after, each).isDisjointFrom(keys),
  );
  for (let later = at; later < end; later += 1) {
    const copy = settings[later]!.clone();
    revert(configurationOf(before), configurationOf(after), configurationOf(copy));
    settings[later] = copy;
  }
}

/** The elements that one version has and the other lacks, or has with other attributes. Each is its name and its id. */
function touched(before: Element, after: Element): Set<string> {
  const [old, now] = [before, after].map(
    (cib) =>
      new Map(
        [...configurationOf(cib).walk()]
          .filter(({ id, name }) => id !== "" && !HOLDERS.includes(name))
          .map((each) => [`${each.name} ${each.id}`, `${[...each.entries()].sort()}`]),
      ),
  ) as [Map<string, string>, Map<string, string>];
  return new Set([...old.keys(), ...now.keys()].filter((key) => old.get(key) !== now.get(key)));
}

/**
 * Changes `cib`. The error is the id of something that one of the `later` changes has touched too. It counts even
 * if it has the same value again: who stops, starts and stops a service has not asked to lift the second stop.
 */
export function takeBack(
  { before, after, guards }: Undoable,
  later: readonly Undoable[],
  cib: Element,
): Result<void> {
  const keys = touched(before, after);
  const [again] = later.flatMap((each) => [...touched(each.before, each.after).intersection(keys)]);
  if (again !== undefined) return err(again.split(" ")[1]!);
  const resources = configurationOf(cib).ensure("resources");
  const hasResource = (guard: Element): boolean => resources.byId(guard.get("rsc") ?? "") !== null;
  const lost = guards.filter((guard) => !hasResource(guard));
  const conflict = revert(configurationOf(before), configurationOf(after), configurationOf(cib));
  if (conflict !== null) return err(conflict);
  // A guard comes and goes with its resource. Without it, outdated data could be promoted.
  for (const guard of guardsIn(cib)) if (!hasResource(guard)) guard.remove();
  for (const guard of lost.filter(hasResource))
    configurationOf(cib).ensure("constraints").append(guard.clone());
  return ok(undefined);
}

function guardsIn(cib: Element): Element[] {
  const constraints = configurationOf(cib).first("constraints")?.elements("rsc_location") ?? [];
  return constraints.filter(({ id }) => guardsData(id));
}

function configurationOf(cib: Element): Element {
  return cib.ensure("configuration");
}

/** The cluster adds the entries of nodes by itself, so only their attributes count. */
function isSame(a: Element, b: Element): boolean {
  const isBareNode = (each: Element): boolean => each.name === "node" && each.first() === null;
  const [first, second] = [a, b].map((cib) => configurationOf(without(cib, isBareNode)));
  return sameElement(first!, second!);
}

/** A copy without the status, and without what programs write. */
function settingsOnly(original: Element): Element {
  const copy = original.clone();
  copy.first("status")?.remove();
  for (const element of [...copy.walk()].reverse())
    if (element !== copy && (isOfProgram(element) || isEmptyHolder(element))) element.remove();
  return copy;
}

function isEmptyHolder(element: Element): boolean {
  // A remote node's entry comes and goes with its attributes.
  const isMember = element.name === "node" && element.get("type") !== "remote";
  const isHolder = HOLDERS.includes(element.name) && !isMember;
  return isHolder && element.first() === null && !element.has("id-ref");
}

function isOfProgram(element: Element): boolean {
  if (element.name === "rsc_location")
    return (
      writerOf("constraint", element.id) !== null ||
      jobOfBan(element) !== null ||
      isWithheldPromotion(element)
    );
  if (element.name !== "nvpair") return isApplyStop(element);
  const name = element.get("name") ?? "";
  if (element.parent!.name === "utilization") return isMeasured(element.parent!.parent!, name);
  if (element.ancestor("node") !== null) return writerOf("attribute", name) !== null;
  if (element.ancestor("crm_config") === null) return false;
  const isOfCluster = ["cluster-name", "last-lrm-refresh"].includes(name);
  return isOfCluster || findClusterOption(name)?.generated === true || !!writerOf("property", name);
}

/** A copy without the elements that `isLeftOut` chooses. */
function without(cib: Element, isLeftOut: (element: Element) => boolean): Element {
  const copy = cib.clone();
  for (const element of [...copy.walk()].filter(isLeftOut)) element.remove();
  return settingsOnly(copy);
}

/** Children without an id are told apart by their place among their like. */
function childrenOf(parent: Element): Map<string, Element> {
  const children = new Map<string, Element>();
  for (const child of parent.elements()) {
    let key = `${child.name} ${child.id}`;
    while (children.has(key)) key += "+";
    children.set(key, child);
  }
  return children;
}

function emptied(element: Element): Element {
  const copy = element.clone();
  for (const child of copy.elements()) child.remove();
  return copy;
}

/** Makes `now` as `before` wherever `after` differs from that. Returns the id of a conflict, or null. */
function revert(before: Element, after: Element, now: Element): string | null {
  const own = now.id || now.parent?.id || now.name;
  for (const name of new Set([...before.attributeNames(), ...after.attributeNames()])) {
    const [old, changed, present] = [before.get(name), after.get(name), now.get(name)];
    if (old === changed || old === present) continue;
    if (present !== changed) return own;
    if (old === null) now.unset(name);
    else now.set(name, old);
  }
  const [olds, changes] = [childrenOf(before), childrenOf(after)];
  if (!revertOrder(olds, changes, now)) return own;
  const presents = childrenOf(now);
  for (const [key, added] of changes) {
    const present = presents.get(key);
    const conflict = olds.has(key) || present === undefined ? null : removeAdded(added, present);
    if (conflict !== null) return conflict;
  }
  let place = 0;
  for (const [key, old] of olds) {
    const changed = changes.get(key);
    let present = presents.get(key);
    if (changed === undefined || !sameElement(old, changed)) {
      // A node that has left the cluster does not come back by its entry.
      const isNew = present === undefined && changed === undefined && old.name !== "node";
      if (isNew) present = now.insert(place, old.clone());
      else {
        const conflict = revertChild(old, changed, present);
        if (conflict !== null) return conflict;
      }
    }
    if (present !== undefined) place = now.children.indexOf(present) + 1;
  }
  return null;
}

function revertChild(
  old: Element,
  changed: Element | undefined,
  present: Element | undefined,
): string | null {
  const id = old.get("uname") ?? (old.id || old.name);
  if (present === undefined) return id;
  if (changed !== undefined) return revert(old, changed, present);
  if (HOLDERS.includes(old.name)) return revert(old, emptied(old), present);
  return sameElement(old, settingsOnly(present)) ? null : id;
}

function removeAdded(added: Element, present: Element): string | null {
  if (!HOLDERS.includes(added.name)) {
    if (!sameElement(added, settingsOnly(present))) return added.id || added.name;
    present.remove();
    return null;
  }
  const conflict = revert(emptied(added), added, present);
  if (isEmptyHolder(present)) present.remove();
  return conflict;
}

/** The order matters in a group and in a set. False if it has been changed again. */
function revertOrder(
  olds: Map<string, Element>,
  changes: Map<string, Element>,
  now: Element,
): boolean {
  const presents = childrenOf(now);
  const [old, changed, present] = [olds, changes, presents].map((children) =>
    [...children.keys()].filter((key) => olds.has(key) && changes.has(key) && presents.has(key)),
  ) as [string[], string[], string[]];
  if (`${old}` === `${changed}` || `${old}` === `${present}`) return true;
  if (`${present}` !== `${changed}`) return false;
  const copies = old.map((key) => presents.get(key)!.clone());
  for (const [at, key] of present.entries()) presents.get(key)!.replaceWith(copies[at]!);
  return true;
}
