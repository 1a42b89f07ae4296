/** Checks what a file changes, as pcs would check the same change. What is unchanged is not judged. */
import { type LocalTime, nearest } from "../../../foundations/base/mod.ts";
import {
  newMistakes,
  numberMistake,
  sameElement,
  settingMistake,
  usualNvpairs,
  validateCib,
  whyInvalid,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import {
  checkProperties,
  formatReport,
  isResource,
  lostFencing,
  type PcsContext,
  type Report,
} from "../../pcs/mod.ts";
import { Place } from "../mapping/place.ts";
import type { Drafted } from "./draft.ts";

/** Passes reports of pcs on as remarks about a part of the file. */
export function passOn(place: Place, reports: readonly Report[]): void {
  for (const report of reports) {
    const text = formatReport(report).replace(/^(Error|(Deprecation )?Warning): /, "");
    if (report.severity === "error") place.error(text);
    else place.warning(text);
  }
}

/** An error, or a warning with `--force`. */
export function objectTo(place: Place, text: string, force: boolean): void {
  if (force) place.warning(text);
  else place.error(`${text} (--force overrides this)`);
}

export function suggestion(word: string, names: readonly string[]): string {
  const meant = nearest(word, names);
  return meant === null ? "" : `; did you mean '${meant}'?`;
}

export async function checkSettings(
  context: PcsContext,
  { settings, display }: Drafted,
  force: boolean,
): Promise<void> {
  const properties = settings.filter(({ set }) => set.name === "cluster_property_set");
  const check = properties.length === 0 ? null : await checkProperties(context, force);
  for (const { set, name, value, isSecret, place } of settings) {
    const holder = set.parent!;
    if (check !== null && set.name === "cluster_property_set") {
      const hint = suggestion(name, check.names);
      if (hint === "") passOn(place, await check.reports(name, value));
      else objectTo(place, `unknown property${hint}`, force);
    } else if (set.name === (holder.name === "node" ? "instance_attributes" : "meta_attributes")) {
      const mistake =
        settingMistake(holder.name, name, value) ?? numberMistake(holder.name, name, value);
      if (mistake !== null) place.warning(mistake);
    } else if (set.name === "utilization" && !/^[-+]?\d+$/.test(value))
      place.warning(`'${value}' is not a whole number; write it with digits only`);
    if (isSecret || display.value(holder, name, value) === value) continue;
    // The plan hides the value, so nobody would notice that the password is now "${NAME}".
    const variable = /^\$\{(\w+)\}$/.exec(value)?.[1];
    if (variable === undefined)
      place.warning("the file holds a secret; write {env: VARIABLE} or {file: PATH} instead");
    else objectTo(place, `variables are not expanded; write {env: ${variable}}`, force);
  }
}

/** The attributes that name a resource, with their keys in the file. */
const RESOURCE_KEYS = [
  ["rsc", "resource"],
  ["with-rsc", "with"],
  ["first", "first"],
  ["then", "then"],
] as const;

/** Names of resources, nodes, devices and roles must exist, also after what `--prune` deletes. */
export function checkReferences(before: Element, draft: Drafted, force: boolean): void {
  const configuration = draft.cib.ensure("configuration");
  const all = [...configuration.walk()];
  const ids = (test: (element: Element) => boolean): Map<string, Element> =>
    new Map(all.filter(test).map((element) => [element.id, element]));
  const resources = ids((each) => isResource(each) || ["template", "tag"].includes(each.name));
  const devices = ids((each) => each.name === "primitive");
  const roles = ids((each) => each.name === "acl_role");
  const nodes = nodeNames(all);
  const old = new Map(
    [...before.ensure("configuration").walk()].map((each) => [`${each.name} ${each.id}`, each]),
  );
  for (const [element, place] of draft.origins) {
    const need = (at: Place, name: string, known: Map<string, Element>, kind: string): void => {
      if (known.has(name)) return;
      const isDeleted = draft.deleted.some(({ id }) => id === name);
      const why = isDeleted
        ? ": it is not in the file, so --prune deletes it"
        : suggestion(name, [...known.keys()]);
      at.error(`there is no ${kind} '${name}'${why}`);
    };
    const was = old.get(`${element.name} ${element.id}`);
    const isChanged = was === undefined || !sameElement(was, element);
    for (const [attribute, key] of RESOURCE_KEYS) {
      const name = element.get(attribute);
      if (name === null) continue;
      need(place.below(key), name, resources, "resource");
      const clone =
        resources.get(name)?.ancestor("clone") ?? resources.get(name)?.ancestor("bundle");
      if (isChanged && clone != null)
        objectTo(
          place.below(key),
          `'${name}' is inside '${clone.id}'; use that id in the constraint instead`,
          force,
        );
    }
    const template = element.get("template");
    if (template !== null) need(place.below("template"), template, resources, "template");
    for (const { id } of element.elements("resource_set").flatMap((set) => set.elements()))
      need(place.below("sets"), id, resources, "resource");
    for (const { id } of isChanged ? element.elements("obj_ref") : [])
      need(place, id, resources, "resource");
    for (const { id } of element.elements("role")) need(place.below("roles"), id, roles, "role");
    for (const id of element.get("devices")?.split(",") ?? []) {
      const isOwn = id === "watchdog" || (force && !draft.resources.has(id));
      if (!isOwn && (isChanged || draft.resources.has(id)))
        need(place.below("devices"), id, devices, "fence device");
    }
    const node = element.get("node") ?? element.get("target");
    if (isChanged && node !== null && !nodes.includes(node))
      objectTo(
        place.below("node"),
        `the cluster has no node '${node}'${suggestion(node, nodes)}`,
        force,
      );
  }
}

function nodeNames(all: readonly Element[]): string[] {
  return all.flatMap((element) => {
    if (element.name === "node") return element.get("uname") ?? [];
    if (element.name !== "primitive") return [];
    if (element.get("type") === "remote") return element.id;
    return usualNvpairs(element, "meta_attributes").get("remote-node") ?? [];
  });
}

/** The last check: the CIB's own schema, and what it lets pass although it can hardly be meant. */
export function checkResult(before: Element, draft: Drafted, time: LocalTime): void {
  const root = new Place(draft);
  passOn(root, lostFencing(before, draft.cib, time));
  for (const mistake of newMistakes(before, draft.cib)) {
    if (!draft.remarks.some(({ message }) => mistake.endsWith(message))) root.warning(mistake);
  }
  // What ACLs leave of a CIB need not fit the schema.
  const fault = validateCib(draft.cib);
  if (fault === null || validateCib(before) !== null) return;
  let at: Element | null = fault.element;
  while (at !== null && !draft.origins.has(at)) at = at.parent;
  (at === null ? root : draft.origins.get(at)!).error(
    `the CIB refuses this: ${whyInvalid(draft.cib)}`,
  );
}
