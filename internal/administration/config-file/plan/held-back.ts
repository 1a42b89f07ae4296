/** The resources that are down only because they depend on one that was disabled on purpose. */
import type { LocalTime } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { ClusterCopy } from "../../../reports/forecast/mod.ts";
import { curedIn, factsOf, resourcesDown } from "../../../reports/status/mod.ts";

/** Their ids. They would run if all resources were enabled, and otherwise would not. */
export function heldBackByDisabled(cib: Element, time: LocalTime): string[] {
  const enabled = new ClusterCopy(cib, time);
  const { resources } = factsOf(enabled.original, "");
  const disabled = resources.filter((each) => each.disabled || each.keptUnpromoted);
  if (disabled.length === 0) return [];
  for (const pair of enabled.cib.ensure("configuration").descendants("nvpair"))
    if (pair.get("name") === "target-role") pair.remove();
  // A resource is often disabled because it fails.
  for (const { id } of disabled) enabled.clearFailures({ resource: id });
  return curedIn(enabled, new ClusterCopy(cib, time, enabled.original), (copy) => {
    copy.settle();
    return resourcesDown(copy.cib, time).down;
  });
}
