import type { Element } from "../../foundations/xml/mod.ts";
import { statusChange, transientPath, type Write } from "./document.ts";
import type { AttributeMessage, AttributeRequest, Entry } from "./messages.ts";
import { type Attribute, type Change, Table } from "./table.ts";
import type {
  AttributesEffect,
  AttributesEvent,
  AttributesOptions,
  AttributeValue,
} from "./types.ts";

/** A write that the CIB refused is tried again after this long. */
const RETRY_MS = 1000;
/** Only those just after a join matter. */
const MOST_REMOVALS = 1000;
const MOST_SETTLED = 10_000;

/**
 * The attribute manager of one node. Changes are sent to all managers and take effect when they
 * come back in the ring's order, so that all tables are the same; the writer puts them into the CIB.
 * A node's own statement about itself, made whenever someone joins, overrides what others held.
 */
export class Attributes {
  readonly #self: string;
  readonly #table = new Table();
  #members: string[] = [];
  /** Ids of the nodes seen and not removed, by their latest name. */
  readonly #ids = new Map<string, string>();
  #writer: string | null = null;
  /** Values not yet in the CIB: attribute name to node names. */
  readonly #unwritten = new Map<string, Set<string>>();
  /** Nodes whose values came before their ids, and so could not be written. */
  readonly #unplaced = new Set<string>();
  /** Writes under way, with what they carry. */
  readonly #writing = new Map<number, { name: string; node: string }[]>();
  /** Nodes whose engine died: what was held of them is given to the one that comes back. */
  readonly #kept = new Set<string>();
  /** Since somebody last joined: they are newer than what the others tell of remote nodes then. */
  #removals: AttributeRequest[] = [];
  /** The values that were changed or told since then: all members hold the same of these. */
  readonly #settled = new Set<string>();
  /** This manager has said what it holds of its own node before. */
  #said = false;
  /** What others kept for this node was taken. */
  #restored = false;
  #counter = 0;
  #effects: AttributesEffect[] = [];

  constructor(options: AttributesOptions) {
    this.#self = options.nodeName;
  }

