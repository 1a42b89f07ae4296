import { clampScore, Limits, PosixPattern, parseScore } from "../../foundations/base/mod.ts";
import type { AttributeRequest, Entry } from "./messages.ts";
import type { AttributeValue } from "./types.ts";

/** How the names of fail counts and times of last failure begin. */
const FAILURE = "^(fail-count|last-failure)-";

/** What a value takes in the CIB beside its name and itself; so their number is bounded, too. */
const OVERHEAD_CHARACTERS = 128;

/** One attribute with its values by node. */
export interface Attribute {
  name: string;
  private: boolean;
  set: string | null;
  setType: "instance_attributes" | "utilization";
  dampenMs: number;
  values: Map<string, Held>;
}

export interface Held {
  value: string;
  remote: boolean;
}

/** A value that became another (or null: none). */
export interface Change {
  attribute: Attribute;
  node: string;
  /** Write at once, without the attribute's dampening. */
  urgent: boolean;
}

/** Every attribute known; the same on all members, since changes come in one order. */
export class Table {
  readonly attributes = new Map<string, Attribute>();

  /** Values by name and node; null stands for all nodes. */
  query(name: string | null, node: string | null): AttributeValue[] {
    const out: AttributeValue[] = [];
    for (const attribute of this.attributes.values()) {
      if (name !== null && attribute.name !== name) continue;
      for (const [holder, { value }] of attribute.values) {
        if (node !== null && holder !== node) continue;
        const { name: found, private: isPrivate, set } = attribute;
        out.push({ name: found, node: holder, value, private: isPrivate, set });
      }
    }
    return out;
  }

  /** Values to send: of one node, or those that none of these cluster nodes says of itself. */
  entries(of: { node: string } | { beside: ReadonlyMap<string, string> }): Entry[] {
    const out: Entry[] = [];
    for (const attribute of this.attributes.values()) {
      const { values, ...rest } = attribute;
      for (const [node, { value, remote }] of values) {
        const wanted =
          "node" in of
            ? node === of.node && !remote
            : remote || (attribute.private && !of.beside.has(node));
        if (wanted) out.push({ ...rest, node, value, remote });
      }
    }
    return out;
  }

  /** Makes `entries` all that is known of the nodes that `covers` names. */
  replace(entries: Entry[], covers: (node: string, held: Held) => boolean): Change[] {
    const changes: Change[] = [];
    const given = new Set(entries.map((entry) => `${entry.name}\n${entry.node}`));
    for (const attribute of this.attributes.values()) {
      for (const [node, held] of attribute.values) {
        if (!covers(node, held) || given.has(`${attribute.name}\n${node}`)) continue;
        attribute.values.delete(node);
        changes.push({ attribute, node, urgent: false });
      }
    }
    for (const entry of entries) {
      const attribute = this.#ensure(entry);
      const { node, value, remote } = entry;
      if (attribute.values.get(node)?.value === value) continue;
      attribute.values.set(node, { value, remote });
      changes.push({ attribute, node, urgent: false });
    }
    return changes;
  }

  /** Forgets a node's values. */
  drop(node: string, sparesPrivate: boolean): void {
    for (const attribute of this.attributes.values()) {
      if (!(sparesPrivate && attribute.private)) attribute.values.delete(node);
    }
  }

  dropRemoteFailures(): void {
    for (const { name, values } of this.attributes.values()) {
      if (!new RegExp(FAILURE).test(name)) continue;
      for (const [node, { remote }] of values) if (remote) values.delete(node);
    }
  }

  /** Private values stay: nobody else may hold them. */
  dropRemotes(spared: string[]): void {
    for (const { private: isPrivate, values } of this.attributes.values()) {
      for (const [node, { remote }] of isPrivate ? [] : values)
        if (remote && !spared.includes(node)) values.delete(node);
    }
  }

