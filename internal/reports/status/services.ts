/** What is true of each service now. `foundations/cib/services.ts` says which resources make one. */
import type { Service } from "../../foundations/cib/mod.ts";
import type { Facts, Instance, ResourceState, ServiceState } from "./model.ts";
import { isSteady, serves } from "./resources.ts";

type Known = Pick<Facts, "resources">;

/** The resources with these ids, and those in such a group, clone or bundle. */
export function partsOf({ resources }: Known, ids: readonly string[]): ResourceState[] {
  return resources.filter(({ id, parents }) => [id, ...parents].some((each) => ids.includes(each)));
}

/** Where one of these resources is active, or with `promoted`, where one has that role. */
export function nodesOf(parts: readonly ResourceState[], promoted = false): string[] {
  const counts = ({ state }: Instance): boolean => !promoted || state === "promoted";
  const instances = parts.flatMap((part) => part.instances).filter(counts);
  return [...new Set(instances.map(({ node }) => node))].sort();
}

/** The disabled resource that keeps this one stopped: itself, its parent, or one that it cannot run without. */
export function stoppedBy({ resources }: Known, part: ResourceState): string | undefined {
  if (part.keptUnpromoted) return undefined;
  const chain = new Set([part]);
  for (const { disabled, disabledBy, id, waitsFor } of chain) {
    if (disabled) return disabledBy ?? id;
    if (waitsFor) for (const each of resources) if (waitsFor.includes(each.id)) chain.add(each);
  }
  return undefined;
}

/** For many services at once, which spares a search through all resources for each. */
export function serviceStates(known: Known, services: readonly Service[]): ServiceState[] {
  const byTop = Map.groupBy(known.resources, ({ id, parents }) => parents[0] ?? id);
  return services.map((service) => {
    const tops = [service.main, ...service.attached.map(({ id }) => id)];
    return serviceState(
      known,
      service,
      tops.flatMap((id) => byTop.get(id) ?? []),
    );
  });
}

export function serviceState(
  known: Known,
  service: Service,
  parts: ResourceState[] = partsOf(known, service.resources),
): ServiceState {
  const { name, kind } = service;
  const among = (...ids: string[]): ResourceState[] => partsOf({ resources: parts }, ids);
  const [main, programs] = [among(service.main), among(...service.programs)];
  const addresses = service.addresses.map((each) => ({ ...each, nodes: nodesOf(among(each.id)) }));
  const [nodes, promoted] = [nodesOf(main), nodesOf(main, true)];
  const { judged, rests } = judgedParts(known, parts, programs);
  const addressNodes = [...new Set(addresses.flatMap((each) => each.nodes))].sort();
  const clientNodes = kind === "cloned" && addresses.length > 0 ? addressNodes : nodes;
  const isServing =
    judged.length > 0 &&
    judged.every((part) => isUp(part, parts)) &&
    (kind !== "cloned" || addressNodes.every((node) => !failsOn(programs, node)));
  const needs = parts.flatMap((part) => (part.disabled ? [] : (stoppedBy(known, part) ?? [])));
  return {
    name,
    kind,
    state: rests && nodesOf(programs).length === 0 ? "stopped" : isServing ? "running" : "down",
    nodes,
    promoted,
    servesOn: kind === "replicated" ? promoted : clientNodes,
    // One resource may add an address to its node, and another one tell the provider of it.
    addresses: addresses.filter(
      ({ ip }, at) => ip === null || addresses.findIndex((each) => each.ip === ip) === at,
    ),
    resources: parts.map(({ id }) => id),
    programs: service.programs,
    ...copiesOf(kind, programs),
    needs: rests && programs.every(({ disabled }) => disabled) ? [] : [...new Set(needs)],
    managed: parts.every(({ managed }) => managed),
  };
}

/** The parts that have to run for a service to serve. It `rests` if an administrator has stopped all its programs. */
export function judgedParts(
  known: Known,
  parts: ResourceState[],
  programs: ResourceState[],
): { judged: ResourceState[]; rests: boolean } {
  const isWanted = (part: ResourceState): boolean => stoppedBy(known, part) === undefined;
  const rests = programs.length > 0 && !programs.some(isWanted);
  return { judged: rests ? programs : parts.filter(isWanted), rests };
}

/** A database that runs but takes no writes is down for its clients. */
export function takesNoWrites({ commitsWait, diskFull }: ResourceState): boolean {
  return commitsWait === true || diskFull === true;
}

/** A bundle serves while one of its replicas does. */
function isUp(part: ResourceState, parts: readonly ResourceState[]): boolean {
  const { serving, ofReplica, agent, keptUnpromoted, instances } = part;
  if (takesNoWrites(part) || part.reach?.state === "lost") return false;
  if (serving || (keptUnpromoted === true && instances.length > 0)) return true;
  return ofReplica && parts.some((twin) => twin.agent === agent && twin.serving);
}

function failsOn(programs: readonly ResourceState[], node: string): boolean {
  return programs.some(({ checks = [] }) =>
    checks.some((each) => each.node === node && each.state === "failing"),
  );
}

function copiesOf(
  kind: Service["kind"],
  programs: readonly ResourceState[],
): Pick<ServiceState, "copies"> {
  const last = programs.findLast(({ ofReplica }) => !ofReplica) ?? programs[0];
  if (kind === "single" || last === undefined) return {};
  const { instances, replicas = [], cloneMax, places = Infinity } = last;
  const works = (each: Instance): boolean =>
    (kind === "cloned" ? serves(each) : isSteady(each.state)) && !failsOn(programs, each.node);
  const running = instances.filter(works).length;
  const inSync = replicas.filter(({ state }) => state === "in-sync").length;
  const copies = { running, configured: Math.min(cloneMax ?? running, places) };
  return { copies: kind === "replicated" ? { ...copies, inSync } : copies };
}
