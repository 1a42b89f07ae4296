import { parseBoolean, withoutInstance } from "../../base/mod.ts";
import { historiesOf, holdersOf, lastOperation, propertiesOf, statesOf } from "../../cib/mod.ts";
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
  const elsewhere = activeElsewhere(parts);
  // The order goes to the source, and may never have reached this node.
  if (primitivesWith(cib, "allow-migrate", true).some(({ id }) => elsewhere.has(id)))
    return "a resource may be migrating to it";
  if (options.usesDlm?.()) return "it uses DLM";
  if (isLeftToAdministrator(parts, elsewhere)) return "resources are unmanaged or in maintenance";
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

/** The resources that other nodes last ran, or have just sent away. */
function activeElsewhere({ cib, lease, options }: Parts): Set<string> {
  const histories = [...statesOf(cib), ...lease.lapse.forgotten.values()]
    .filter(({ id }) => id !== String(options.nodeId))
    .flatMap((state) => historiesOf(state))
    .filter((each) => mayRun(each) || lastOperation(each)?.get("operation") === "migrate_to");
  return new Set(histories.map(({ id }) => withoutInstance(id)));
}

/** Somebody may have started such a resource here by hand, unless its only copy runs elsewhere. */
function isLeftToAdministrator(parts: Parts, elsewhere: ReadonlySet<string>): boolean {
  const { cib, options } = parts;
  if (propertiesOf(parts).get("maintenance-mode") || isInMaintenance(cib, options.nodeName))
    return true;
  const isAway = (primitive: Element): boolean =>
    elsewhere.has(primitive.id) &&
    holdersOf(primitive).every(({ name }) => name === "primitive" || name === "group");
  const isOff = (value: string): boolean => parseBoolean(value) === false;
  // No monitor would show that a resource in maintenance has been moved.
  if (resourceOptions(cib, "maintenance").some((value) => parseBoolean(value) === true))
    return true;
  if (!resourceOptions(cib, "is-managed").some(isOff)) return false;
  // The containers of a bundle are not among the primitives.
  const bundle = cib.first("configuration")?.first("resources")?.first("bundle");
  return Boolean(bundle) || !primitivesWith(cib, "is-managed", false).every(isAway);
}

/** The primitives for which this meta attribute may have this value, whatever overrides it. */
function primitivesWith(cib: Element, name: string, wanted: boolean): Element[] {
  const owners = metaPairs(cib, name)
    .filter((pair) => parseBoolean(pair.get("value") ?? "") === wanted)
    .map((pair) => pair.parent!.parent!);
  if (owners.length === 0) return [];
  if (owners.some((owner) => ["rsc_defaults", "template"].includes(owner.name)))
    return primitivesOf(cib);
  const refersToOthers = (holder: Element): boolean =>
    holder
      .elements("meta_attributes")
      .some((set) => [set, ...set.elements()].some((each) => each.has("id-ref")));
  return primitivesOf(cib).filter((primitive) =>
    holdersOf(primitive).some(
      (holder) => owners.some(({ id }) => id === holder.id) || refersToOthers(holder),
    ),
  );
}

/** All values that any resource, or the defaults, give this meta attribute. */
export function resourceOptions(cib: Element, name: string): string[] {
  return metaPairs(cib, name).flatMap((pair) => pair.get("value") ?? []);
}

function metaPairs(cib: Element, name: string): Element[] {
  return (cib.first("configuration")?.descendants("meta_attributes") ?? [])
    .flatMap((set) => set.elements("nvpair"))
    .filter((pair) => pair.get("name") === name);
}
