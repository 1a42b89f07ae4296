/**
 * Divides the resources into tied sets. What is decided for one set does not depend on the operations
 * of another, so the DC may recover one set while another is busy. When in doubt, resources are tied:
 * a needless tie only costs time.
 */

import { withoutInstance } from "../../foundations/base/mod.ts";
import { resolveReference } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { Action } from "./model/action.ts";
import { O } from "./model/constants.ts";
import type { Ordering } from "./model/constraint.ts";
import type { Resource } from "./model/resource.ts";
import { primitivesOf } from "./model/resource-state.ts";
import type { WorkingSet } from "./model/working-set.ts";
import { resourceParameters } from "./unpack/meta.ts";

export const TIE_KINDS = [
  "colocation",
  "order",
  "guest",
  "utilization",
  "attribute",
  "deleted",
  "node",
] as const;

/** Why one resource waits for another. `id` names the constraint, the node attribute or the node. */
export interface Tie {
  kind: (typeof TIE_KINDS)[number];
  id: string;
}

/** Between two top-level resources. A group, a clone or a bundle is never divided. */
interface Link extends Tie {
  first: Resource;
  then: Resource;
}

/** `then` does not act while the set of `first` is busy, but the two sets stay apart. */
interface OneWayLink extends Link {
  /** Only this task of `then` has to wait; null for all of them. */
  task: string | null;
}

const OPTIONAL_ORDER = O.ordered | O.ifFirstUnmigratable;

export class Ties {
  readonly #ws: WorkingSet;
  readonly #links = new Map<Resource, Link[]>();
  readonly #oneWayLinks = new Map<Resource, OneWayLink[]>();
  readonly #sets = new Map<Resource, Resource[]>();
  #deleted: Resource[] | undefined;

  /** Needs a working set whose constraints have been read. */
  constructor(ws: WorkingSet) {
    this.#ws = ws;
    for (const { id, primary, dependent } of ws.colocations)
      this.#tie([primary, dependent], { kind: "colocation", id });
    for (const { id, orderings } of ws.orders) this.#readOrder(id, orderings);
    for (const { connection, name } of ws.nodes)
      if (connection?.launcher)
        this.#tie([connection.launcher, connection], { kind: "guest", id: name });
    if (ws.config.placementStrategy !== "default")
      this.#tie(ws.resources.filter(hasUtilization), { kind: "utilization", id: "" });
    this.#readAttributes();
  }

  /** The top-level resources of the set. All its members get the same array. */
  setOf(resource: Resource): Resource[] {
    const top = resource.top(true);
    const known = this.#sets.get(top);
    if (known !== undefined) return known;
    const set = [...this.#reach(top).keys()];
    for (const member of set) this.#sets.set(member, set);
    return set;
  }

  /** The resources of other sets that must not be busy when this action is carried out. */
  awaitedBy(action: Action): (Tie & { first: Resource })[] {
    const then = action.resource?.top(true);
    if (then === undefined) return [];
    // A deleted resource may be the same service as a new one, under its former name.
    this.#deleted ??= this.#ws.resources.filter(
      ({ orphan, actions }) => orphan && actions.some((each) => !each.optional),
    );
    return [
      ...(this.#oneWayLinks.get(then) ?? []).filter(({ task }) => isTask(action, task)),
      ...this.#deleted.map((first) => ({ kind: "deleted" as const, id: first.id, first })),
    ].filter(({ first }) => this.setOf(first) !== this.setOf(then));
  }

  /** The shortest chain of ties between two resources of one set. It is empty within a group, clone or bundle. */
  chain(from: Resource, to: Resource): Tie[] {
    const reached = this.#reach(to.top(true));
    const chain: Tie[] = [];
    for (let link = reached.get(from.top(true)); link; link = reached.get(link.first))
      chain.push({ kind: link.kind, id: link.id });
    return chain;
  }

  /** All that is tied to `start`, each with the link by which it was first reached. */
  #reach(start: Resource): Map<Resource, Link | null> {
    const reached = new Map<Resource, Link | null>([[start, null]]);
    // The loop also visits what it adds.
    for (const resource of reached.keys())
      for (const link of this.#links.get(resource) ?? [])
        if (!reached.has(link.then)) reached.set(link.then, link);
    return reached;
  }

  #tie(resources: Resource[], tie: Tie): void {
    const [first, ...others] = new Set(resources.map((each) => each.top(true)));
    for (const then of others) {
      append(this.#links, first!, { ...tie, first: first!, then });
      append(this.#links, then, { ...tie, first: then, then: first! });
    }
  }

  #follow(first: Resource, then: Resource, task: string | null, tie: Tie): void {
    const link = { ...tie, first: first.top(true), then: then.top(true), task };
    append(this.#oneWayLinks, link.then, link);
  }

  /** An optional order makes nothing stop or start, so it only delays its later action. */
  #readOrder(id: string, orderings: Ordering[]): void {
    const tie = { kind: "order", id } as const;
    if (!orderings.every(isOptional)) {
      const sides = orderings.flatMap((each) => [each.firstResource, each.thenResource]);
      return this.#tie(
        sides.filter((each) => each !== null),
        tie,
      );
    }
    for (const { firstResource, thenResource, thenTask } of orderings) {
      const task = thenTask!.slice(thenResource!.id.length + 1, -"_0".length);
      this.#follow(firstResource!, thenResource!, task, tie);
    }
  }

