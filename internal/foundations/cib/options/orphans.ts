import { isTrue, parseBoolean } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { statesOf } from "../node-states.ts";
import { usualNvpairs } from "../rules/mod.ts";
import { propertiesOf, type TimedCib } from "./properties.ts";

/** False where the administrator has said that deleted resources are to run on. */
export function stopsOrphans(view: TimedCib, node: string): boolean {
  const properties = propertiesOf(view);
  if (properties.get("maintenance-mode") || !properties.get("stop-orphan-resources")) return false;
  const configuration = view.cib.first("configuration");
  const read = (holder: Element | null | undefined, set: string): Map<string, string> =>
    holder ? usualNvpairs(holder, set) : new Map();
  const defaults = read(configuration?.first("rsc_defaults"), "meta_attributes");
  const nodes = configuration?.first("nodes")?.elements("node");
  const attributes = read(
    nodes?.find((each) => each.get("uname") === node),
    "instance_attributes",
  );
  const maintenance = [defaults.get("maintenance"), attributes.get("maintenance")];
  // Before schema 3.0, that default could be a property.
  const old = read(configuration?.first("crm_config"), "cluster_property_set");
  const managed =
    defaults.get("is-managed") ?? old.get("is-managed-default") ?? old.get("is_managed_default");
  return !maintenance.some(isTrue) && parseBoolean(managed) !== false;
}

/** The same where the status counts too: a remote node is in maintenance with its connection or its driver. */
export function stopsOrphansNow(view: TimedCib, node: string): boolean {
  const [state] = statesOf(view.cib, node);
  const transient = state?.first("transient_attributes");
  const own = transient && usualNvpairs(transient, "instance_attributes").get("maintenance");
  return stopsOrphans(view, node) && ![own, state?.get("node_in_maintenance")].some(isTrue);
}
