/** Follows a cause through constraints and groups to the resource where the trouble begins. */

import {
  type Node,
  primitivesOf,
  type Resource,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { clauses, english, type Message, say } from "../../foundations/messages/mod.ts";
import { lineage, resourceName } from "../forecast/mod.ts";
import { obstaclesOf } from "./candidates.ts";
import { type Cause, type Lead, reasonsByNode, saysHere, whyOf } from "./cause.ts";
import { hindrancesOf } from "./hindrances.ts";
import { barsToPromotion, unpromoted } from "./promotion.ts";
import { lastFailure } from "./words.ts";

/** How many resources and nodes are looked at for one question. It also limits the depth of the calls. */
const LEADS_MAX = 500;
/** How many resources between the root and the asker are named. */
const NAMED_MAX = 3;

interface Root {
  resource: Resource;
  /** A whole clause that names the resource. */
  text: Message;
  isFailure: boolean;
  /** The resources between the asker and the root, nearest to the asker first. */
  through: Resource[];
}

/** The causes in words, each root cause before the links that lead from it to the resource. */
export function traced(
  working: WorkingSet,
  resource: Resource,
  causes: readonly Cause[],
): Message | null {
  const tracer = new Tracer(working, resource);
  const parts = causes.flatMap((cause) => {
    const root = tracer.rootBehind(cause);
    return root === null ? [cause.why] : [root.text, ...linksFrom(root, resource, cause.link!)];
  });
  return clauses(parts);
}

/** Whether one of the causes is, or comes from, a failed operation. */
export function stemFromFailure(
  working: WorkingSet,
  resource: Resource,
  causes: readonly Cause[],
): boolean {
  const tracer = new Tracer(working, resource);
  return causes.some((cause) => cause.isFailure || tracer.rootBehind(cause)?.isFailure);
}

function linksFrom({ resource: origin, through }: Root, asker: Resource, link: Message): Message[] {
  const [resource, root] = [resourceName(asker), resourceName(origin)];
  if (asker.parent?.group && asker.parent === origin.parent)
    return [say("explain.in-group", { resource, group: asker.parent.xml.id, root })];
  const own = say("explain.link", { resource, link });
  const [next, ...between] = through.map(resourceName);
  if (next === undefined) return [own];
  if (between.length === 0) return [say("explain.depends-on", { resource: next, root }), own];
  const names = between.slice(0, NAMED_MAX).map((name) => `'${name}'`);
  const count = between.length - NAMED_MAX;
  const way = count > 0 ? say("more-names", { names, count }) : names;
  return [say("explain.depends-through", { resource: next, root, way }), own];
}

class Tracer {
  readonly #working: WorkingSet;
  readonly #asker: Resource;
  /** Null also while a lead is being followed, which ends a circle. */
  readonly #roots = new Map<string, Root | null>();

  constructor(working: WorkingSet, asker: Resource) {
    this.#working = working;
    this.#asker = asker;
  }

  rootBehind({ behind = [], link }: Cause): Root | null {
    if (link === undefined) return null;
    // Of the instances of a clone, a healthy one may only be waiting for one that has failed.
    const isIll = ({ resource }: Lead): number => Number(resource.failed || resource.blocked);
    for (const lead of behind.toSorted((a, b) => isIll(b) - isIll(a))) {
      const root = this.#follow(lead);
      if (root !== null) return root;
    }
    return null;
  }

  #follow(lead: Lead): Root | null {
    const key = `${lead.resource.id} ${lead.node?.name} ${lead.as}`;
    if (!this.#roots.has(key) && this.#roots.size < LEADS_MAX && lead.resource !== this.#asker) {
      this.#roots.set(key, null);
      this.#roots.set(key, this.#examine(lead));
    }
    return this.#roots.get(key) ?? null;
  }

  #examine({ resource, node, as }: Lead): Root | null {
    const working = this.#working;
    const bans = node === null ? [] : obstaclesOf({ working, resource, node });
    if (as === "dependent")
      return this.#among(
        resource,
        say("explain.may-not-run-here"),
        bans.filter(({ behind }) => behind === undefined),
      );
    // What runs on another node is kept off this one by its bans alone, unless it is blocked there.
    const isPinned = resource.blocked && !resource.top().isClone;
    const runsElsewhere = node !== null && ![null, node].includes(resource.assignedTo) && !isPinned;
    const hindrances = runsElsewhere ? [] : hindrancesOf(working, resource);
    const state =
      resource.activeOn.length === 0
        ? say("explain.cannot-start")
        : resource.assignedTo === null
          ? say("explain.has-to-stop")
          : say("explain.has-to-wait");
    return (
      this.#among(resource, state, hindrances) ??
      this.#among(resource, say("explain.may-not-run-here"), bans) ??
      (node === null && resource.assignedTo === null ? this.#nowhere(resource) : null) ??
      (as === "promoted" && !runsElsewhere ? this.#unpromoted(resource) : null)
    );
  }

  #unpromoted(resource: Resource): Root | null {
    const general = [...unpromoted(this.#working, resource)];
    const causes = general.length > 0 ? general : barsToPromotion(this.#working, resource);
    return this.#among(resource, say("explain.cannot-be-promoted"), causes);
  }

  /** The resource's own causes are the root. If it has none, the root lies behind the others. */
  #among(resource: Resource, verdict: Message | "", causes: readonly Cause[]): Root | null {
    const own = causes.filter(({ behind, isIncidental }) => behind === undefined && !isIncidental);
    if (own.length > 0) {
      const isFailure = own.some((cause) => cause.isFailure);
      return {
        resource,
        text: say("explain.root", { resource: resourceName(resource), verdict, why: whyOf(own)! }),
        isFailure,
        through: [],
      };
    }
    for (const cause of causes) {
      const root = this.rootBehind(cause);
      if (root !== null) return { ...root, through: [resource, ...root.through] };
    }
    return null;
  }

  /** A resource without a node: one root if all nodes have the same, else the reason of each node. */
  #nowhere(resource: Resource): Root | null {
    const working = this.#working;
    const found = working.nodes
      .filter((node) => !node.isGuest || resource.allowed.score(node, -1) >= 0)
      .flatMap((node) => {
        const causes = obstaclesOf({ working, resource, node });
        const root = this.#among(resource, "", causes);
        return root === null
          ? []
          : [{ node, root, why: root.through.length > 0 ? root.text : whyOf(causes)! }];
      });
    const deeper = found.filter(({ node }) => node.available).map(({ root }) => root);
    const [first] = deeper;
    if (
      first?.through.length &&
      deeper.every(({ text }) => english(text) === english(first.text)) &&
      !saysHere(first.text)
    )
      return first;
    if (found.length === 0) return null;
    const reasons = reasonsByNode(found.map(({ node, why }) => [node.name, why]));
    const isFailure = found.some(({ root }) => root.isFailure);
    return {
      resource,
      text: say("explain.root-nowhere", { resource: resourceName(resource), reasons }),
      isFailure,
      through: [],
    };
  }
}

