/** Until a migration has ended, only its record on the source tells that the service is on the target. */

import { Ocf } from "../../foundations/base/mod.ts";
import { historiesOf, isPending, lastOperation, statesOf } from "../../foundations/cib/mod.ts";
import { type Element, xpathLiteral } from "../../foundations/xml/mod.ts";
import type { CibChange, ClusterNode, HistoryResult } from "./dc-types.ts";
import type { GraphAction } from "./graph.ts";
import { isPendingOnce, showsStopped } from "./left-running.ts";
import { mayRunChange, nodeStatePath, type RecordedResource, recordedAgent } from "./node-state.ts";
import { parseTransitionKey } from "./transition-key.ts";

/** Its `migrate_to` does nothing on the target. */
const CONNECTION = "remote";

/** A DC's time since the members last joined. What it asked for before, it may have given up in a split. */
export interface Term {
  uuid: string;
  firstTransition: number;
}

/** Resources that still migrate for a former DC. Any further operation would overwrite that record. */
export function stillMigrating(cib: Element, members: ClusterNode[], term: Term): Set<string> {
  const goesOn = (state: Element, entry: Element): boolean => {
    if (state.get("remote_node") !== "true") return members.some(({ uuid }) => uuid === state.id);
    return goesOnRemotely(state, entry, term);
  };
  const migrating = statesOf(cib).flatMap((state) =>
    historiesOf(state).filter((history) =>
      history.elements().some((entry) => isPendingMigration(entry) && goesOn(state, entry)),
    ),
  );
  return new Set(migrating.map(({ id }) => id));
}

/** Remote nodes on which a former DC's operation is under way. A move of their connection would give it up. */
export function stillBusy(cib: Element, term: Term): Set<string> {
  const isBusy = (state: Element): boolean =>
    state
      .descendants("lrm_rsc_op")
      .some((entry) => isPendingOnce(entry) && goesOnRemotely(state, entry, term));
  const remotes = statesOf(cib).filter((state) => state.get("remote_node") === "true");
  return new Set(remotes.filter(isBusy).map(({ id }) => id));
}

/** One of this term was left pending by a lost connection: no result will come. */
function goesOnRemotely(state: Element, entry: Element, term: Term): boolean {
  const key = parseTransitionKey(entry.get("transition-key") ?? "");
  const isOwn = key?.uuid === term.uuid && key.transition >= term.firstTransition;
  return state.get("in_ccm") === "true" && !isOwn;
}

/**
 * Keeps where services were migrating to: a cleanup, a fencing, or a new engine or connection erases the
 * source's history. Every member keeps it, as each may be the next DC.
 */
export class MigrationTargets {
  /** By source and resource. */
  readonly #targets = new Map<string, Migration>();
  /** The same where the service was still found on its source: a hypervisor goes on without the agent. */
  readonly #unsettled = new Map<string, Set<string>>();
  /** By target and resource, until something is done or found there. */
  readonly #expected = new Map<string, Migration>();
  /** By id: a target may have no history that names the agent. */
  readonly #resources = new Map<string, RecordedResource>();

  note(cib: Element): void {
    for (const migration of statesOf(cib).flatMap(migrationsFrom)) this.#keep(migration);
  }

