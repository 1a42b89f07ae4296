import type { Element } from "../xml/mod.ts";
import type { ClusterNode } from "./dc-types.ts";
import { findNodeState } from "./node-state.ts";

/**
 * Resources that members still migrate for a former DC. Any further operation would overwrite the
 * record of that, which alone tells that the service is on its target.
 */
export function stillMigrating(cib: Element, members: ClusterNode[]): Set<string> {
  const histories = members.flatMap(
    ({ uuid }) => findNodeState(cib, uuid)?.first("lrm")?.first("lrm_resources")?.elements() ?? [],
  );
  const migrating = histories.filter((history) => history.elements().some(isPendingMigration));
  return new Set(migrating.map(({ id }) => id));
}

function isPendingMigration(entry: Element): boolean {
  return entry.get("operation")?.startsWith("migrate_") === true && entry.get("op-status") === "-1";
}