/** Why a healthy resource is restarted for another one, root cause first; null if it is not. */
export function restartCause(working: WorkingSet, resource: Resource): Message | null {
  const requiring = (each: Resource): Resource[] =>
    lineage(each)
      .flatMap(({ actions }) => actions)
      .flatMap(({ optional, task, reason }) =>
        !optional && (task === "start" || task === "promote") && reason?.kind === "implied"
          ? (working.resourcesById.get(reason.resource ?? "") ?? [])
          : [],
      )
      .filter((other) => !lineage(each).includes(other));
  for (const next of requiring(resource)) {
    const met = new Set(primitivesOf(next));
    // The set grows while it is walked.
    for (const other of met) {
      const text = ownChange(working, other);
      const link = say("explain.ordered-after", {
        resource: resourceName(resource),
        first: next.xml.id,
      });
      const depends = primitivesOf(next).includes(other)
        ? []
        : [say("explain.depends-on", { resource: next.xml.id, root: resourceName(other) })];
      if (text !== null) return say("list", { items: [text, ...depends, link] });
      for (const part of requiring(other).flatMap(primitivesOf)) met.add(part);
    }
  }
  return null;
}

/** What makes a resource start or change its role on its own account. */
function ownChange(working: WorkingSet, resource: Resource): Message | null {
  const { activeOn, assignedTo, actions, currentRole, nextRole } = resource;
  const name = resourceName(resource);
  if (resource.failed)
    return withFailure(say("explain.has-failed", { resource: name }), working, resource);
  if (assignedTo === null) return null;
  if (actions.some(({ reason }) => reason?.kind === "definition-changed"))
    return say("explain.definition-changed-of", { resource: name });
  if (!activeOn.includes(assignedTo))
    return say(activeOn.length === 0 ? "explain.starts-on" : "explain.moves-to", {
      resource: name,
      node: assignedTo.name,
    });
  const promotes =
    nextRole > currentRole && actions.some(({ task, optional }) => task === "promote" && !optional);
  return promotes ? say("explain.promoted-on", { resource: name, node: assignedTo.name }) : null;
}

/** Adds the failure that is on record, such as `on node1 (monitor: Not running: the agent's reason)`. */
export function withFailure(what: Message, working: WorkingSet, resource: Resource): Message {
  const [failure] = resource.activeOn.flatMap(
    (node: Node) => lastFailure(working, resource, node) ?? [],
  );
  return failure === undefined
    ? what
    : say("explain.failure-detail", {
        what,
        node: failure.node,
        task: failure.task,
        reason: failure.result,
      });
}
