import { diffCib } from "../../../foundations/cib/mod.ts";
import { cloneNode, Element, printXml } from "../../../foundations/xml/mod.ts";

/** How two CIBs differ, without what the cluster itself writes there. */
export function changeLines(before: Element, after: Element): string[] {
  const changes = diffCib(configured(before), configured(after))?.elements("change") ?? [];
  return changes.flatMap((change) => linesOf(change, before));
}

function configured(cib: Element): Element {
  const copy = withoutStates(cib);
  for (const name of ["have-quorum", "dc-uuid"]) copy.unset(name);
  copy.ensure("status");
  return copy;
}

/** The nodes' states are most of a CIB, so they are not even copied. */
function withoutStates(element: Element): Element {
  const children = element.children.flatMap((child) => {
    if (!(child instanceof Element)) return cloneNode(child);
    if (child.name === "node_state") return [];
    return child.name === "status" ? withoutStates(child) : child.clone();
  });
  return new Element(element.name, element.attributes.slice(), children);
}

/** A path of the patchset without what all of them begin with. */
function shortPath(path: string): string {
  return path.replace(/^\/cib(\/configuration)?\/?/, "") || "cib";
}

function linesOf(change: Element, before: Element): string[] {
  const path = change.get("path") ?? "";
  const operation = change.get("operation");
  if (operation === "delete") return [`- ${shortPath(path)}`];
  if (operation === "move")
    return [`> ${shortPath(path)}, moved to position ${change.get("position")}`];
  if (operation === "create") {
    const created = change.first();
    if (created === null) return [];
    const text = printXml(created, { pretty: true }).trimEnd().split("\n");
    return [`+ in ${shortPath(path)}:`, ...text.map((line) => `+   ${line}`)];
  }
  const old = elementAt(before, path);
  // Versions count changes, they are none.
  const attributes = (change.first("change-list")?.elements("change-attr") ?? []).filter(
    (attribute) => path !== "/cib" || !VERSIONS.includes(attribute.get("name") ?? ""),
  );
  const parts = attributes.map((attribute) => {
    const name = attribute.get("name") ?? "";
    const was = old?.get(name) ?? null;
    if (attribute.get("operation") === "unset") return `${name}: '${was ?? ""}' removed`;
    const now = attribute.get("value") ?? "";
    return was === null ? `${name}: '${now}' added` : `${name}: '${was}' becomes '${now}'`;
  });
  return parts.map((part) => `~ ${shortPath(path)} ${part}`);
}

const VERSIONS = ["admin_epoch", "epoch", "num_updates"];

function elementAt(root: Element, path: string): Element | null {
  const [, name, id] = /([^/]+)\[@id='([^']*)'\]$/.exec(path) ?? [];
  return id === undefined ? null : root.byId(id, name);
}
