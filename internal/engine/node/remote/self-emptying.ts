/** Whether a remote node may stop its services by itself when it has lost the cluster. Its host and the forecast both use this. */
import { isTrue, withoutInstance } from "../../../foundations/base/mod.ts";
import {
  connectsToRemote,
  historiesOf,
  holdersOf,
  propertiesOf,
  type TimedCib,
  usualNvpairs,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { findNodeState, showsRunning, stopsWithoutQuorum } from "../../controller/mod.ts";
import { isInMaintenance, isManaged } from "../watched-services.ts";
import { inMaintenance } from "./state.ts";

/** Of the watchdog's timeout, this share is left to the next host to connect. The stops have the rest. */
export const GRACE_SHARE = 0.4;

/** OpenStack takes the fencing of a compute node for the end of instances that the cluster does not know. */
const EVACUATING = /^fence_(compute|evacuate)$/;

export interface EmptyingObstacle {
  kind: "policy" | "not-stopped" | "migration" | "remote";
  resources: string[];
}

/** Null if nothing speaks against it. */
export function emptyingObstacle(view: TimedCib, node: string): EmptyingObstacle | null {
  if (!stopsWithoutQuorum(propertiesOf(view).get("no-quorum-policy")))
    return { kind: "policy", resources: [] };
  const running = runningOn(view.cib, node);
  if (isHandsOff(view, node)) return { kind: "not-stopped", resources: running };
  const unmanaged = unmanagedOn(view, node);
  if (unmanaged.length > 0) return { kind: "not-stopped", resources: unmanaged };
  const primitives =
    view.cib.first("configuration")?.first("resources")?.descendants("primitive") ?? [];
  const migrants = primitives.filter(
    (each) => !connectsToRemote(each) && isTrue(metaOf(each, "allow-migrate")),
  );
  if (migrants.length > 0) return { kind: "migration", resources: migrants.map(({ id }) => id) };
  const devices = primitives.filter((each) =>
    EVACUATING.test(holdersOf(each)[0].get("type") ?? ""),
  );
  // A bundle's parts are no primitives.
  const needsCluster = (id: string): boolean => {
    const primitive = primitives.find((each) => each.id === id);
    if (primitive === undefined || primitive.ancestor("master") !== null) return true;
    const isOn = (name: string): boolean => isTrue(metaOf(primitive, name));
    return isOn("promotable") || isOn("notify") || metaOf(primitive, "remote-node") !== null;
  };
  const resources = [...devices.map(({ id }) => id), ...running.filter(needsCluster)];
  return resources.length === 0 ? null : { kind: "remote", resources };
}

/** The administrator may start and stop anything there. */
export function isHandsOff(view: TimedCib, node: string): boolean {
  return (
    inMaintenance(findNodeState(view.cib, node)) ||
    isInMaintenance(view.cib, node) ||
    propertiesOf(view).get("maintenance-mode")
  );
}

export function runningOn(cib: Element, node: string): string[] {
  const state = findNodeState(cib, node);
  const histories = state === null ? [] : historiesOf(state).filter(showsRunning);
  return histories.map(({ id }) => withoutInstance(id));
}

/** Without what has been deleted, which is being stopped. */
export function unmanagedOn(view: TimedCib, node: string): string[] {
  return runningOn(view.cib, node).filter(
    (id) =>
      view.cib.first("configuration")?.byId(id, "primitive") != null && !isManaged(view, node, id),
  );
}

function metaOf(primitive: Element, name: string): string | null {
  const defaults = primitive.ancestor("configuration")?.first("rsc_defaults") ?? [];
  for (const holder of [holdersOf(primitive), defaults].flat()) {
    const value = usualNvpairs(holder, "meta_attributes").get(name);
    if (value !== undefined) return value;
  }
  return null;
}
