import { parseBoolean, withoutInstance } from "../../base/mod.ts";
import { holdersOf, lastOperation, propertiesOf } from "../../cib/mod.ts";
import { showsStopped } from "../../controller/mod.ts";
import type { Element } from "../../xml/mod.ts";
import type { Parts } from "../parts.ts";
import { isInMaintenance } from "../watched-services.ts";

/** Why something may run on this node; null if it is certain that nothing does. */
export function doubtOf(parts: Parts): string | null {
  const { cib, executor, options } = parts;
  const histories = executor.local.history().descendants("lrm_resource");
  const running = executor.local.services[0] ?? histories.find(mayRun)?.id;
  if (running !== undefined) return `${running} has not stopped`;
  // A next DC may repeat a stop that has succeeded.
  const busy = executor
    .busy()
    .find(
      ({ agent, action, inBackground }) =>
        agent.class !== "stonith" && action !== "stop" && !inBackground,
    );
  if (busy !== undefined) return `an operation on ${busy.resource} is under way`;
  // The order goes to the source, and may never have reached this node.
  if (resourceOptions(cib, "allow-migrate").some((value) => parseBoolean(value) === true))
    return "a resource may be migrating to it";
  if (options.usesDlm?.()) return "it uses DLM";
  if (isLeftToAdministrator(parts)) return "resources are unmanaged or in maintenance";
  const known = new Set(histories.map(({ id }) => withoutInstance(id)));
  const unknown = primitivesOf(cib).find(
    (primitive) =>
      options.forcedStarts?.has(primitive.id) ||
      (!known.has(primitive.id) && needsProbe(parts, primitive)),
  );
  return unknown === undefined ? null : `the state of ${unknown.id} is not known`;
}

function mayRun(history: Element): boolean {
  const last = lastOperation(history);
  return history.get("class") !== "stonith" && (last === undefined || !showsStopped(last));
}

function primitivesOf(cib: Element): Element[] {
  return cib.first("configuration")?.first("resources")?.descendants("primitive") ?? [];
}

/** What is in a bundle runs only in its containers, and a constraint can say that a resource is never here. */
function needsProbe({ cib, options }: Parts, primitive: Element): boolean {
  if (primitive.get("class") === "stonith" || primitive.parent?.name === "bundle") return false;
  const locations =
    cib.first("configuration")?.first("constraints")?.elements("rsc_location") ?? [];
  return !locations.some(
    (location) =>
      location.get("resource-discovery") === "never" &&
      location.get("node") === options.nodeName &&
      holdersOf(primitive).some(({ id }) => id === location.get("rsc")),
  );
}

/** Somebody may have started such a resource by hand. Any such setting counts, whatever overrides it. */
function isLeftToAdministrator(parts: Parts): boolean {
  const { cib, options } = parts;
  if (propertiesOf(parts).get("maintenance-mode") || isInMaintenance(cib, options.nodeName))
    return true;
  return (
    resourceOptions(cib, "is-managed").some((value) => parseBoolean(value) === false) ||
    resourceOptions(cib, "maintenance").some((value) => parseBoolean(value) === true)
  );
}

/** All values that any resource, or the defaults, give this meta attribute. */
export function resourceOptions(cib: Element, name: string): string[] {
  return (cib.first("configuration")?.descendants("meta_attributes") ?? [])
    .flatMap((set) => set.elements("nvpair"))
    .flatMap((pair) => (pair.get("name") === name ? (pair.get("value") ?? []) : []));
}
