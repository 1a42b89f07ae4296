import { Element } from "../../xml/mod.ts";
import {
  FENCE_PARAMETERS,
  OPERATION_META,
  PROPERTIES,
  RESOURCE_META,
  replacementFor,
} from "./legacy-names.ts";
import type { Change, Tell } from "./remarks.ts";

const NEW_ID = "_2TO3_";

interface Step {
  tell: Tell;
  /** Version 0.1.0 moved a setting even where another set defined it already, and without its rule. */
  firstEdition: boolean;
}

/** Turns a 2.x CIB into a 3.0 one, in place: names that had been deprecated go away. */
export function upgradeFrom2(cib: Element, step: Step): void {
  const configuration = cib.first("configuration");
  if (configuration === null) return;
  upgradeProperties(configuration, step);
  for (const node of configuration.first("nodes")?.elements("node") ?? []) {
    if (node.get("type") !== "normal") continue;
    node.set("type", "member");
    step.tell("Cluster node", `${node.get("uname")} (id=${node.id})`, {
      name: "type",
      to: "type",
      as: "member",
      value: "normal",
    });
  }
  const resources = configuration.first("resources");
  if (resources !== null) {
    for (const element of Array.from(resources.walk())) {
      if (element.name === "primitive" || element.name === "template")
        upgradePrimitive(element, step);
    }
  }
  for (const constraint of configuration.first("constraints")?.elements("rsc_colocation") ?? []) {
    for (const name of ["score-attribute", "score-attribute-mangle"]) {
      if (constraint.has(name))
        step.tell("Constraints-colocation", constraint.id, { name, to: null });
      constraint.unset(name);
    }
  }
}

function upgradeProperties(configuration: Element, step: Step): void {
  const moved = { rsc_defaults: [] as Element[], op_defaults: [] as Element[] };
  for (const set of configuration.first("crm_config")?.elements("cluster_property_set") ?? []) {
    const ruled = set.first("rule") !== null;
    for (const pair of set.elements("nvpair")) {
      const found = replacementFor(PROPERTIES, pair.get("name") ?? "", pair.get("value") ?? "");
      if (found === null) continue;
      step.tell("Cluster properties", pair.id, { name: pair.get("name")!, ...found });
      if (found.to === null || found.where !== undefined) pair.remove();
      if (found.to === null) continue;
      pair.set("name", found.to);
      if (found.as !== undefined) pair.set("value", found.as);
      // Sets with rules are evaluated elsewhere; what they said of defaults is lost.
      if (found.where !== undefined && !ruled) moved[found.where].push(pair);
    }
    if (set.elements("nvpair").length === 0) removeUnlessNamed(set, step);
  }
  for (const name of ["op_defaults", "rsc_defaults"] as const) {
    const sets = configuration.first(name)?.elements("meta_attributes") ?? [];
    const wanted = moved[name].filter(
      (pair) => step.firstEdition || !defines(sets, pair.get("name")!),
    );
    if (wanted.length > 0) addDefaults(configuration, name, wanted);
  }
}

function defines(sets: Element[], name: string): boolean {
  const pairs = sets.flatMap((set) => set.elements("nvpair"));
  return pairs.some((pair) => pair.get("name") === name);
}

function addDefaults(
  configuration: Element,
  name: "op_defaults" | "rsc_defaults",
  pairs: Element[],
): void {
  const defaults = configuration.ensure(name);
  let set = defaults.elements("meta_attributes").find((one) => one.first("rule") === null);
  if (set === undefined) {
    const id = `${NEW_ID}-${name.replace("_", "-")}`;
    set = defaults.append(new Element("meta_attributes", { id }));
  }
  const known = new Set(set.elements("nvpair").map((pair) => pair.get("name")));
  for (const pair of pairs) {
    if (known.has(pair.get("name"))) continue;
    known.add(pair.get("name"));
    set.append(pair);
  }
}

function upgradePrimitive(primitive: Element, step: Step): void {
  for (const set of primitive.elements("instance_attributes")) {
    for (const pair of set.elements("nvpair")) upgradeParameter(pair, step);
    removeIfEmptied(set, step);
  }
  for (const set of primitive.elements("meta_attributes")) upgradeMeta(set, step);
  const requires: Element[] = [];
  const sets: Element[] = [];
  for (const op of primitive.first("operations")?.elements("op") ?? []) {
    tellOfOperation(op, primitive.id, step);
    upgradeOperation(op, requires, sets, step);
  }
  const always = primitive.elements("meta_attributes").filter((set) => set.first("rule") === null);
  if (!step.firstEdition && defines(always, "requires")) return;
  // Of several operations the last one says what the resource requires.
  const added = requires.slice(-1);
  if (added.length > 0) {
    const id = `${NEW_ID}${primitive.id}-meta`;
    primitive.append(new Element("meta_attributes", { id }, added));
  }
  for (const set of sets) primitive.append(set);
}

function upgradeParameter(pair: Element, { tell }: Step): void {
  const name = pair.get("name") ?? "";
  const section = "Resource instance_attributes";
  const renamed = FENCE_PARAMETERS.get(name);
  if (renamed !== undefined) {
    pair.set("name", renamed);
    tell(section, pair.id, { name, to: renamed });
  }
  if (name !== "pcmk_arg_map") return;
  // Only a lone "port:NAME" has a counterpart.
  const port = /^port:([^,]*)$/.exec(pair.get("value") ?? "")?.[1];
  if (port === undefined) {
    pair.remove();
    tell(section, pair.id, { name, to: null });
  } else {
    const to = "pcmk_host_argument";
    pair.set("name", to).set("value", port);
    tell(section, pair.id, { name, to, value: "port: prefix that will, meanwhile, get dropped" });
  }
}

