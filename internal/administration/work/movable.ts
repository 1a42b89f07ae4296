/** What planned work moves in order to move a service. */

import type { Node, WorkingSet } from "../../engine/scheduler/mod.ts";
import type { JobBan, Service } from "../../foundations/cib/mod.ts";

/** A resource or group that runs on one node, or the promoted role of a clone. */
export interface Movable {
  id: string;
  promoted: boolean;
}

/** The whole of a service that runs on one node, the promoted role of a replicated one, and the addresses of one that runs on all. */
export function movablesOf({ resourcesById }: WorkingSet, service: Service): Movable[] {
  const { kind, main, attached } = service;
  // A member moves with its whole group.
  const top = resourcesById.get(main)?.top().id ?? main;
  if (kind !== "cloned") return [{ id: top, promoted: kind === "replicated" }];
  return attached
    .filter(({ id, role }) => role === "address" && resourcesById.get(id)?.isClone === false)
    .map(({ id }) => ({ id, promoted: false }));
}

/** Keeps it to these nodes. A bundle's service is promoted on a replica's own node, so a ban has to name that. */
export function keptTo(
  { nodes }: WorkingSet,
  { id, promoted }: Movable,
  allowed: readonly string[],
): JobBan {
  const isReplica = ({ isBundle, connection }: Node): boolean =>
    isBundle &&
    connection?.top(true).id === id &&
    connection.launcher?.activeOn.some(({ name }) => allowed.includes(name)) === true;
  const replicas = promoted ? nodes.filter(isReplica).map(({ name }) => name) : [];
  return { resource: id, promoted, except: [...allowed, ...replicas] };
}
