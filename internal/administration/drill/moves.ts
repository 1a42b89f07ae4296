/** Which moves a drill makes. The scheduler is asked about each of them. */

import {
  type Node,
  primitivesOf,
  schedule,
  unpackStatus,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { err, type LocalTime, ok, type Result, shell } from "../../foundations/base/mod.ts";
import { knownAgent, serviceNamed, servicesOf, setJobBans } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { explainResource } from "../../reports/explain/mod.ts";
import {
  ClusterCopy,
  type Placement,
  placementOf,
  stoppedSince,
} from "../../reports/forecast/mod.ts";
import { movablesOf, type Snapshot, type Step } from "../work/mod.ts";
import { isPromotableOn, type Mover, moverOf, nameOf, nodeOf } from "./movers.ts";

export interface Move {
  mover: Mover;
  from: string;
  to: string;
  /** What has to go with it. */
  followers: Mover[];
  /** The names of other resources that the move restarts or displaces. */
  disturbed: string[];
  /** It is a live migration. */
  isLive: boolean;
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
  movers: Mover[];
  /** Those that are not moved, also not together with another. */
  spared: Mover[];
}

const NOT_MOVED = "clones without an address, and bundles, are not moved; --fence tests them";
const NEEDS_REBUILD =
  "cannot run on the node where it was promoted before, until you copy the data to that node again";

export const DRILL = { id: "drill", kind: "drill" };

/** Writes the constraint that makes a move, until `endMs`, in place of an earlier one. */
export function orderMove(cib: Element, move: Pick<Move, "mover" | "to">, endMs: number): void {
  const { id: resource, promoted } = move.mover;
  setJobBans(cib, DRILL, [{ resource, promoted, except: [move.to] }], endMs);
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
  const unknown = names.find((name) => serviceNamed(cib, name) === null);
  if (unknown !== undefined)
    return err(`there is no service '${unknown}'; 'muster status' lists them`);
  const all = servicesOf(cib);
  const tops = all.flatMap(({ main, attached }) => [main, ...attached.map(({ id }) => id)]);
  const resources = tops.flatMap((id) => working.resourcesById.get(id) ?? []);
  const movers = resources.map(moverOf);
  const chosen = names.length === 0 ? all : names.map((name) => serviceNamed(cib, name)!);
  const wanted = chosen.flatMap((each) => movablesOf(working, each)).map(({ id }) => id);
  const locking = movers.filter(
    ({ promoted }, index) =>
      promoted &&
      primitivesOf(resources[index]!).some(({ type }) => knownAgent(type).locksPrimaryOut),
  );
  const spared = locking.filter(({ id }) => names.length === 0 || !wanted.includes(id));
  const cluster = { cib, time, working, placement: placementOf(working), movers, spared };
  const warnings = locking
    .filter((mover) => !spared.includes(mover))
    .map(({ id }) => `After the first move, ${id} ${NEEDS_REBUILD}. See 'muster help database'.`);
  const plan: MovePlan = { moves: [], leftOut: [], warnings };
  for (const { main } of chosen.filter((each) => movablesOf(working, each).length === 0))
    plan.leftOut.push(`${main}: ${NOT_MOVED}`);
  // Promoted roles come first, since other services follow them.
  for (const mover of movers.toSorted((a, b) => +b.promoted - +a.promoted)) {
    if (!wanted.includes(mover.id)) continue;
    const { managed, isBundle } = working.resourcesById.get(mover.id)!;
    const home = nodeOf(mover, cluster.placement);
    const leaveOut = (why: string): void => void plan.leftOut.push(`${nameOf(mover)}: ${why}`);
    if (!managed) leaveOut("it is unmanaged");
    else if (isBundle) leaveOut(NOT_MOVED);
    else if (home === null)
      leaveOut(mover.promoted ? "it is not promoted on exactly one node" : "it is not running");
    else addTour(plan, cluster, mover, home);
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

function addTour(plan: MovePlan, cluster: Cluster, mover: Mover, home: string): void {
  const hasFollowedTo = (node: string): boolean =>
    plan.moves.some(({ to, followers }) => to === node && followers.includes(mover));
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
    const move = tryMove(cluster, mover, home, to);
    if (move.ok) tour.push({ ...move.value, from: tour.at(-1)?.to ?? home });
    else refusals.set(move.error, [...(refusals.get(move.error) ?? []), to]);
  }
  const last = tour.at(-1);
  if (last !== undefined) plan.moves.push(...tour, { ...last, from: last.to, to: home });
  for (const [why, nodes] of refusals)
    plan.leftOut.push(`${nameOf(mover)} to ${nodes.join(", ")}: ${why}`);
}

/** The error says why the move is not made. */
function tryMove(cluster: Cluster, mover: Mover, from: string, to: string): Result<Move> {
  const { cib, time, working, placement, movers } = cluster;
  const copy = new ClusterCopy(cib, time);
  orderMove(copy.cib, { mover, to }, time.nowMs + 3_600_000);
  const after = placementOf(copy.settle());
  if (nodeOf(mover, after) !== to) return err(whyNot(cluster, mover, to));
  const lost = stoppedSince(placement.values(), after);
  if (lost.length > 0) return err(`${lost.join(", ")} would stop`);
  const others = movers.filter((each) => each !== mover);
  const followers = others.filter(
    (each) => nodeOf(each, placement) === from && nodeOf(each, after) === to,
  );
  const spared = [mover, ...followers].find((each) => cluster.spared.includes(each));
  if (spared !== undefined)
    return err(
      `afterwards ${spared.id} ${NEEDS_REBUILD}; to move it anyway, name it on the command line`,
    );
  const unready = [mover, ...followers].find(
    (each) => each.promoted && !isPromotableOn(working, each, to),
  );
  if (unready !== undefined)
    return err(`the agent of ${unready.id} has set no promotion score for it there`);
  const touched = new Set(copy.journal.outages().map(({ resource }) => resource));
  const disturbed = others
    .filter((each) => !followers.includes(each) && each.primitives.some((id) => touched.has(id)))
    .map(({ id }) => id);
  const isLive = touched.size === 0;
  return ok({ mover, from, to, followers, disturbed, isLive });
}

/** Asks the scheduler again, just before a planned move; null if the move would still work. */
export function whyNotMove(now: Snapshot, { mover, followers, from, to }: Move): string | null {
  const cib = now.cib.clone();
  setJobBans(cib, DRILL, [], 0);
  const cluster = {
    ...now,
    cib,
    placement: placementOf(now.working),
    movers: followers,
    spared: [],
  };
  const move = tryMove(cluster, mover, from, to);
  return move.ok ? null : `${nameOf(mover)} cannot move to ${to}: ${move.error}`;
}

function whyNot({ cib, time }: Cluster, { id }: Mover, node: string): string {
  const { working } = schedule(cib, { ...time, explain: true, rules: "muster" });
  const reason = explainResource(working, id, node)
    .flatMap(({ nodes }) => nodes)
    .find(({ why_not }) => why_not)?.why_not;
  const why = reason ? `it may not run there (${reason})` : "the cluster would not put it there";
  return `${why}; see '${shell`pcs resource explain ${id}`}'`;
}

export function moveText({ mover, from, to, followers }: Move): string {
  const along = followers.length > 0 ? `, with ${followers.map(nameOf).join(", ")}` : "";
  return `${nameOf(mover)} from ${from} to ${to}${along}`;
}

export function movePlanLines({ moves, leftOut, warnings }: MovePlan): string[] {
  const steps = moves.map((move, index) => {
    const also =
      move.disturbed.length > 0 ? ` (this also interrupts ${move.disturbed.join(", ")})` : "";
    return `  ${index + 1}. ${moveText(move)}${move.isLive ? ", by live migration" : also}`;
  });
  const interrupting = moves.filter(({ isLive }) => !isLive).length;
  const each = interrupting < moves.length ? "Each that is no live migration" : "Each one";
  const cost = interrupting > 0 ? `. ${each} interrupts the service` : "";
  return [
    ...(moves.length > 0 ? [`The drill makes these moves${cost}:`, ...steps] : []),
    ...(leftOut.length > 0 ? ["The drill leaves out:", ...leftOut.map((text) => `  ${text}`)] : []),
    ...warnings.map((text) => `Warning: ${text}`),
  ];
}

export function stepOfMove({ mover, followers, disturbed, to }: Move): Step {
  const moved = [mover, ...followers].flatMap(({ id, primitives }) => [id, ...primitives]);
  return { kind: "move", node: to, resources: [...moved, ...disturbed] };
}