  #keep(migration: Migration): void {
    const { resource, source, target } = migration;
    if (resource.type === CONNECTION) return;
    this.#resources.set(resource.id, resource);
    this.#targets.set(`${source} ${resource.id}`, migration);
    this.#expected.set(`${target} ${resource.id}`, migration);
  }

  /** The source may be lost before its record is in the CIB. */
  ordered({ node, resource, parameters }: GraphAction): void {
    const target = parameters["CRM_meta_migrate_target"];
    if (node === null || resource === null || target === undefined) return;
    this.#keep({ resource, source: node, target, pending: true });
  }

  /** A target that was away while the source was stopped tells on its return that it runs nothing. */
  reprobeAfterJoin(cib: Element): CibChange[] {
    return [...this.#expected.values()]
      .filter((migration) => !isOnRecord(cib, migration))
      .flatMap(({ resource, target }) => reprobe(cib, resource, target));
  }

  /** A fenced source loses its history and is not probed: by resource, the changes that have its targets probed. */
  reprobeAfterFencing(source: string, cib: Element): Map<string, CibChange[]> {
    this.note(cib);
    const sought = new Map<string, CibChange[]>();
    for (const id of this.#resources.keys()) {
      const changes = this.#reprobe(cib, id, this.#targetsOf(`${source} ${id}`));
      if (changes.length > 0) sought.set(id, changes);
    }
    return sought;
  }

  /** Nothing leaves a guest that was stopped. One that does not boot is fenced again and again. */
  forgetSource(guest: string): void {
    for (const id of this.#resources.keys()) {
      this.#targets.delete(`${guest} ${id}`);
      this.#unsettled.delete(`${guest} ${id}`);
    }
  }

  #targetsOf(key: string): Set<string> {
    const targets = new Set(this.#unsettled.get(key));
    const latest = this.#targets.get(key);
    return latest === undefined ? targets : targets.add(latest.target);
  }

  /** When the service may have left its source unseen: the changes that have its targets probed too. */
  reprobeAfter(result: HistoryResult, cib: Element): CibChange[] {
    const { node, resource, task, intervalMs, rc } = result;
    if (task === "migrate_to") this.note(cib);
    const key = `${node} ${resource}`;
    if (task === "stop") this.#noteOvertaken(key);
    if (rc === Ocf.none) return [];
    if (intervalMs === 0) this.#noteArrival(key, task, cib);
    if (task === "migrate_to") {
      if (rc === Ocf.ok) this.#unsettled.delete(key);
      return [];
    }
    const probed = task === "monitor" && intervalMs === 0;
    const targets = new Set(this.#unsettled.get(key));
    const target = this.#targets.get(key)?.target;
    this.#targets.delete(key);
    if (target !== undefined && task === "monitor") targets.add(target);
    const gone = task === "stop" || (probed && rc === Ocf.notRunning);
    if (gone) this.#unsettled.delete(key);
    else if (targets.size > 0) this.#unsettled.set(key, targets);
    const failed = task === "monitor" && rc !== Ocf.ok && (probed || target !== undefined);
    if (!gone && !failed) return [];
    return this.#reprobe(cib, resource, targets);
  }

  #reprobe(cib: Element, id: string, targets: Set<string>): CibChange[] {
    return [...targets].flatMap((name) => reprobe(cib, this.#resources.get(id)!, name));
  }

  /** While the migration goes on, a probe of its target proves nothing. */
  #noteArrival(key: string, task: string, cib: Element): void {
    const migration = this.#expected.get(key);
    if (migration !== undefined && !(task === "monitor" && isOnRecord(cib, migration)))
      this.#expected.delete(key);
  }

  /** A new driver may be asked for a stop while the migration goes on, whose record it overwrites. */
  #noteOvertaken(key: string): void {
    const migration = this.#targets.get(key);
    if (migration?.pending)
      this.#unsettled.set(key, new Set(this.#unsettled.get(key)).add(migration.target));
  }
}

interface Migration {
  resource: RecordedResource;
  source: string;
  target: string;
  pending: boolean;
}

function migrationsFrom(state: Element): Migration[] {
  const source = state.get("uname") ?? "";
  return historiesOf(state).flatMap((history) => {
    const last = lastOperation(history);
    const target = last?.get("operation") === "migrate_to" ? last.get("migrate_target") : null;
    if (target === null) return [];
    const resource = { id: history.id, ...recordedAgent(history) };
    return [{ resource, source, target, pending: isPendingMigration(last!) }];
  });
}

function isOnRecord(cib: Element, { resource, source, target }: Migration): boolean {
  const recorded = statesOf(cib, source).flatMap(migrationsFrom);
  return recorded.some((each) => each.resource.id === resource.id && each.target === target);
}

/** Empties a history that says that the service is not there. The mark has it probed where probes are off. */
function reprobe(cib: Element, resource: RecordedResource, name: string): CibChange[] {
  const [state] = statesOf(cib, name);
  if (state === undefined || !overlooks(state, resource.id)) return [];
  const xpath = `${nodeStatePath({ name })}//lrm_resource[@id=${xpathLiteral(resource.id)}]`;
  return [
    { operation: "delete", scope: "status", xpath },
    mayRunChange({ uuid: state.id, name }, resource, "reprobe"),
  ];
}

function overlooks(state: Element, resource: string): boolean {
  const [history] = historiesOf(state, resource);
  // A node that is away is seen to when it joins.
  if (history === undefined) return !/^(0|false)$/.test(state.get("in_ccm") ?? "0");
  const last = lastOperation(history);
  return last !== undefined && showsStopped(last);
}

function isPendingMigration(entry: Element): boolean {
  return entry.get("operation")?.startsWith("migrate_") === true && isPending(entry);
}