  apply(request: AttributeRequest): Change[] {
    const change = request.task === "clear-failure" ? { ...request, value: null } : request;
    return this.meant(request).flatMap(({ name, node }) => this.#update(change, name, node));
  }

  /** The values that a request would set or delete. */
  meant(request: AttributeRequest): { name: string; node: string }[] {
    const { nodes } = request;
    if (request.task !== "clear-failure") {
      return this.#namesFor(request).flatMap((name) => nodes.map((node) => ({ name, node })));
    }
    const pattern = failurePattern(request);
    return this.query(null, null).filter(
      ({ name, node }) => pattern.test(name) && (nodes.length === 0 || nodes.includes(node)),
    );
  }

  /** Short values that are there can always be changed: a full table stops no promotion. */
  hasRoomFor(request: AttributeRequest): boolean {
    const { value } = request;
    if (value === null) return true;
    let size = 0;
    for (const { name, node } of this.meant(request)) {
      const held = this.attributes.get(name)?.values.get(node);
      if (held === undefined) size += OVERHEAD_CHARACTERS + name.length + value.length;
      else if (value.length > OVERHEAD_CHARACTERS) size += value.length - held.value.length;
    }
    if (size <= 0) return true;
    for (const { name, values } of this.attributes.values()) {
      for (const held of values.values())
        size += OVERHEAD_CHARACTERS + name.length + held.value.length;
    }
    return size <= Limits.attributeTableCharacters;
  }

  #namesFor(request: AttributeRequest): string[] {
    if (!request.pattern) return [request.name];
    const pattern = safePattern(request.name);
    if (pattern === null) return [];
    return [...this.attributes.keys()].filter((name) => pattern.test(name));
  }

  #update(request: AttributeRequest, name: string, node: string): Change[] {
    const known = this.attributes.get(name);
    // There is nothing to delete, and nothing whose dampening could be set.
    if (known === undefined && (request.value === null || request.task === "update-delay")) {
      return [];
    }
    const dampenMs = request.dampenMs ?? 0;
    const { private: isPrivate, set, setType, remote } = request;
    const attribute = known ?? this.#ensure({ name, private: isPrivate, set, setType, dampenMs });
    const setsDelay = request.task === "update-both" || request.task === "update-delay";
    let urgent = false;
    if (setsDelay && request.dampenMs !== null && attribute.dampenMs !== request.dampenMs) {
      attribute.dampenMs = request.dampenMs;
      urgent = known !== undefined;
    }
    // What waits for the former delay is written now.
    const unchanged = urgent ? [{ attribute, node, urgent }] : [];
    if (request.task === "update-delay") return unchanged;
    const held = attribute.values.get(node);
    const value = expand(request.value, held?.value ?? null);
    if (value === (held?.value ?? null)) return unchanged;
    if (value === null) attribute.values.delete(node);
    else attribute.values.set(node, { value, remote: remote || held?.remote === true });
    return [{ attribute, node, urgent }];
  }

  #ensure(from: Omit<Attribute, "values">): Attribute {
    let attribute = this.attributes.get(from.name);
    if (attribute === undefined) {
      const { name, private: isPrivate, set, setType, dampenMs } = from;
      attribute = { name, private: isPrivate, set, setType, dampenMs, values: new Map() };
      this.attributes.set(name, attribute);
    }
    return attribute;
  }
}

/** Patterns come from tools: one that is no pattern matches nothing. */
function safePattern(source: string): PosixPattern | null {
  const pattern = PosixPattern.compile(source);
  return pattern.ok ? pattern.value : null;
}

/** `value++`, `value--`, `value+=N`, `value-=N` count from the value so far. */
function expand(value: string | null, old: string | null): string | null {
  const match = /^value(?:(\+\+|--)|([+-])=(\S+))$/.exec(value ?? "");
  if (match === null) return value;
  const [, step, sign, amount] = match;
  const from = parseScore(old ?? "") ?? 0;
  const by = amount === undefined ? 1 : (parseScore(amount) ?? 0);
  const down = step === "--" || sign === "-";
  return String(clampScore(down ? from - by : from + by));
}

/** Names of the fail counts and times of last failure that a request means. */
export function failurePattern(
  request: Pick<AttributeRequest, "resource" | "operation" | "intervalMs">,
): RegExp {
  if (request.resource == null || request.resource === "") return new RegExp(FAILURE);
  const resource = RegExp.escape(request.resource);
  if (request.operation == null || request.operation === "") {
    return new RegExp(`${FAILURE}${resource}#.+_[0-9]+$`);
  }
  const operation = RegExp.escape(request.operation);
  return new RegExp(`${FAILURE}${resource}#${operation}_${request.intervalMs ?? 0}$`);
}
