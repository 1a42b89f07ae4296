/** The suffixes of events, as in `cut:primary`. They are looked up once, when a sequence begins. */
import type { Overview } from "../../../internal/reports/status/mod.ts";
import { type Cluster, nodesOf } from "./clusters.ts";
import type { Target } from "./events/event.ts";
import { runsOn, SERVICES, type Service } from "./services.ts";
import type { World } from "./world.ts";

/** The suffixes that stand for machines whatever runs where. A node's name is one too. */
const FIXED: Record<string, (cluster: Cluster) => string[]> = {
  all: nodesOf,
  remote: ({ remotes = [] }) => remotes.slice(-1),
  arbitrator: ({ arbitrator }) => (arbitrator ? [arbitrator] : []),
  spare: ({ spare }) => (spare ? [spare] : []),
};

const serviceOf = (suffix: string): Service | undefined =>
  SERVICES.find(({ name }) => name === (suffix === "primary" ? "database" : suffix));

/** As in `all-but-primary`. */
const ALL_BUT = /^all-but-(.*)/;

export function hasTarget(cluster: Cluster, suffix: string): boolean {
  if (ALL_BUT.test(suffix)) return true;
  if (suffix === "host") return cluster.remotes !== undefined;
  const service = serviceOf(suffix === "standby" ? "primary" : suffix);
  if (service !== undefined) return runsOn(service, cluster);
  const nodes = FIXED[suffix]?.(cluster) ?? nodesOf(cluster).filter((node) => node === suffix);
  return suffix === "dc" || nodes.length > 0;
}

export const placeOf = ({ id }: Service, { services }: Overview): string | undefined =>
  services.find(({ name }) => name === id)?.servesOn[0];

/** The member that has the connection to the remote node of the suffix `remote`. */
const hostOf = ({ remotes }: Cluster, { resources }: Overview): string | undefined =>
  resources.find(({ id }) => id === remotes?.at(-1))?.instances[0]?.node;

export function targetOf(world: World, suffix: string, status: Overview): Target {
  const spared = ALL_BUT.exec(suffix)?.[1];
  if (spared !== undefined) {
    const { cluster } = world;
    const survivor = targetOf(world, cluster.isStateless ? "web" : spared, status);
    const all = [...cluster.members, cluster.arbitrator ?? []].flat();
    const nodes = all.filter((node) => node !== survivor.node);
    return { ...survivor, nodes, node: nodes[0]! };
  }
  const isStandby = suffix === "standby";
  const wanted = serviceOf(isStandby ? "primary" : suffix)?.name;
  const service = world.services.find(({ name }) => name === wanted) ?? world.services[0]!;
  const place = placeOf(service, status)!;
  const others = world.nodesOf(service).filter((node) => node !== place);
  // Each move takes the next node, so that a service visits all of them.
  const other = others.find((node) => node > place) ?? others[0]!;
  const byRole = { dc: status.dc, host: hostOf(world.cluster, status), standby: other };
  const named = byRole[suffix as keyof typeof byRole] ?? (serviceOf(suffix) ? place : suffix);
  const nodes = FIXED[suffix]?.(world.cluster) ?? [named];
  return { nodes, node: nodes[0]!, service, other };
}