  step(event: AttributesEvent, _nowMs: number): AttributesEffect[] {
    this.#effects = [];
    switch (event.type) {
      case "request":
        this.#request(event.request);
        break;
      case "message":
        this.#message(event.from, event.message);
        break;
      case "members":
        this.#membersChanged(event.members, event.crashed);
        break;
      case "outvoted":
        // The others drove the remote nodes meanwhile: what failed for us says nothing of these.
        this.#table.dropRemoteFailures();
        // They know better, too. An old `shutdown` would keep a node away for good.
        this.#table.dropRemotes(event.driven);
        break;
      case "booted":
        this.#forgetOwn(event.kept);
        break;
      case "gone":
        if (this.#kept.delete(event.name)) this.#forget(event.name);
        break;
      case "recorded":
        this.#removeDeleted(event.node, event.names);
        break;
      case "writer":
        this.#writerChanged(event.name);
        break;
      case "written":
        this.#written(event.write, event.ok);
        break;
      case "timer":
        this.#timer(event.id);
        break;
    }
    return this.#effects;
  }

  get table(): Pick<Table, "attributes" | "meant" | "hasRoomFor"> {
    return this.#table;
  }

  /** Values held; null means any name or all nodes. */
  query(by: { name: string | null; node: string | null }): AttributeValue[] {
    return this.#table.query(by.name, by.node);
  }

  #request(request: AttributeRequest): void {
    const everyNode = request.task === "clear-failure";
    const nodes = request.nodes.length > 0 || everyNode ? request.nodes : [this.#self];
    this.#send({ kind: "change", request: { ...request, nodes } });
  }

  #message(from: string, message: AttributeMessage): void {
    switch (message.kind) {
      case "change":
        this.#change(message.request);
        break;
      case "own":
        this.#own(from, message);
        break;
      case "kept":
        if (message.node === this.#self) this.#restore(message.entries);
        break;
      case "remotes":
        this.#remotes(message.entries);
        break;
    }
  }

  #change(request: AttributeRequest): void {
    if (request.task === "refresh") {
      if (this.#isWriter()) this.#writeAll();
      return;
    }
    const removes =
      request.task === "peer-remove" ||
      (/^update(-both)?$/.test(request.task) && request.value === null);
    if (removes && this.#removals.length < MOST_REMOVALS) this.#removals.push(request);
    if (request.task === "peer-remove") {
      for (const node of request.nodes) {
        this.#forget(node, request.sparesPrivate);
        // Its name may come back as a remote node's.
        if (!this.#members.includes(node)) this.#ids.delete(node);
      }
      return;
    }
    for (const value of this.#table.meant(request)) this.#settle(value);
    this.#changed(this.#table.apply(request));
  }

  /** True the first time since somebody joined. */
  #settle({ name, node }: { name: string; node: string }): boolean {
    const known = this.#settled.size;
    return known < MOST_SETTLED && this.#settled.add(`${name}\n${node}`).size > known;
  }

  /** What a node says of itself replaces what was held of it. */
  #own(from: string, { entries, fresh, rewrite }: Own): void {
    if (from === this.#self) {
      // A change that was ordered before this statement arrived is not in it: say it again.
      const now = this.#table.entries({ node: this.#self });
      if (!sameEntries(now, entries)) this.#sayOwn();
      if (rewrite) this.#rewrite(now);
      return;
    }
    if (fresh && this.#kept.delete(from)) {
      // A new engine knows nothing of what the one before it held.
      const kept = this.#table.entries({ node: from }).filter(({ name }) => name !== "shutdown");
      this.#changed(this.#table.replace(entries, () => false));
      if (kept.length > 0) this.#send({ kind: "kept", node: from, entries: kept });
      return;
    }
    this.#changed(this.#table.replace(entries, (node, held) => node === from && !held.remote));
    if (this.#unplaced.delete(from) || rewrite) this.#rewrite(entries);
  }

  /** At once, and not in the ring's order: the ring may next deliver when this node has met the others again. */
  #forgetOwn(kept: RegExp): void {
    const entries = this.#table.entries({ node: this.#self }).filter(({ name }) => kept.test(name));
    this.#changed(this.#table.replace(entries, (node) => node === this.#self));
    this.#sayOwn();
  }

  /** The joining of a new engine took its node's values out of the CIB. */
  #rewrite(entries: Entry[]): void {
    if (!this.#isWriter()) return;
    for (const { name, node } of entries) this.#note(name, node);
    const found = entries.map(({ name }) => this.#table.attributes.get(name)!);
    this.#write([...new Set(found)].filter((attribute) => !attribute.private));
  }

  /**
   * A writer that was on the other side of a split has not seen the deletions that the former writer left unwritten.
   * A name that this manager has never heard of stays, because a tool may have put it into the CIB.
   */
  #removeDeleted(node: string, names: string[]): void {
    const underWay = [...this.#writing.values()].flat().filter((each) => each.node === node);
    const deleted = names
      .flatMap((name) => this.#table.attributes.get(name) ?? [])
      .filter(
        ({ name, values }) => !values.has(node) && !underWay.some((each) => each.name === name),
      );
    this.#changed(deleted.map((attribute) => ({ attribute, node, urgent: false })));
  }

  #restore(entries: Entry[]): void {
    if (this.#restored) return;
    this.#restored = true;
    const missing = entries.filter(
      (entry) => this.#table.query(entry.name, this.#self).length === 0,
    );
    this.#table.replace(missing, () => false);
    this.#sayOwn(true);
  }

  /** After a split the members may hold different values: the first word since the join counts for all. */
  #remotes(entries: Entry[]): void {
    const isFirst = (entry: Entry): boolean => !entry.private && this.#settle(entry);
    const fresh = entries
      .filter((entry) => isFirst(entry) || this.#table.query(entry.name, entry.node).length === 0)
      .filter((entry) => !this.#removals.some((removal) => isRemovedBy(removal, entry)));
    this.#changed(this.#table.replace(fresh, () => false));
  }

  #sayOwn(rewrite = false): void {
    const entries = this.#table.entries({ node: this.#self });
    const own: Own = { kind: "own", entries, fresh: !this.#said, rewrite };
    this.#said = true;
    this.#send(own);
  }

  #membersChanged(members: { name: string; id: string }[], crashed: string[]): void {
    const before = this.#members;
    this.#members = members.map((member) => member.name);
    for (const name of before) {
      if (this.#members.includes(name)) continue;
      if (crashed.includes(name)) this.#kept.add(name);
      else this.#forget(name);
    }
    for (const { name, id } of members) this.#learn(name, id);
    if (this.#members.every((name) => before.includes(name))) return;
    this.#removals = [];
    this.#settled.clear();
    this.#sayOwn();
    // Private values may be of any name: OpenStack notes there which host is to be evacuated.
    const remotes = this.#table.entries({ beside: this.#ids });
    if (remotes.length > 0) this.#send({ kind: "remotes", entries: remotes });
  }

  /** The former name of a renamed or replaced node must not lead to the values of the new one. */
  #learn(name: string, id: string): void {
    for (const [former, its] of this.#ids) if (its === id) this.#ids.delete(former);
    this.#ids.set(name, id);
  }

  /** A remote node's id is its name. Null for a name that is another node's id. */
  #idOf(node: string): string | null {
    return this.#ids.get(node) ?? ([...this.#ids.values()].includes(node) ? null : node);
  }

  /** A node's values go with it, in the CIB too. */
  #forget(node: string, sparesPrivate = false): void {
    this.#table.drop(node, sparesPrivate);
    this.#unplaced.delete(node);
    for (const nodes of this.#unwritten.values()) nodes.delete(node);
    const nodeId = this.#idOf(node);
    if (nodeId !== null && this.#isWriter()) this.#emitWrite([], [transientPath(nodeId)], null);
  }

  #writerChanged(name: string | null): void {
    const was = this.#isWriter();
    this.#writer = name;
    // Whatever the former writer did not finish: all is written again.
    if (this.#isWriter() && !was) this.#writeAll();
  }

  #isWriter(): boolean {
    return this.#writer === this.#self;
  }

  /** Notes changed values, and writes those that need not wait. */
  #changed(changes: Change[]): void {
    const now: Attribute[] = [];
    for (const { attribute, node, urgent } of changes) {
      if (attribute.private) continue;
      this.#note(attribute.name, node);
      if (!this.#isWriter()) continue;
      if (attribute.dampenMs > 0 && !urgent) {
        this.#setTimer(`a:${attribute.name}`, attribute.dampenMs);
      } else if (!now.includes(attribute)) now.push(attribute);
    }
    if (now.length > 0) this.#write(now);
  }

  #note(name: string, node: string): void {
    const nodes = this.#unwritten.get(name) ?? new Set();
    this.#unwritten.set(name, nodes.add(node));
  }

  #writeAll(): void {
    const all = [...this.#table.attributes.values()].filter((attribute) => !attribute.private);
    for (const attribute of all) {
      for (const node of attribute.values.keys()) this.#note(attribute.name, node);
    }
    this.#write(all);
  }

  /** Writes what is unwritten of these attributes, as one change of the CIB. */
  #write(attributes: Attribute[]): void {
    const writes: Write[] = [];
    for (const attribute of attributes) {
      const nodes = this.#unwritten.get(attribute.name) ?? new Set<string>();
      this.#unwritten.delete(attribute.name);
      for (const node of nodes) {
        const held = attribute.values.get(node);
        // A deleted value no longer says whether its node is a remote one.
        const nodeId = held?.remote === false && !this.#ids.has(node) ? null : this.#idOf(node);
        if (nodeId === null) {
          // Its id is learnt when it joins; it says its values then.
          this.#unplaced.add(node);
          this.#log(
            "info",
            `Node attribute ${attribute.name} is not written to the CIB, because node ${node} is unknown`,
          );
          continue;
        }
        const remote = held?.remote === true;
        writes.push({ attribute, node, nodeId, remote, value: held?.value ?? null });
      }
    }
    if (writes.length === 0) return;
    const { remove, modify } = statusChange(writes);
    this.#emitWrite(writes, remove, modify);
  }

  #emitWrite(writes: Write[], remove: string[], modify: Element | null): void {
    this.#counter += 1;
    const carried = writes.map(({ attribute, node }) => ({ name: attribute.name, node }));
    this.#writing.set(this.#counter, carried);
    const values = writes.map(({ attribute, node, nodeId, value }) => ({
      node,
      nodeId,
      name: attribute.name,
      value,
    }));
    this.#effects.push({ type: "write", write: this.#counter, remove, modify, values });
  }

  #written(write: number, ok: boolean): void {
    const carried = this.#writing.get(write) ?? [];
    this.#writing.delete(write);
    if (ok) return;
    for (const { name, node } of carried) this.#note(name, node);
    if (this.#isWriter()) this.#setTimer("retry", RETRY_MS);
  }

  #timer(id: string): void {
    if (!this.#isWriter()) return;
    const names = id === "retry" ? [...this.#unwritten.keys()] : [id.slice("a:".length)];
    const found = names.map((name) => this.#table.attributes.get(name));
    this.#write(found.filter((attribute) => attribute !== undefined));
  }

  #setTimer(id: string, delayMs: number): void {
    this.#effects.push({ type: "set-timer", id, delayMs });
  }

  #send(message: AttributeMessage): void {
    this.#effects.push({ type: "send", to: null, message });
  }

  #log(level: "info" | "warning", message: string): void {
    this.#effects.push({ type: "log", level, message });
  }
}

type Own = Extract<AttributeMessage, { kind: "own" }>;

function sameEntries(a: Entry[], b: Entry[]): boolean {
  const key = (entry: Entry): string => `${entry.name}\n${entry.value}`;
  const known = new Set(b.map(key));
  return a.length === b.length && a.every((entry) => known.has(key(entry)));
}

function isRemovedBy(
  { task, nodes, name, sparesPrivate }: AttributeRequest,
  entry: Entry,
): boolean {
  if (!nodes.includes(entry.node)) return false;
  return task === "peer-remove" ? !(sparesPrivate && entry.private) : name === entry.name;
}
