/** Resources as pcs 0.10 lists them. */
import type { Element } from "../../../../foundations/xml/mod.ts";
import { assignments, attributesOf, nvpairsOf, type Pair } from "./words.ts";

const LABELS = new Map([
  ["primitive", "Resource"],
  ["group", "Group"],
  ["clone", "Clone"],
  ["master", "Clone"],
  ["bundle", "Bundle"],
]);
const BUNDLE_PARTS = { docker: "Docker", podman: "Podman", network: "Network" };
const BUNDLE_MAPPINGS = { "port-mapping": "Port Mapping:", "storage-mapping": "Storage Mapping:" };
const OPERATIONS = "Operations: ";

export function isResource({ name }: Element): boolean {
  return LABELS.has(name);
}

export function resourceLines(resource: Element): string[] {
  const agent = assignments(
    attributesOf(resource).filter(([name]) => ["class", "provider", "type"].includes(name)),
  );
  const implied: Pair[] = resource.name === "master" ? [["promotable", "true"]] : [];
  return shifted([
    `${LABELS.get(resource.name)}: ${resource.id}${agent.length > 0 ? ` (${agent.join(" ")})` : ""}`,
    ...shifted([
      ...bundleLines(resource),
      ...labelled("Attributes", nvpairsOf(resource, "instance_attributes")),
      ...labelled("Meta Attrs", [...nvpairsOf(resource, "meta_attributes"), ...implied]),
      ...(resource.first("operations")?.elements("op") ?? []).map(operationLine),
    ]),
    ...resource.elements().filter(isResource).flatMap(resourceLines),
  ]);
}

export function shifted(lines: string[]): string[] {
  return lines.map((line) => ` ${line}`);
}

function labelled(label: string, pairs: Pair[]): string[] {
  return pairs.length === 0 ? [] : [`${label}: ${assignments(pairs).join(" ")}`];
}

function withId({ id }: Element, pairs: Pair[]): string {
  return [...assignments(pairs), `(${id})`].join(" ");
}

function operationLine(op: Element, position: number): string {
  const pairs = [
    ...attributesOf(op, "name"),
    ...nvpairsOf(op, "instance_attributes"),
    ...nvpairsOf(op, "meta_attributes"),
  ];
  return `${position === 0 ? OPERATIONS : " ".repeat(OPERATIONS.length)}${op.get("name")} ${withId(op, pairs)}`;
}

function bundleLines(bundle: Element): string[] {
  return [
    ...Object.entries(BUNDLE_PARTS).flatMap(([name, label]) =>
      bundle.elements(name).flatMap((part) => labelled(label, attributesOf(part))),
    ),
    ...Object.entries(BUNDLE_MAPPINGS).flatMap(([name, heading]) => {
      const lines = bundle.descendants(name).map((each) => withId(each, attributesOf(each)));
      return lines.length === 0 ? [] : [heading, ...shifted(lines)];
    }),
  ];
}
