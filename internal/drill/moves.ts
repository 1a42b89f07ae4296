/** Which moves a drill makes. The scheduler is asked about each of them. */
import { err, type LocalTime, ok, type Result, shell } from "../base/mod.ts";
import { drillConstraint, drillConstraintIn, knownAgent, roleInSchema } from "../cib/mod.ts";
import { explainResource } from "../explain/mod.ts";
import { ClusterCopy, type Placement, placementOf, stoppedSince } from "../forecast/mod.ts";
import {
  type Node,
  primitivesOf,
  schedule,
  unpackStatus,
  type WorkingSet,
} from "../scheduler/mod.ts";
import type { Snapshot, Step } from "../work/mod.ts";
import type { Element } from "../xml/mod.ts";
import { isPromotableOn, isService, nameOf, nodeOf, type Service, serviceOf } from "./services.ts";

export interface Move {
  service: Service;
  from: string;
  to: string;
  /** The services that have to go with it. */
  followers: Service[];
  /** The names of other resources that the move restarts or displaces. */
  disturbed: string[];
}

interface MovePlan {
  moves: Move[];
  /** What is not tried, and why. */
  leftOut: string[];
  warnings: string[];
}

interface Cluster {
  cib: Element;
  time: LocalTime;
  working: WorkingSet;
  placement: Map<string, Placement>;
  services: Service[];
  /** Those that are not moved, also not together with another. */
  spared: Service[];
}

const NEEDS_REBUILD =
  "cannot run on the node where it was promoted before, until you copy the data to that node again";

/** Writes the constraint that makes a move, until `endMs`, in place of an earlier one. */
export function orderMove(
  cib: Element,
  { service, to }: Pick<Move, "service" | "to">,
  endMs: number,
): void {
  const role = service.promoted ? roleInSchema(cib, "Promoted") : null;
  drillConstraintIn(cib)?.remove();
  cib
    .ensure("configuration")
    .ensure("constraints")
    .append(drillConstraint(service.id, to, role, endMs));
}

/**
 * Each service goes to each node that may get it, and then back. `names` chooses services; empty
 * means all.
 */
export function planMoves(
  cib: Element,
  time: LocalTime,
  names: readonly string[],
): Result<MovePlan> {
  const working = unpackStatus(cib, time);
  // Promoted roles come first, since addresses and the like follow them.
  const resources = working.resources
    .filter(isService)
    .sort((a, b) => +b.promotable - +a.promotable);
  const services = resources.map(serviceOf);
  const isNamed = ({ id, primitives }: Service, name: string): boolean =>
    id === name || primitives.includes(name);
  const unknown = names.find((name) => !services.some((service) => isNamed(service, name)));
  if (unknown !== undefined)
    return err(`there is no service '${unknown}'; 'muster status' lists the resources`);
  const locking = services.filter(
    ({ promoted }, index) =>
      promoted &&
      primitivesOf(resources[index]!).some(({ type }) => knownAgent(type).locksPrimaryOut),
  );
  const spared = locking.filter((service) => !names.some((name) => isNamed(service, name)));
  const cluster = { cib, time, working, placement: placementOf(working), services, spared };
  const warnings = locking
    .filter((service) => !spared.includes(service))
    .map(({ id }) => `After the first move, ${id} ${NEEDS_REBUILD}. See 'muster help database'.`);
  const plan: MovePlan = { moves: [], leftOut: [], warnings };
  for (const [index, service] of services.entries()) {
    if (names.length > 0 && !names.some((name) => isNamed(service, name))) continue;
    const { managed, isBundle, isClone } = resources[index]!;
    const home = nodeOf(service, cluster.placement);
    const leaveOut = (why: string): void => void plan.leftOut.push(`${nameOf(service)}: ${why}`);
    if (!managed) leaveOut("it is unmanaged");
    else if (isBundle || (isClone && !service.promoted))
      leaveOut("clones and bundles are not moved; --fence tests them");
    else if (home === null)
      leaveOut(service.promoted ? "it is not promoted on exactly one node" : "it is not running");
    else addTour(plan, cluster, service, home);
  }
  for (const node of working.nodes.filter(({ isBundle }) => !isBundle)) {
    const why = whyUnavailable(node);
    if (why !== null) plan.leftOut.push(`moves to ${node.name}: ${why}`);
  }
  return ok(plan);
}

/** Null if the node can take a service now. */
function whyUnavailable({ online, standby, maintenance }: Node): string | null {
  if (!online) return "it is offline";
  if (standby) return "it is in standby";
  return maintenance ? "it is in maintenance" : null;
}

