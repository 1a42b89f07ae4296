/** The commits of ocf:muster:postgresql wait for a standby. While they have none, the database runs but does not serve. */
import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  resourceParameters,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { type Synchrony, synchronyOf } from "../../resource-agents/postgresql/mod.ts";
import { liveNodes, resourceName } from "./placement.ts";
import { goesOnAlone, holdsCommitsBack } from "./postgresql.ts";
import { type ForecastWarning, warning } from "./warnings.ts";

interface Primary {
  resource: string;
  node: Node;
  synchronous: Synchrony;
  /** Each commit needs a standby now. */
  needsStandby: boolean;
  /** Without a standby it stops needing one, once all lost nodes are fenced. Its monitor does that. */
  mayGoOnAlone: boolean;
  /** The nodes on which its standbys run. */
  standbys: Node[];
  attribute(name: string): string | undefined;
}

/** `instances` are those of one primitive. Null for another agent, and while none is promoted. */
function primaryOf(working: WorkingSet, instances: readonly Resource[]): Primary | null {
  const promoted = instances.find(
    (each) => each.currentRole === Role.promoted && liveNodes(each).length > 0,
  );
  if (promoted?.type !== "postgresql" || promoted.provider !== "muster") return null;
  const [resource, node] = [resourceName(promoted), liveNodes(promoted)[0]!];
  const attribute = (name: string): string | undefined => node.attributes.get(name);
  const parameters = resourceParameters(working, promoted, node);
  const { synchronous } = synchronyOf(parameters.get("synchronous") ?? "");
  const isOverridden = Boolean(attribute(`${resource}-not-synchronous`));
  return {
    resource,
    node,
    synchronous,
    needsStandby: synchronous !== "never" && !isOverridden && !goesOnAlone(resource, attribute),
    mayGoOnAlone: synchronous === "when-possible" && promoted.managed,
    standbys: instances.filter((each) => each !== promoted).flatMap(liveNodes),
    attribute,
  };
}

function primariesOf(working: WorkingSet): Primary[] {
  const instances = working.resources.filter(({ promotable }) => promotable).flatMap(primitivesOf);
  return [...Map.groupBy(instances, resourceName).values()].flatMap(
    (each) => primaryOf(working, each) ?? [],
  );
}

/** The agent says so at its monitor. In maintenance there is none, so the instances count too. */
export function doCommitsWait(working: WorkingSet, instances: readonly Resource[]): boolean {
  const primary = primaryOf(working, instances);
  if (primary === null) return false;
  const { resource, attribute, needsStandby, mayGoOnAlone, standbys } = primary;
  if (holdsCommitsBack(resource, attribute)) return true;
  const awaitsFencing = instances.some(({ activeOn }) => activeOn.some(({ unclean }) => unclean));
  return needsStandby && standbys.length === 0 && (awaitsFencing || !mayGoOnAlone);
}

/** For a change that begins a maintenance. */
export function* commitWarnings(before: WorkingSet, after: WorkingSet): Iterable<ForecastWarning> {
  const watched = primariesOf(before).flatMap((each) => (each.mayGoOnAlone ? each.resource : []));
  for (const { resource, needsStandby, mayGoOnAlone, standbys } of primariesOf(after))
    if (watched.includes(resource) && needsStandby && !mayGoOnAlone && standbys.length === 1)
      yield warning("commits-may-wait", { resource, node: standbys[0]!.name });
}
