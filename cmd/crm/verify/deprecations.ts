import type { Node, Resource, WorkingSet } from "../../../internal/engine/scheduler/mod.ts";
import { parseBoolean } from "../../../internal/foundations/base/mod.ts";
import { parseIntervalMs } from "../../../internal/foundations/cib/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";

const ROLE_ATTRIBUTES = ["role", "rsc-role", "with-rsc-role"];
const WITH_DEFAULT = ["is-managed", "resource-stickiness", "migration-threshold", "target-role"];

/** What a configuration uses that still works but is on its way out; each with its first example. */
export function deprecations(working: WorkingSet, resources: readonly Resource[]): string[] {
  const elements = [...(working.cib.first("configuration")?.walk() ?? [])];
  const all = [
    ...working.nodes.flatMap((node) => [...ofNode(node)]),
    ...resources.flatMap((resource) => [...ofResource(resource)]),
    ...elements
      .filter((element) => !isUnread(working, element))
      .flatMap((element) => [...ofElement(working, element)]),
  ];
  const byKind = Map.groupBy(all, (text) =>
    text.replace(/\(such as .*?\) (?!to the explicit)/, ""),
  );
  return [...byKind.values()].map((texts) => texts[0]!);
}

/** What the scheduler does not read makes no configuration invalid. */
function isUnread({ templates, nodesByName }: WorkingSet, element: Element): boolean {
  const { name, parent } = element;
  const template = element.ancestor("template");
  if (template !== null && !templates.has(template.id)) return true;
  if (name === "op") return parseIntervalMs(element.get("interval") ?? "0") === 0;
  const node = (element.ancestor("rsc_location") ?? element).get("node");
  if (node !== null) return !nodesByName.has(node);
  if (parent?.name === "rsc_colocation")
    return Number(element.get("score") ?? parent.get("score")) === 0;
  return element.ancestor("alerts") !== null;
}

function deprecated(what: string, advice = ""): string {
  return `Support for ${what} is deprecated and will be removed in a future release${advice}`;
}

function* ofNode({ isRemote, online, attributes }: Node): Generator<string> {
  if (isRemote && online && parseBoolean(attributes.get("resource-discovery-enabled")) === false) {
    yield "Support for the resource-discovery-enabled node attribute is deprecated and will be removed (and behave as 'true') in a future release.";
  }
}

function* ofRole(role: string | null | undefined): Generator<string> {
  if (role?.toLowerCase() === "master")
    yield deprecated("the Master role", ". Use Promoted instead.");
  if (role?.toLowerCase() === "slave")
    yield deprecated("the Slave role", ". Use Unpromoted instead.");
}

function* ofResource({ id, meta, group, clone, promotable }: Resource): Generator<string> {
  for (const name of WITH_DEFAULT) {
    if (meta.get(name)?.toLowerCase() !== "default") continue;
    yield deprecated(`setting ${name} to the explicit value 'default'`, " (just leave it unset)");
  }
  yield* ofRole(meta.get("target-role"));
  for (const name of group === null ? [] : ["ordered", "collocated"]) {
    if (parseBoolean(meta.get(name)) !== false) continue;
    yield deprecated(`the '${name}' group meta-attribute`, " (use a resource set instead)");
  }
  for (const limit of clone !== null && promotable ? ["max", "node-max"] : []) {
    if (!meta.has(`master-${limit}`) || meta.has(`promoted-${limit}`)) continue;
    yield deprecated(
      `the master-${limit} meta-attribute (such as in ${id})`,
      `. Use the promoted-${limit} meta-attribute instead.`,
    );
  }
}

function* ofElement(working: WorkingSet, element: Element): Generator<string> {
  const { name, id } = element;
  const inOrder = name === "rsc_order" || element.parent?.name === "rsc_order";
  for (const attribute of inOrder ? [] : ROLE_ATTRIBUTES) yield* ofRole(element.get(attribute));
  if (name === "nvpair" && element.get("value")?.toLowerCase() === "#default") {
    yield deprecated(
      `setting meta-attributes (such as ${element.get("name")}) to the explicit value '#default'`,
    );
  }
  if (inOrder && element.has("score") && !element.has("kind")) {
    yield deprecated("'score' in rsc_order", " (use 'kind' instead)");
  }
  const first = working.resourcesById.get(element.get("first") ?? "");
  if (element.has("require-all") && first?.isClone === true && !first.meta.has("clone-min")) {
    yield deprecated(
      "require-all in ordering constraints",
      " (use clone-min clone meta-attribute instead)",
    );
  }
  if (element.parent?.name === "rsc_colocation" && element.get("ordering") === "listed") {
    yield deprecated(`'ordering' other than 'group' in resource_set (such as ${id})`);
  }
  if (
    name === "expression" &&
    (element.ancestor("op") ?? element.ancestor("op_defaults")) !== null
  ) {
    yield "Support for rules with node attribute expressions in op or op_defaults is deprecated and will be dropped in a future release";
  }
}