function addTour(plan: MovePlan, cluster: Cluster, service: Service, home: string): void {
  const hasFollowedTo = (node: string): boolean =>
    plan.moves.some(({ to, followers }) => to === node && followers.includes(service));
  const targets = cluster.working.nodes
    .filter(
      (node) =>
        whyUnavailable(node) === null &&
        !node.isBundle &&
        node.name !== home &&
        !hasFollowedTo(node.name),
    )
    .map(({ name }) => name);
  const tour: Move[] = [];
  const refusals = new Map<string, string[]>();
  for (const to of targets) {
    const move = tryMove(cluster, service, home, to);
    if (move.ok) tour.push({ ...move.value, from: tour.at(-1)?.to ?? home });
    else refusals.set(move.error, [...(refusals.get(move.error) ?? []), to]);
  }
  const last = tour.at(-1);
  if (last !== undefined) plan.moves.push(...tour, { ...last, from: last.to, to: home });
  for (const [why, nodes] of refusals)
    plan.leftOut.push(`${nameOf(service)} to ${nodes.join(", ")}: ${why}`);
}

/** The error says why the move is not made. */
function tryMove(cluster: Cluster, service: Service, from: string, to: string): Result<Move> {
  const { cib, time, working, placement, services } = cluster;
  const copy = new ClusterCopy(cib, time);
  orderMove(copy.cib, { service, to }, time.nowMs + 3_600_000);
  const after = placementOf(copy.settle());
  if (nodeOf(service, after) !== to) return err(whyNot(cluster, service, to));
  const lost = stoppedSince(placement.values(), after);
  if (lost.length > 0) return err(`${lost.join(", ")} would stop`);
  const others = services.filter((each) => each !== service);
  const followers = others.filter(
    (each) => nodeOf(each, placement) === from && nodeOf(each, after) === to,
  );
  const spared = [service, ...followers].find((each) => cluster.spared.includes(each));
  if (spared !== undefined)
    return err(
      `afterwards ${spared.id} ${NEEDS_REBUILD}; to move it anyway, name it on the command line`,
    );
  const unready = [service, ...followers].find(
    (each) => each.promoted && !isPromotableOn(working, each, to),
  );
  if (unready !== undefined)
    return err(`the agent of ${unready.id} has set no promotion score for it there`);
  const touched = new Set(copy.journal.outages().map(({ resource }) => resource));
  const disturbed = others
    .filter((each) => !followers.includes(each) && each.primitives.some((id) => touched.has(id)))
    .map(({ id }) => id);
  return ok({ service, from, to, followers, disturbed });
}

/** Asks the scheduler again, just before a planned move; null if the move would still work. */
export function whyNotMove(now: Snapshot, { service, followers, from, to }: Move): string | null {
  const cib = now.cib.clone();
  drillConstraintIn(cib)?.remove();
  const cluster = {
    ...now,
    cib,
    placement: placementOf(now.working),
    services: followers,
    spared: [],
  };
  const move = tryMove(cluster, service, from, to);
  return move.ok ? null : `${nameOf(service)} cannot move to ${to}: ${move.error}`;
}

function whyNot({ cib, time }: Cluster, { id }: Service, node: string): string {
  const { working } = schedule(cib, { ...time, explain: true, rules: "muster" });
  const reason = explainResource(working, id, node)
    .flatMap(({ nodes }) => nodes)
    .find(({ why_not }) => why_not)?.why_not;
  const why = reason ? `it may not run there (${reason})` : "the cluster would not put it there";
  return `${why}; see '${shell`pcs resource explain ${id}`}'`;
}

export function moveText({ service, from, to, followers }: Move): string {
  const along = followers.length > 0 ? `, with ${followers.map(nameOf).join(", ")}` : "";
  return `${nameOf(service)} from ${from} to ${to}${along}`;
}

export function movePlanLines({ moves, leftOut, warnings }: MovePlan): string[] {
  const steps = moves.map((move, index) => {
    const also =
      move.disturbed.length > 0 ? ` (this also interrupts ${move.disturbed.join(", ")})` : "";
    return `  ${index + 1}. ${moveText(move)}${also}`;
  });
  return [
    ...(moves.length > 0
      ? ["The drill makes these moves. Each one interrupts the service:", ...steps]
      : []),
    ...(leftOut.length > 0 ? ["The drill leaves out:", ...leftOut.map((text) => `  ${text}`)] : []),
    ...warnings.map((text) => `Warning: ${text}`),
  ];
}

export function stepOfMove({ service, followers, disturbed, to }: Move): Step {
  const moved = [service, ...followers].flatMap(({ id, primitives }) => [id, ...primitives]);
  return { kind: "move", node: to, resources: [...moved, ...disturbed] };
}
