import { isTrue, parseBoolean, withoutInstance } from "../../foundations/base/mod.ts";
import {
  holdersOf,
  propertiesOf,
  statesOf,
  type TimedCib,
  transientPairsOf,
  usualNvpairs,
} from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { failurePattern } from "../attributes/mod.ts";

/**
 * Whether a resource may be monitored early or probed unasked. Not with `muster-watch=false`, nor
 * while the administrator is free to start and stop the service by hand.
 */
export function isWatched(view: TimedCib, node: string, resource: string): boolean {
  return isManaged(view, node, resource, ["muster-watch"]);
}

/** False in every kind of maintenance, and if one of the meta attributes `needed` is turned off. */
export function isManaged(
  view: TimedCib,
  node: string,
  resource: string,
  needed: string[] = [],
): boolean {
  const configuration = view.cib.first("configuration");
  const primitive = configuration?.first("resources")?.byId(withoutInstance(resource), "primitive");
  if (primitive == null || propertiesOf(view).get("maintenance-mode")) return false;
  if (isInMaintenance(view.cib, node)) return false;
  const metas = [...holdersOf(primitive), configuration?.first("rsc_defaults")].flatMap((holder) =>
    holder ? [usualNvpairs(holder, "meta_attributes")] : [],
  );
  const isOff = (name: string): boolean =>
    parseBoolean(metas.find((meta) => meta.has(name))?.get(name)) === false;
  return (
    !["is-managed", ...needed].some(isOff) && !metas.some((meta) => isTrue(meta.get("maintenance")))
  );
}

/** Whether the resource has a fail count on any node. */
export function hasFailedBefore(cib: Element, resource: string): boolean {
  const pattern = failurePattern({ resource });
  return statesOf(cib)
    .flatMap(transientPairsOf)
    .some((pair) => pattern.test(pair.get("name") ?? ""));
}

export function isInMaintenance(cib: Element, node: string): boolean {
  const entries = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
  return [
    ...entries.filter((entry) => entry.get("uname") === node),
    ...statesOf(cib, node).flatMap((state) => state.first("transient_attributes") ?? []),
  ].some((holder) => isTrue(usualNvpairs(holder, "instance_attributes").get("maintenance")));
}
