/** Fills one of the manual's example files in for a cluster. Its comments stay. */
import {
  type Document,
  isMap,
  isScalar,
  isSeq,
  type Pair,
  parseDocument,
  type Scalar,
  visit,
  type YAMLMap,
} from "yaml";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { SCOPE } from "./service/parts.ts";
import type { Address } from "./service/wishes.ts";

export interface ExampleValues {
  /** Empty to keep node1, node2 and node3. */
  nodes: string[];
  /** Empty to keep the file's. */
  addresses: Address[];
  /** Other texts of the file, and what stands for them. */
  replacements: Map<string, string>;
  /** Is put before each id, for a second service of this kind. */
  prefix?: string | undefined;
  /** Without one, the file's health check becomes a comment. */
  check?: string | undefined;
}

/** The fence devices are left out: a cluster has its own. */
export function fillExample(
  text: string,
  { nodes, addresses, replacements, prefix, check }: ExampleValues,
): Result<string> {
  const document = parseDocument(text, { merge: true });
  const slots = resourcesOf(document, /:IPaddr2$/);
  if (addresses.length > slots.length)
    return err(
      `this example has room for ${slots.length === 1 ? "one address" : `${slots.length} addresses`}`,
    );
  const unused = [
    ...resourcesOf(document, /^stonith:/),
    ...slots.slice(addresses.length || slots.length),
  ];
  document.delete("fencing-levels");
  leaveOut(
    document,
    unused.map(({ key }) => key.value),
  );
  const all = new Map([...nodeReplacements(nodes), ...replacements]);
  if (all.size > 0) replaceAll(document, all);
  if (prefix !== undefined) prefixIds(document, prefix);
  for (const { value: resource } of resourcesOf(document, /:/)) {
    // A program in the file belongs to its guide, and only a URL stands for the user's own check.
    if (check && `${resource!.getIn(["meta", "health-check"])}`.startsWith("http:"))
      resource!.setIn(["meta", "health-check"], check);
  }
  const entry = document.getIn(["nodes", nodes[0]]);
  if (isMap(entry))
    document.set(
      "nodes",
      document.createNode(Object.fromEntries(nodes.map((name) => [name, entry.toJSON()]))),
    );
  for (const [at, address] of addresses.entries())
    slots[at]!.value!.set("parameters", document.createNode(address, { flow: true }));
  return ok(
    printExample(document)
      .replace(/(?<=^ +)health-check:/m, check ? "$&" : "# $&")
      .replace(/^(resources:\n)\s*\n/m, "$1")
      .replace(/^(?=\w)/m, SCOPE),
  );
}

/** A service goes with its own address: without an address for Redis, the OpenStack example has no Redis. */
function leaveOut(document: Document, resources: unknown[]): void {
  const colocations = document.getIn(["constraints", "colocation"]);
  const served = (isSeq(colocations) ? colocations.items.filter(isMap) : [])
    .filter((each) => resources.includes(each.get("resource")))
    .map((each) => each.get("with"));
  const isUnused = (id: unknown): boolean => resources.includes(id) || served.includes(id);
  visit(document, {
    Pair: (_, { key }) => (isScalar(key) && isUnused(key.value) ? visit.REMOVE : undefined),
    Scalar: (place, { value }) =>
      typeof place === "number" && isUnused(value) ? visit.REMOVE : undefined,
    Map: (place, constraint) =>
      typeof place === "number" &&
      ["resource", "first", "then"].some((key) => isUnused(constraint.get(key)))
        ? visit.REMOVE
        : undefined,
  });
  const locations = document.getIn(["constraints", "location"]);
  if (isSeq(locations) && locations.items.length === 0)
    document.deleteIn(["constraints", "location"]);
}

export function printExample(document: Document): string {
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

export function resourcesOf(document: Document, agent: RegExp): Pair<Scalar, YAMLMap>[] {
  const found: Pair<Scalar, YAMLMap>[] = [];
  visit(document, {
    Pair(_, pair) {
      if (isMap(pair.value) && agent.test(String(pair.value.get("agent"))))
        found.push(pair as Pair<Scalar, YAMLMap>);
    },
  });
  return found;
}

/** The ids of the resources and tags in a filled example. */
export function exampleIds(text: string): string[] {
  return idKeys(parseDocument(text)).map(({ value }) => String(value));
}

function idKeys(document: Document): Scalar[] {
  const keys: Scalar[] = [];
  const tags = document.get("tags");
  visit(document, {
    Pair(_, { key, value }, path) {
      const isResource = isMap(value) && ["agent", "group", "clone"].some((one) => value.has(one));
      if ((isResource || path.at(-1) === tags) && isScalar(key)) keys.push(key);
    },
  });
  return keys;
}

function prefixIds(document: Document, prefix: string): void {
  const keys = idKeys(document);
  const renamed = new Map(keys.map(({ value }) => [value, `${prefix}-${value}`]));
  for (const key of keys) key.value = renamed.get(key.value);
  for (const section of [document.get("constraints"), document.get("tags")].filter(isMap))
    visit(section, {
      Scalar(place, scalar) {
        if (place !== "key") scalar.value = renamed.get(scalar.value) ?? scalar.value;
      },
    });
}

function nodeReplacements(nodes: string[]): [string, string][] {
  return nodes.length === 0
    ? []
    : [
        ["node1,node2,node3", nodes.join()],
        ...nodes.slice(0, 3).map((name, at): [string, string] => [`node${at + 1}`, name]),
      ];
}

/** In one pass, so that a new text is not replaced again. A key is a resource's id, which allows fewer characters. */
function replaceAll(document: Document, replacements: Map<string, string>): void {
  const pattern = new RegExp(
    `(?<!\\w)(${[...replacements.keys()].map((each) => RegExp.escape(each)).join("|")})(?!\\w)`,
    "g",
  );
  visit(document, {
    Scalar(place, scalar) {
      if (typeof scalar.value !== "string") return;
      scalar.value = scalar.value.replace(pattern, (old) =>
        place === "key" ? replacements.get(old)!.replace(/[^\w.-]/g, "-") : replacements.get(old)!,
      );
    },
  });
}
