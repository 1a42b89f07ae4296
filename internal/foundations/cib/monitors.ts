/** The monitors that `pcs resource unmanage --monitor` disables, and `manage --monitor` enables. */
import { isTrue } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";

export function monitorsOf(primitive: Element): Element[] {
  return primitive
    .elements("operations")
    .flatMap((operations) => operations.elements("op"))
    .filter((op) => op.get("name") === "monitor");
}

export function hasOnlyDisabledMonitors(primitive: Element): boolean {
  const monitors = monitorsOf(primitive);
  return monitors.length > 0 && !monitors.some((op) => isTrue(op.get("enabled") ?? "true"));
}
