/** Whether a service works where it has started, and what a job cannot know of that. */
import { missMessage } from "../events/mod.ts";
import { checkReportsOf, liveNodes } from "../forecast/mod.ts";
import { type Message, say } from "../messages/mod.ts";
import { type Node, primitivesOf, type Resource, type WorkingSet } from "../scheduler/mod.ts";
import { leavesUnknown } from "../status/mod.ts";
import type { Snapshot } from "./snapshot.ts";

/** Long enough for the second run of a monitor with the usual interval of 10 s. */
export const WATCH_MS = 15_000;

/** `assumed`: nothing has failed, but nothing has asked the service either. A message says what is still lacking. */
type Proof = "proved" | "assumed" | Message;

/** Has this service proved itself on this node, where it has run without a failure for `watchedMs`? */
function proofOf(working: WorkingSet, instance: Resource, node: Node, watchedMs: number): Proof {
  const place = { resource: instance.xml.id, node: node.name };
  const reports = checkReportsOf(working, instance).filter(
    (each) => each.node === node.name && each.state !== "unknown",
  );
  const open = reports.find(({ state }) => state !== "passing");
  // What has failed since before the job may be what the job is to repair.
  if (open !== undefined && (open.state !== "failing" || watchedMs < Infinity))
    return say("work.not-healthy", { ...place, why: missMessage(open.miss) });
  // A service can pass its check, and still die a few seconds after each start.
  if (watchedMs < WATCH_MS) return say("work.watching", place);
  return reports.length > 0 ? "proved" : "assumed";
}

function instancesIn(working: WorkingSet): { key: string; instance: Resource; node: Node }[] {
  return working.resources
    .flatMap(primitivesOf)
    .filter(({ fenceDevice, startPending }) => !fenceDevice && !startPending)
    .flatMap((instance) =>
      liveNodes(instance).map((node) => {
        return { key: `${instance.xml.id} ${node.name} ${instance.currentRole}`, instance, node };
      }),
    );
}

/** Follows the services that start or change their role after `before`. */
export class Watch {
  #sinceMs: Map<string, number>;

  constructor(before: WorkingSet) {
    this.#sinceMs = new Map(instancesIn(before).map(({ key }) => [key, -Infinity]));
  }

  /** What the primitives `ids`, or all, have yet to prove. */
  unproved(working: WorkingSet, nowMs: number, ids?: ReadonlySet<string>): Message[] {
    const all = instancesIn(working).filter(({ instance }) => ids?.has(instance.xml.id) ?? true);
    this.#sinceMs = new Map(all.map(({ key }) => [key, this.#sinceMs.get(key) ?? nowMs]));
    return all
      .map(({ key, instance, node }) =>
        proofOf(working, instance, node, nowMs - this.#sinceMs.get(key)!),
      )
      .filter((proof) => typeof proof !== "string");
  }
}

/** What a plan that interrupts the primitives `ids` cannot know. */
export function* doubtsOf(
  { working, facts, checked = [] }: Snapshot,
  ids: readonly string[],
): Generator<string> {
  const assumed = instancesIn(working)
    .filter(({ instance, node }) => proofOf(working, instance, node, Infinity) === "assumed")
    .map(({ instance }) => instance.xml.id)
    .filter((id) => ids.includes(id));
  if (assumed.length > 0)
    yield `Whether clients can use ${[...new Set(assumed)].join(", ")}: without a health check, muster only watches for a failure for ${WATCH_MS / 1000} s on each node.`;
  for (const { id, agent, replicas = [] } of facts.resources) {
    if (replicas.length === 0 || !ids.includes(id)) continue;
    yield replicas.some(({ state }) => state === "unknown")
      ? `Whether the replicas of ${id} are in sync: muster cannot read that from the agent ${agent}. Check it yourself, because promoting a replica that is behind loses data.`
      : `Whether the replication of ${id} has broken since its last monitor, which found it in sync.`;
  }
  for (const { text } of checked.filter(leavesUnknown))
    yield `Whether the other nodes can run the services: ${text}.`;
}
