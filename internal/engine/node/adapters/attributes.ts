import { statesOf, transientPairsOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import {
  type AttributePlace,
  type AttributeRequest,
  Attributes,
  type AttributesEffect,
  type AttributesEvent,
  type AttributeValue,
} from "../../attributes/mod.ts";
import { type CibChange, findNodeState } from "../../controller/mod.ts";
import type { Parts } from "../parts.ts";

const PLAIN_UPDATE: AttributeRequest = {
  task: "update",
  name: "",
  pattern: false,
  value: null,
  nodes: [],
  dampenMs: null,
  private: false,
  set: null,
  setType: "instance_attributes",
  user: "hacluster",
  remote: false,
};

/** The attribute manager within a node: its messages go to the group, its writes to the CIB. */
export class AttributesAdapter {
  readonly #parts: Parts;
  readonly #attributes: Attributes;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#attributes = new Attributes({ nodeName: parts.options.nodeName });
  }

  /** Values held; null means any name or all nodes. */
  query(by: { name: string | null; node: string | null }): AttributeValue[] {
    return this.#attributes.query(by);
  }

  /** Some node has or had a value of it. */
  knows(name: string): boolean {
    return this.#attributes.table.attributes.has(name);
  }

  meant(request: Partial<AttributeRequest>): { name: string; node: string }[] {
    return this.#attributes.table.meant({ ...PLAIN_UPDATE, ...request });
  }

  hasRoomFor(request: AttributeRequest): boolean {
    return this.#attributes.table.hasRoomFor(request);
  }

  /** An attribute keeps the set that it was made with. */
  placeOf(name: string): AttributePlace | undefined {
    return this.#attributes.table.attributes.get(name);
  }

  /** What is left out is as in an update of this node by the cluster itself. */
  request(request: Partial<AttributeRequest>): void {
    this.#parts.effects.toAttributes({ type: "request", request: { ...PLAIN_UPDATE, ...request } });
  }

  /** Sets (or, with null, deletes) a transient attribute of this node. */
  set(name: string, value: string | null): void {
    this.request({ name, value });
  }

  step(event: AttributesEvent): void {
    const { effects, health, nowMs, remoteHealth } = this.#parts;
    for (const effect of this.#attributes.step(event, nowMs)) {
      effects.emit({ type: "from-attributes", effect });
    }
    // A new engine removes its node's values from the CIB itself.
    if (event.type === "message" && event.message.kind === "own" && !event.message.fresh)
      this.#compareWithCib(event.from);
    if (event.type === "message" && event.message.kind === "change") {
      health.attributeChanged(event.message.request);
      remoteHealth.attributeChanged(event.message.request);
      this.#parts.group.attributeChanged(event.message.request);
    } else if (["message", "members", "gone"].includes(event.type)) {
      health.review();
      remoteHealth.review();
    }
  }

  #compareWithCib(node: string): void {
    const { cib, leadership } = this.#parts;
    if (!leadership.isDc) return;
    const pairs = statesOf(cib, node).flatMap((state) => transientPairsOf(state));
    this.step({ type: "recorded", node, names: pairs.flatMap((pair) => pair.get("name") ?? []) });
  }

  translate(effect: AttributesEffect): void {
    const { effects } = this.#parts;
    switch (effect.type) {
      case "send":
        return effects.send({ kind: "attributes", to: effect.to, message: effect.message });
      case "write":
        return this.#write(effect);
      default:
        return effects.common("a", effect);
    }
  }

  #write(effect: Extract<AttributesEffect, { type: "write" }>): void {
    const { alerts, cib, effects } = this.#parts;
    const changes: CibChange[] = effect.remove.map((xpath) => ({
      operation: "delete",
      scope: "status",
      xpath,
    }));
    const { modify: input, write } = effect;
    for (const { node, nodeId, name, value } of effect.values) {
      if (recordedAttribute(cib, nodeId, name) === value) continue;
      alerts.attribute({ name: node, uuid: nodeId }, name, value);
    }
    if (input !== null) {
      changes.push({ operation: "modify", scope: "status", input, allowCreate: true });
    }
    this.#parts.changes.own("attributes", changes, null, (result) => {
      effects.toAttributes({ type: "written", write, ok: !("failure" in result) });
    });
  }
}

/** A node's transient attribute as the CIB has it. */
export function recordedAttribute(cib: Element, nodeId: string, name: string): string | null {
  const pairs = transientPairsOf(findNodeState(cib, nodeId));
  return pairs.find((pair) => pair.get("name") === name)?.get("value") ?? null;
}