/** As the original has it, an old name is only put into new words where no pair stands before it. */
function upgradeMeta(set: Element, step: Step): void {
  let first = true;
  for (const pair of set.elements("nvpair")) {
    const found = replacementFor(RESOURCE_META, pair.get("name") ?? "", pair.get("value") ?? "");
    if (found !== null) {
      step.tell("Resource meta_attributes", `${set.parent!.id} (meta=${set.id})`, {
        name: pair.get("name")!,
        ...found,
      });
    }
    if (found !== null && (found.to === null || !first)) {
      pair.remove();
      continue;
    }
    first = false;
    if (found?.to == null) continue;
    pair.set("name", found.to);
    if (found.as !== undefined) pair.set("value", found.as);
  }
  removeIfEmptied(set, step);
}

function removeIfEmptied(set: Element, step: Step): void {
  if (!set.has("id-ref") && set.elements().length === 0) removeUnlessNamed(set, step);
}

/** A set that a permission names stays: without it the CIB would be invalid. */
function removeUnlessNamed(set: Element, { firstEdition }: Step): void {
  const permissions =
    set.ancestor("configuration")?.first("acls")?.descendants("acl_permission") ?? [];
  if (firstEdition || !permissions.some((each) => each.get("reference") === set.id)) set.remove();
}

/** `requires` belongs to the resource now; options among the parameters become meta-attributes. */
function upgradeOperation(op: Element, requires: Element[], sets: Element[], step: Step): void {
  const starts = isStart(op);
  const written = op.get("requires");
  if (written !== null) {
    op.unset("requires");
    if (starts) {
      const id = `${NEW_ID}${op.id}-meta-requires`;
      requires.push(new Element("nvpair", { id, name: "requires", value: written }));
    }
  }
  const bySet: Element[][] = [];
  const ruled: Element[] = [];
  for (const set of op.elements()) {
    if (set.name !== "instance_attributes" && set.name !== "meta_attributes") continue;
    const meta: Element[] = [];
    bySet.push(meta);
    const rule = step.firstEdition ? null : set.first("rule");
    for (const pair of set.elements("nvpair")) {
      const name = pair.get("name") ?? "";
      if (name === "requires") {
        pair.remove();
        if (starts && written === null && !sets.some((one) => one.id === `${NEW_ID}${set.id}`)) {
          sets.push(metaSet(`${NEW_ID}${set.id}`, rule, pair));
        }
      } else if (set.name === "instance_attributes" && OPERATION_META.has(name)) {
        if (rule === null) meta.push(pair.remove());
        else ruled.push(metaSet(`${NEW_ID}${pair.id}`, rule, pair.remove()));
      }
    }
    removeIfEmptied(set, step);
  }
  addOptions(op, step.firstEdition ? bySet.flat() : fromLastSet(bySet), step);
  for (const set of ruled) op.append(set);
}

/** A set for one pair, with a copy of the rule under which it stood. */
function metaSet(id: string, rule: Element | null, pair: Element): Element {
  const copy = rule?.clone();
  for (const part of copy?.walk() ?? []) if (part.has("id")) part.set("id", `${id}-${part.id}`);
  return new Element("meta_attributes", { id }, copy === undefined ? [pair] : [copy, pair]);
}

/** Of several sets that have a name, the last one counts. */
function fromLastSet(sets: Element[][]): Element[] {
  const last = new Map(sets.flatMap((set) => set.map((pair) => [pair.get("name"), set] as const)));
  return sets.flatMap((set) => set.filter((pair) => last.get(pair.get("name")) === set));
}

function addOptions(op: Element, meta: Element[], step: Step): void {
  const own = op
    .elements("meta_attributes")
    .find((set) => set.has("id") && set.first("rule") === null);
  if (own !== undefined && !step.firstEdition) {
    for (const pair of meta) own.append(pair);
  } else if (meta.length > 0) {
    op.append(new Element("meta_attributes", { id: `${NEW_ID}${op.id}-meta` }, meta));
  }
}

function isStart(op: Element): boolean {
  return op.get("name") === "start" || op.get("name") === "promote";
}

function tellOfOperation(op: Element, resource: string, { tell }: Step): void {
  const where = "meta_attributes";
  const requires: Change = isStart(op)
    ? { name: "requires", to: "requires", where, value: "start|promote" }
    : { name: "requires", to: null };
  if (op.has("requires")) tell("Resources-operation", `${op.id} (rsc=${resource})`, requires);
  for (const pair of op.descendants("nvpair")) {
    const name = pair.get("name") ?? "";
    const set = pair.parent!;
    const place = `${op.id} (rsc=${resource}, meta=${set.id})`;
    const section = "Resources-operation instance_attributes";
    if (set.name === where) {
      if (name === "requires") tell("Resources-operation", place, requires);
    } else if (name === "requires")
      tell(section, place, { ...requires, where: `per-resource-${where}` });
    else if (OPERATION_META.has(name)) tell(section, place, { name, to: name, where });
  }
}
