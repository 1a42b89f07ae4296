/** Until a migration has ended, only its record on the source tells that the service is on the target. */

import { Ocf } from "../base/mod.ts";
import { historiesOf, MAY_RUN, statesOf } from "../cib/mod.ts";
import { Element, xpathLiteral } from "../xml/mod.ts";
import type { CibChange, ClusterNode, HistoryResult } from "./dc-types.ts";
import type { GraphAction } from "./graph.ts";
import { lastOperation, showsStopped } from "./left-running.ts";
import { nodeStatePath, nodeStateUpdate } from "./node-state.ts";

/** Its `migrate_to` does nothing on the target. */
const CONNECTION = "remote";

/** Resources that still migrate for a former DC. Any further operation would overwrite that record. */
export function stillMigrating(cib: Element, members: ClusterNode[], dcUuid: string): Set<string> {
  const goesOn = (state: Element, entry: Element): boolean => {
    if (state.get("remote_node") !== "true") return members.some(({ uuid }) => uuid === state.id);
    // One of our own was left pending by a lost connection: no result will come.
    return state.get("in_ccm") === "true" && !entry.get("transition-key")?.endsWith(dcUuid);
  };
  const migrating = statesOf(cib).flatMap((state) =>
    historiesOf(state).filter((history) =>
      history.elements().some((entry) => isPendingMigration(entry) && goesOn(state, entry)),
    ),
  );
  return new Set(migrating.map(({ id }) => id));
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

  note(cib: Element): void {
    for (const migration of statesOf(cib).flatMap(migrationsFrom)) this.#keep(migration);
  }

  #keep(migration: Migration): void {
    const { resource, source, target } = migration;
    this.#targets.set(`${source} ${resource}`, migration);
    this.#expected.set(`${target} ${resource}`, migration);
  }

  /** The source may be lost before its record is in the CIB. */
  ordered({ node, resource, parameters }: GraphAction): void {
    const target = parameters["CRM_meta_migrate_target"];
    if (node === null || resource === null || target === undefined) return;
    if (resource.type !== CONNECTION)
      this.#keep({ resource: resource.id, source: node, target, pending: true });
  }

  /** A target that was away while the source was stopped tells on its return that it runs nothing. */
  reprobeAfterJoin(cib: Element): CibChange[] {
    return [...this.#expected.values()]
      .filter((migration) => !isOnRecord(cib, migration))
      .flatMap(({ resource, target }) => reprobe(cib, resource, new Set([target])));
  }

  /** A fenced source loses its history and is not probed: the changes that have its targets probed. */
  reprobeAfterFencing(source: string, cib: Element): CibChange[] {
    this.note(cib);
    const prefix = `${source} `;
    const keys = new Set([...this.#targets.keys(), ...this.#unsettled.keys()]);
    return [...keys]
      .filter((key) => key.startsWith(prefix))
      .flatMap((key) => reprobe(cib, key.slice(prefix.length), this.#targetsOf(key)));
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
    return reprobe(cib, resource, targets);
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
  resource: string;
  source: string;
  target: string;
  pending: boolean;
}

function migrationsFrom(state: Element): Migration[] {
  return historiesOf(state).flatMap((history) => {
    const last = lastOperation(history);
    const target = last?.get("operation") === "migrate_to" ? last.get("migrate_target") : null;
    return target === null || history.get("type") === CONNECTION
      ? []
      : [
          {
            resource: history.id,
            source: state.get("uname") ?? "",
            target,
            pending: isPendingMigration(last!),
          },
        ];
  });
}

function isOnRecord(cib: Element, { resource, source, target }: Migration): boolean {
  const recorded = statesOf(cib, source).flatMap(migrationsFrom);
  return recorded.some((each) => each.resource === resource && each.target === target);
}

/** Empties the histories that say that the service is not there. The mark has it probed where probes are off. */
function reprobe(cib: Element, resource: string, targets: Set<string>): CibChange[] {
  return [...targets].flatMap((name): CibChange[] => {
    const [state] = statesOf(cib, name);
    const [history] = state === undefined ? [] : historiesOf(state, resource);
    const last = history && lastOperation(history);
    if (history === undefined || last === undefined || !showsStopped(last)) return [];
    const xpath = `${nodeStatePath({ name })}//lrm_resource[@id=${xpathLiteral(resource)}]`;
    const marked = new Element("lrm_resource", history.attributes.slice()).set(MAY_RUN, "true");
    const lrm = new Element("lrm", { id: state!.id }, [new Element("lrm_resources", {}, [marked])]);
    const input = nodeStateUpdate({ uuid: state!.id, name }, {}, "reprobe", [lrm]);
    return [
      { operation: "delete", scope: "status", xpath },
      { operation: "modify", scope: "status", input, allowCreate: true },
    ];
  });
}

function isPendingMigration(entry: Element): boolean {
  return entry.get("operation")?.startsWith("migrate_") === true && entry.get("op-status") === "-1";
}
