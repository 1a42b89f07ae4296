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
import { goesOnAlone, holdsCommitsBack, measuredStandby } from "./postgresql.ts";
import type { Duration, ForecastOutage } from "./types.ts";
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

/** The promotion scores, as node and attribute, that the agent would withdraw if this node were lost, because its standbys lack commits. */
export function scoresLostWith(working: WorkingSet, lost: string): [node: string, name: string][] {
  return primariesOf(working).flatMap(({ resource, node, synchronous, standbys, attribute }) => {
    const isIrreplaceable =
      goesOnAlone(resource, attribute) ||
      (synchronous === "never" &&
        standbys.every((each) => stateOf(resource, each)?.state === "behind"));
    return node.name === lost && isIrreplaceable
      ? standbys.map(({ name }): [string, string] => [name, `master-${resource}`])
      : [];
  });
}

function stateOf(resource: string, standby: Node): ReturnType<typeof measuredStandby> {
  return measuredStandby(resource, (name) => standby.attributes.get(name));
}

function connected({ resource, standbys }: Primary): Node[] {
  return standbys.filter((each) => stateOf(resource, each)?.hindrance?.step !== "disconnected");
}

/**
 * Adds the times in which a primary is left without a standby. One that may go on alone does so at once after a standby's stop,
 * but after its loss only when `fencedAt` says. Any other waits for good.
 */
export function withWaitingCommits(
  outages: ForecastOutage[],
  [before, after]: [WorkingSet, WorkingSet],
  silenced: ReadonlySet<string>,
  fencedAt: ReadonlyMap<string, Duration>,
): ForecastOutage[] {
  const served = primariesOf(before).filter(
    (each) => each.needsStandby && connected(each).length > 0,
  );
  const waits = (served.length === 0 ? [] : primariesOf(after)).flatMap(
    (primary): ForecastOutage[] => {
      const { resource, node, needsStandby, mayGoOnAlone } = primary;
      const earlier = served.find((each) => each.resource === resource);
      if (earlier === undefined || !needsStandby || connected(primary).length > 0) return [];
      const from = earlier.node.name;
      const wait = {
        resource,
        part: "promoted",
        from,
        to: null,
        duration: null,
        commitsWait: true,
      } as const;
      if (!mayGoOnAlone) return [wait];
      const lost = earlier.standbys.find(({ name }) => silenced.has(name));
      if (lost === undefined || from !== node.name) return [];
      const duration = fencedAt.get(lost.name);
      if (duration !== undefined) return [{ ...wait, to: from, duration }];
      return after.nodesByName.get(lost.name)?.unclean ? [wait] : [];
    },
  );
  const isCovered = ({ resource, part }: ForecastOutage): boolean =>
    part === "promoted" && waits.some((each) => each.resource === resource);
  return [...outages.filter((each) => !isCovered(each)), ...waits];
}

/** For a change that begins a maintenance. */
export function* commitWarnings(before: WorkingSet, after: WorkingSet): Iterable<ForecastWarning> {
  const watched = primariesOf(before).flatMap((each) => (each.mayGoOnAlone ? each.resource : []));
  for (const { resource, needsStandby, mayGoOnAlone, standbys } of primariesOf(after))
    if (watched.includes(resource) && needsStandby && !mayGoOnAlone && standbys.length === 1)
      yield warning("commits-may-wait", { resource, node: standbys[0]!.name });
}
