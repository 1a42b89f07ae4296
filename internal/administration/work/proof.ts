/** Whether a service works where it has started, and what a job cannot know of that. */

import { primitivesOf, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { missMessage } from "../../foundations/events/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { type CheckReport, checkReportsOf, liveNodes } from "../../reports/forecast/mod.ts";
import { leavesUnknown } from "../../reports/status/mod.ts";
import { ReachWatch } from "./reach.ts";
import type { Snapshot } from "./snapshot.ts";

/** Long enough for the second run of a monitor with the usual interval of 10 s. */
export const WATCH_MS = 15_000;

interface Instance {
  key: string;
  place: { resource: string; node: string };
  /** Of the checks that its node makes. */
  reports: CheckReport[];
  /** A check has not reported: it is new, or the node is too old to make it. */
  lacksReport: boolean;
}

function instancesIn(working: WorkingSet): Instance[] {
  return working.resources
    .flatMap(primitivesOf)
    .filter(({ fenceDevice, startPending }) => !fenceDevice && !startPending)
    .flatMap((instance) =>
      liveNodes(instance).map(({ name: node }) => {
        const all = checkReportsOf(working, instance).filter((each) => each.node === node);
        return {
          key: `${instance.xml.id} ${node} ${instance.currentRole} ${all.map(({ check }) => check)}`,
          place: { resource: instance.xml.id, node },
          reports: all.filter(({ state }) => state !== "unknown"),
          lacksReport: all.some(({ state, miss }) => state === "unknown" && miss === undefined),
        };
      }),
    );
}

/** Follows the services that start, change their role or get a check after `before`. */
export class Watch {
  #sinceMs: Map<string, number>;
  /**
   * The services that were failing before the job. They need not pass, because the job may be what
   * is to repair them.
   */
  readonly #excused: Set<string>;
  readonly #watchMs: number;
  readonly #reach: ReachWatch;

  constructor(before: WorkingSet, watchMs: number = WATCH_MS) {
    const all = instancesIn(before);
    const failing = all.filter(({ reports }) => reports.some(({ state }) => state === "failing"));
    this.#sinceMs = new Map(all.map(({ key }) => [key, -Infinity]));
    this.#excused = new Set(failing.map(({ key }) => key));
    this.#watchMs = watchMs;
    this.#reach = new ReachWatch(before);
  }

  /** What the primitives `ids`, or all, have yet to prove. */
  unproved(working: WorkingSet, nowMs: number, ids?: ReadonlySet<string>): Message[] {
    const all = instancesIn(working).filter(({ place }) => ids?.has(place.resource) ?? true);
    this.#sinceMs = new Map(all.map(({ key }) => [key, this.#sinceMs.get(key) ?? nowMs]));
    const own = all.flatMap(({ key, place, reports, lacksReport }) => {
      const open = reports.find(({ state }) => state !== "passing");
      if (open !== undefined && !(open.state === "failing" && this.#excused.has(key)))
        return say("work.not-healthy", { ...place, why: missMessage(open.miss) });
      // A service can pass its check, and still die a few seconds after each start.
      const watchedMs = nowMs - this.#sinceMs.get(key)!;
      return watchedMs >= (lacksReport ? WATCH_MS : this.#watchMs)
        ? []
        : say("work.watching", place);
    });
    const isUnhealthy = own.some(({ code }) => code === "work.not-healthy");
    return isUnhealthy ? own : [...this.#reach.unproved(working, nowMs, ids), ...own];
  }
}

/** What a plan that interrupts the primitives `ids` cannot know. */
export function* doubtsOf(
  { working, facts, checked = [] }: Snapshot,
  ids: readonly string[],
): Generator<string> {
  const assumed = instancesIn(working)
    .filter(({ reports }) => reports.length === 0)
    .map(({ place }) => place.resource)
    .filter((id) => ids.includes(id));
  if (assumed.length > 0)
    yield `Whether clients can use ${[...new Set(assumed)].join(", ")}: without a health check, muster only watches for a failure for ${WATCH_MS / 1000} s on each node.`;
  const unreached = facts.resources.flatMap(({ id, reach }) =>
    ids.includes(id) && reach && (reach.state !== "reached" || reach.port === null) ? id : [],
  );
  if (unreached.length > 0)
    yield `Whether clients can reach the service through ${unreached.join(", ")}: no other node has done so. See 'muster help clouds'.`;
  const single = facts.resources.flatMap(({ id, checks = [] }) =>
    ids.includes(id) && checks.filter(({ check }) => check === "service").length === 1 ? id : [],
  );
  if (single.length > 0)
    yield `Whether ${single.join(", ")} will pass the health check on another node. The cluster does not move a service only because it answers wrongly.`;
  for (const { kind, text, resources } of checked)
    if (kind === "service-file-differs" && resources.some((id) => ids.includes(id)))
      yield `Whether this difference is harmless: ${text}.`;
  for (const { id, agent, replicas = [] } of facts.resources) {
    if (replicas.length === 0 || !ids.includes(id)) continue;
    yield replicas.some(({ state }) => state === "unknown")
      ? `Whether the replicas of ${id} are in sync: muster cannot read that from the agent ${agent}. Check it yourself, because promoting a replica that is behind loses data.`
      : `Whether the replication of ${id} has broken since its last monitor, which found it in sync.`;
  }
  for (const { text } of checked.filter(leavesUnknown))
    yield `Whether the other nodes can run the services: ${text}.`;
}
