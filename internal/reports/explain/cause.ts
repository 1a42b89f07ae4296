import type { Node, Resource, WorkingSet } from "../../engine/scheduler/mod.ts";
import {
  type Code,
  clauses,
  english,
  hasCode,
  type Message,
  say,
} from "../../foundations/messages/mod.ts";
import type { Remedy } from "./remedies.ts";

/** Something that stands in a resource's way. */
export interface Cause extends Wording {
  /** For programs: it stays the same when `why` is reworded. */
  code: string;
  /** The resources, nodes, constraints and numbers that it is about. */
  values?: object;
}

/** A cause without its code. */
export interface Wording {
  why: Message;
  /** What might end it. None is shown before it was tried on a copy. */
  remedies?: Remedy[];
  /** Other resources whose own trouble may be the cause of this one. */
  behind?: Lead[];
  /** How the resource depends on those, as a predicate: "must be with 'db' (constraint 'c')". */
  link?: Message;
  /** An operation has failed. */
  isFailure?: boolean;
  /** It follows from where other instances were placed, and so is never a root cause. */
  isIncidental?: boolean;
}

/** Where to look for the cause behind a cause. */
export interface Lead {
  resource: Resource;
  /** Null: wherever it may run. */
  node: Node | null;
  /** `promoted`: it has to be promoted. `dependent`: it follows the asker, so only its own bans count. */
  as?: "promoted" | "dependent";
}

/** A resource and a node, in one decision of the scheduler. */
export interface Spot {
  working: WorkingSet;
  resource: Resource;
  node: Node;
}

export function whyOf(causes: readonly Cause[]): Message | null {
  return clauses(causes.map(({ why }) => why));
}

export function nodeList(nodes: readonly Node[]): string {
  return [...new Set(nodes.map(({ name }) => name))].sort().join(", ");
}

/** Such as "node1, node2: one reason; node3: another". */
export function reasonsByNode(
  reasons: readonly (readonly [node: string, why: Message])[],
): Message {
  const items = [...Map.groupBy(reasons, ([, why]) => english(why)).values()].map((same) =>
    say("because", { what: same.map(([node]) => node), why: same[0]![1] }),
  );
  return say("list", { items });
}

/** The reasons that say "here". They can be told only together with their node. */
const OF_THIS_NODE: readonly Code[] = [
  "explain.stickiness",
  "explain.failed-for-ever",
  "explain.failed-once",
  "explain.failed-often",
  "explain.collective-banned",
  "explain.negative-score",
  "explain.start-is-fatal",
  "explain.may-not-run-here",
  "explain.here",
];

export function saysHere(why: Message): boolean {
  return hasCode(why, OF_THIS_NODE);
}
