/** `muster move`: all parts of a service on one node, the addresses of one on all nodes, or the promoted role. */
import { shell } from "../../foundations/base/mod.ts";
import type { JobBan, Service } from "../../foundations/cib/mod.ts";
import { type Facts, nodesOf, partsOf } from "../../reports/status/mod.ts";
import { keptTo, type Movable, movablesOf, type Snapshot } from "../work/mod.ts";
import { requireActive, requireNode } from "./names.ts";
import { NotStarted, type Order, type Stage, type Wish } from "./order.ts";
import { AGENT_MS, onlineNodes, placeOf, tryBans } from "./trial.ts";

export interface Move extends Movable {
  to: string;
}

/** Where the cluster would put each of them if it could choose among `allowed`; null if one would find no other node. */
export function movesAmong(
  now: Snapshot,
  movables: readonly Movable[],
  allowed: (movable: Movable) => string[],
): Move[] | null {
  const bans = movables.map((each) => keptTo(now.working, each, allowed(each)));
  const [after] = tryBans(now, bans);
  const moves = movables.flatMap((each) => {
    const [to, ...more] = placeOf(after!, each);
    return to !== undefined && more.length === 0 && allowed(each).includes(to)
      ? { ...each, to }
      : [];
  });
  return moves.length === movables.length ? moves : null;
}

export function bansFor({ working }: Snapshot, moves: readonly Move[]): JobBan[] {
  return moves.map((each) => keptTo(working, each, [each.to]));
}

/** Null once all have arrived. */
export function notArrived(facts: Facts, moves: readonly Move[]): string | null {
  const late = moves.find((each) => `${placeOf(facts, each)}` !== each.to);
  return late
    ? `${late.id} has not ${late.promoted ? "been promoted" : "arrived"} on ${late.to}`
    : null;
}

export function moveStage(now: Snapshot, moves: readonly Move[]): Stage {
  return {
    bans: bansFor(now, moves),
    lacks: ({ facts }) => notArrived(facts, moves),
    ...(moves.some(({ promoted }) => promoted) && { patienceMs: AGENT_MS }),
  };
}

export function moveOrder(now: Snapshot, wish: Wish, refused: readonly string[] = []): Order {
  const { facts } = now;
  const [name, node] = wish.args as [string, string | undefined];
  const service = requireActive(now, name);
  const state = node === undefined ? "online" : requireNode(facts, node).state;
  if (state !== "online")
    throw new NotStarted(
      `not started: ${node} is ${["standby", "maintenance"].includes(state) ? "in " : ""}${state}, so it cannot take ${name}`,
    );
  const movables = requireMovables(now, service);
  const others = (each: Movable): string[] =>
    onlineNodes(facts).filter((other) => ![...placeOf(facts, each), ...refused].includes(other));
  const moves = movesAmong(now, movables, (each) => (node === undefined ? others(each) : [node]));
  const { id, promoted } = movables[0]!;
  if (moves === null)
    throw new NotStarted(
      `not started: ${node ?? "no other node"} can${node ? "not" : ""} take ${name}; '${shell`pcs resource explain ${id}`}' says why`,
    );
  const words = [
    service.kind === "single" ? name : id,
    ...wish.args.slice(1),
    ...(promoted ? ["--promoted"] : []),
  ];
  const hasMoved = (rest: Snapshot): boolean => notArrived(rest.facts, moves) === null;
  const goesBack = (rest: Facts): boolean => notArrived(rest, moves) !== null;
  if (!hasMoved(now) && goesBack(tryBans(now, bansFor(now, moves), [])[1]!))
    throw new NotStarted(
      `not started: ${name} would move straight back. Raise its stickiness, or keep it there with '${shell`pcs resource move-with-constraint ${words}`}'`,
    );
  const stage: Stage = {
    ...moveStage(now, moves),
    // After a promotion, an agent needs a while to give the new primary the best score.
    lacks: (later) =>
      notArrived(later.facts, moves) ??
      (goesBack(tryBans(later, [])[0]!) ? `${name} would move straight back` : null),
  };
  return {
    verb: "move",
    // pcs moves one resource at a time.
    pcs: moves.length > 1 ? [] : ["resource", "move", ...words, `--wait=${wish.waitS}`],
    stages: hasMoved(now) ? [] : [stage],
    names: [name],
    isMet: ({ state }) => state === "running",
    about: (rest, hasFailed) =>
      hasFailed || hasMoved(rest) ? [] : [["The move has FAILED.", false]],
    // The cluster goes on with what it has begun, and stickiness then keeps the service there.
    givenUp: (rest) =>
      rest && hasMoved(rest)
        ? "The move was made all the same, and has left no constraint."
        : `The move has been given up, and has left no constraint${rest ? "" : `, but ${name} may still end up on another node`}.`,
    otherwise: () =>
      node === undefined ? moveOrder(now, wish, [...refused, ...moves.map(({ to }) => to)]) : null,
  };
}

function requireMovables({ working, facts }: Snapshot, service: Service): Movable[] {
  const isWanted = ({ id }: Movable): boolean =>
    partsOf(facts, [id]).some((each) => !each.disabled);
  const movables = movablesOf(working, service).filter(isWanted);
  if (movables.length > 0) return movables;
  const nodes = nodesOf(partsOf(facts, [service.main]));
  if (nodes.length === 1) return [{ id: service.main, promoted: false }];
  throw new NotStarted(
    `not started: ${service.name} runs on ${nodes.join(", ")}, and has no address that could move. Name what runs with it, or use 'muster standby' to empty a node`,
  );
}
