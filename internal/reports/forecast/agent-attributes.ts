/** Node attributes that agents keep, and that a copy therefore cannot follow. */

import {
  type Node,
  primitivesOf,
  type Resource,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { parametersOn } from "../crm-output/mod.ts";
import { resourceName } from "./placement.ts";
import type { ForecastStep } from "./types.ts";

/** A sentence for each service with a location rule that goes by an agent which these steps touch. */
export function* attributeDoubts(
  before: WorkingSet,
  after: WorkingSet,
  steps: readonly ForecastStep[],
): Iterable<string> {
  const primitives = [...before.resources, ...after.resources].flatMap(primitivesOf);
  const byName = Map.groupBy(primitives, resourceName);
  for (const step of steps) {
    const [versions, node] = [byName.get(step.resource ?? ""), after.nodesByName.get(step.node)];
    if (step.anyway || versions === undefined || !node?.online || node.standby) continue;
    // The command may give the attribute another name.
    for (const attribute of new Set(versions.flatMap((each) => attributeOf(each, node) ?? [])))
      for (const service of goingBy(after, attribute))
        yield `Whether ${service} stops, starts or moves: its location rule depends on node attribute ${attribute}, which ${step.resource} sets only while it runs.`;
  }
}

/** The resource that would set an attribute which a node lacks. */
export function awaitedSetter(working: WorkingSet, node: Node, attribute: string): string | null {
  if (node.attribute(attribute) != null) return null;
  const primitives = working.resources.flatMap(primitivesOf);
  const setter = primitives.find((each) => attributeOf(each, node) === attribute);
  return setter === undefined ? null : resourceName(setter);
}

/** Those that the agents which run on a node have yet to set. */
export function awaitedAttributes(node: Node): string[] {
  const names = node.active.flatMap((each) => attributeOf(each, node) ?? []);
  return names.filter((name) => node.attribute(name) == null);
}

/** What the agent sets one of these attributes to while all is well. */
export function healthyValue(node: Node, attribute: string): string {
  const parameters = parametersOn(
    node.active.find((each) => attributeOf(each, node) === attribute)!,
    node,
  );
  const hosts = (parameters.get("host_list") ?? "").trim().split(/\s+/).length;
  return (
    parameters.get("active_value") ?? String(hosts * (Number(parameters.get("multiplier")) || 1))
  );
}

function attributeOf(resource: Resource, node: Node): string | null {
  const parameter = (name: string) => parametersOn(resource, node).get(name);
  switch (resource.type) {
    case "ping":
      return parameter("name") ?? "pingd";
    case "ifspeed":
      return parameter("name") ?? "ifspeed";
    case "ethmonitor":
      return parameter("name") ?? `ethmonitor-${parameter("interface")}`;
    case "attribute":
      return parameter("name") ?? `opa-${resourceName(resource)}`;
    default:
      return null;
  }
}

function goingBy({ cib }: WorkingSet, attribute: string): string[] {
  const locations = cib.first("configuration")?.first("constraints")?.elements("rsc_location");
  return (locations ?? [])
    .filter((location) =>
      [...location.walk()].some(
        (part) => (part.get("attribute") ?? part.get("score-attribute")) === attribute,
      ),
    )
    .map((location) => location.get("rsc") ?? `the resource of constraint '${location.id}'`);
}

/** A demotion is recorded with the new parameters, so a decision right after it sees no change. */
export function* restartDoubts(node: Node, demoted: string): Iterable<string> {
  const instance = node.active.find((each) => each.nameInHistory === demoted);
  if (instance?.assignedTo !== node) return;
  if (instance.actions.some(({ reason }) => reason?.kind === "definition-changed"))
    yield `Whether ${demoted} restarts on ${node.name}: if its agent changes the promotion score during the demotion, the instance keeps its old parameters until you run 'pcs resource restart'.`;
}