  /** While an agent runs, it may have written only some of its node attributes. */
  #readAttributes(): void {
    const readers = attributeReaders(this.#ws);
    if (readers.size === 0) return;
    for (const writer of this.#ws.resources) {
      const words = primitivesOf(writer).flatMap((each) => attributeWords(this.#ws, each));
      const distinct = [...new Set(words)];
      for (const [id, resources] of readers) {
        if (!distinct.some((word) => delimited(id).includes(word))) continue;
        for (const reader of resources)
          this.#follow(writer, reader, null, { kind: "attribute", id });
      }
    }
  }
}

/** The ids of a top-level resource and of all its parts, as they stay the same when the configuration changes. */
export function namesOf(top: Resource): string[] {
  const { child, replicas = [] } = top.bundleData ?? {};
  const parts = [
    child,
    ...replicas.flatMap(({ ip, container, remote }) => [ip, container, remote]),
  ];
  const inner = [...top.children, ...parts].flatMap((part) => (part ? namesOf(part) : []));
  return [...new Set([withoutInstance(top.id), ...inner])];
}

/** These actions change what is known of a whole remote node or guest. */
export function concernsRemoteNode({ resource, node, task, pseudo }: Action): boolean {
  if (resource === null) return task === "maintenance_nodes" || node?.isRemote === true;
  return !pseudo && [resource, ...resource.launched].some(({ isConnection }) => isConnection);
}

function append<Value>(lists: Map<Resource, Value[]>, key: Resource, value: Value): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}

function isOptional({ flags, firstResource, thenResource }: Ordering): boolean {
  return (flags & ~OPTIONAL_ORDER) === 0 && firstResource !== null && thenResource !== null;
}

function isTask(action: Action, task: string | null): boolean {
  return task === null || action.task === task;
}

function hasUtilization(resource: Resource): boolean {
  return resource.utilization.size > 0 || resource.children.some(hasUtilization);
}

/** By node attribute: the resources with a rule that reads it. */
function attributeReaders(ws: WorkingSet): Map<string, Set<Resource>> {
  const constraints = ws.cib.first("configuration")?.first("constraints")?.elements() ?? [];
  const read = new Map(constraints.map((xml) => [xml.id, attributesIn(xml)]));
  const readers = new Map<string, Set<Resource>>();
  const note = (resource: Resource, attributes: string[]): void => {
    for (const name of attributes)
      readers.set(name, (readers.get(name) ?? new Set()).add(resource.top(true)));
  };
  for (const { id, resource } of ws.locations) note(resource, read.get(id) ?? []);
  for (const resource of ws.resources) note(resource, attributesIn(resource.xml));
  return readers;
}

/** Without the cluster's own attributes, such as `#uname`, which no agent writes. */
function attributesIn(xml: Element): string[] {
  return xml
    .descendants("rule")
    .map((rule) => resolveReference(rule) ?? rule)
    .flatMap((rule) => [
      rule.get("score-attribute"),
      ...rule.descendants("expression").map((each) => each.get("attribute")),
    ])
    .flatMap((name) => (name === null || name.startsWith("#") ? [] : name));
}

/**
 * No agent declares which attributes it writes. They are named after the resource (`opa-flag`), after
 * the agent (`ethmonitor-eth0`, `pingd`), or by the parameter `name`.
 */
function attributeWords(ws: WorkingSet, primitive: Resource): string[] {
  const { configId, type } = primitive;
  const name = resourceParameters(ws, primitive, null).get("name");
  const words = [configId, type === "ping" ? "pingd" : type, name ?? ""];
  return words.filter((word) => word !== "").map(delimited);
}

function delimited(name: string): string {
  return `-${name.toLowerCase().replaceAll("_", "-")}-`;
}
