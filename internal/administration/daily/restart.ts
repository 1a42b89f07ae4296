/** `muster restart` and `muster reload`. A service with several copies goes on serving, and a bad edit reaches one node. */
import { type JobBan, knownAgent, type Service } from "../../foundations/cib/mod.ts";
import { missMessage } from "../../foundations/events/mod.ts";
import { english, say } from "../../foundations/messages/mod.ts";
import { type Facts, isSteady, nodesOf, partsOf, serviceState } from "../../reports/status/mod.ts";
import { keptTo, type Movable, movablesOf, type Snapshot } from "../work/mod.ts";
import { bansFor, type Move, moveStage, movesAmong, notArrived } from "./move.ts";
import { nounFor, requireActive, requireNode } from "./names.ts";
import { NotStarted, type Order, type Stage, type Wish } from "./order.ts";
import { AGENT_MS, onlineNodes, placeOf } from "./trial.ts";

export function restartOrder(now: Snapshot, wish: Wish): Order {
  const [name, node] = wish.args as [string, string | undefined];
  const service = requireActive(now, name);
  if (node !== undefined && service.kind === "single")
    throw new NotStarted(`not started: ${name} runs on one node only, so name no node`);
  const nodes = nodesInTurn(now, service, node);
  const inSteps =
    service.kind === "single"
      ? null
      : service.kind === "cloned"
        ? clonedStages(now, service, nodes)
        : replicatedStages(now, service, nodes);
  const order: Order = {
    verb: "restart",
    pcs: ["resource", "restart", ...wish.args, `--wait=${wish.waitS}`],
    stages: stopAndStart(now, service),
    names: [name],
    isMet: ({ state }) => state === "running",
    givenUp: () => `The restart has been given up, so ${name} may not have been restarted.`,
  };
  if (inSteps === null) return order;
  const retries = node === undefined && !wish.force ? retryStages(now, service) : [];
  // The clients of a service with local data must not be sent to another copy.
  const otherwise = (): Order | null => (node === undefined ? order : null);
  return { ...order, stages: [...retries, ...inSteps], otherwise };
}

export function reloadOrder(now: Snapshot, { args: [name, node] }: Pick<Wish, "args">): Order {
  const service = requireActive(now, name!);
  const stages = nodesInTurn(now, service, node).map(
    (each): Stage => ({
      ...serving(now.facts, service, [each]),
      title: `Reloading ${name} on ${each}`,
      node: each,
      act: (site) => site.reload(each, service.programs),
    }),
  );
  return {
    verb: "reload",
    pcs: [],
    stages,
    names: [name!],
    isMet: ({ state }) => state === "running",
    givenUp: () => `The reload has been given up, so ${name} may not have read its settings.`,
  };
}

/** The nodes that have clients come last, so that a bad edit shows first where it harms nobody. */
function nodesInTurn({ facts }: Snapshot, service: Service, only: string | undefined): string[] {
  const { nodes, servesOn } = serviceState(facts, service);
  if (only !== undefined && !nodes.includes(requireNode(facts, only).name))
    throw new NotStarted(`not started: ${service.name} does not run on ${only}`);
  const online = nodes.filter((name) => requireNode(facts, name).state !== "unclean");
  const hasClients = (name: string): number => Number(servesOn.includes(name));
  return only === undefined ? online.sort((a, b) => hasClients(a) - hasClients(b)) : [only];
}

/** It starts where it was, since its data may be there. A replica that is behind must not become the primary. */
function stopAndStart({ facts, working }: Snapshot, service: Service): Stage[] {
  const { main, name, kind } = service;
  const top = { id: working.resourcesById.get(main)?.top().id ?? main, promoted: false };
  const nodes = placeOf(facts, top);
  const pins = movablesOf(working, service)
    .filter(({ id, promoted }) => promoted || id !== top.id)
    .map((each) => {
      const fit = nodes.filter((node) => !nodesBehind(facts, service).includes(node));
      return keptTo(working, each, each.promoted ? fit : placeOf(facts, each));
    });
  const stays = keptTo(working, top, nodes);
  const stop: Stage = {
    ...(kind !== "single" && { title: `Restarting all copies of ${name} together` }),
    bans: [{ resource: main, except: [] }, ...(main === top.id ? [] : [stays])],
    lacks: (later) => stillActive(later.facts, service, nodes),
  };
  return [stop, { ...serving(facts, service, nodes), bans: [stays, ...pins] }];
}

/** A copy that an earlier restart has lost comes first. Otherwise each new attempt with the same bad edit would cost another. */
function retryStages({ facts }: Snapshot, service: Service): Stage[] {
  return lostCopies(facts, service).map((node) => ({
    ...serving(facts, service, [node]),
    title: `Starting ${service.name} again on ${node}, where it has failed`,
    node,
    command: ["pcs", nounFor(facts, service), "cleanup", service.main, `node=${node}`],
  }));
}

/** The addresses leave a node first, for one that has been restarted if there is such a node. */
function clonedStages(now: Snapshot, service: Service, nodes: readonly string[]): Stage[] {
  const { facts, working } = now;
  const addresses = movablesOf(working, service).filter((each) => placeOf(facts, each).length > 0);
  const places = new Map(addresses.map((each) => [each.id, placeOf(facts, each)[0]!]));
  const running = serviceState(facts, service).nodes;
  const passing = running.filter((node) => notServing(facts, facts, service, [node]) === null);
  return nodes.flatMap((node, at) => {
    const leaving = addresses.filter(({ id }) => places.get(id) === node);
    const choices = [nodes.slice(0, at), passing.filter((other) => other !== node)];
    const moves = leaving.length === 0 ? [] : firstMoves(now, leaving, choices);
    for (const { id, to } of moves) places.set(id, to);
    // An address that would return by itself waits until the copy has proved itself.
    const away = addresses.filter(({ id }) => places.get(id) !== node);
    const pins = bansFor(
      now,
      away.map((each) => ({ ...each, to: places.get(each.id)! })),
    );
    const title = `Moving ${moves.map(({ id, to }) => `${id} to ${to}`).join(", ")}`;
    const move = moves.length === 0 ? [] : [{ ...moveStage(now, moves), title, bans: pins }];
    return [...move, ...copyStages(facts, service, node, pins)];
  });
}

function firstMoves(now: Snapshot, movables: Movable[], choices: string[][]): Move[] {
  for (const allowed of choices.filter((nodes) => nodes.length > 0)) {
    const moves = movesAmong(now, movables, () => allowed);
    if (moves !== null) return moves;
  }
  return [];
}

/** The standbys, one switch, and then the former primary. Null if no standby can take over, or the primary could not return. */
function replicatedStages(
  now: Snapshot,
  service: Service,
  nodes: readonly string[],
): Stage[] | null {
  const { facts, working } = now;
  const { nodes: running, promoted } = serviceState(facts, service);
  const standbys = nodes.filter((node) => !promoted.includes(node));
  const first = standbys.flatMap((node) => copyStages(facts, service, node, []));
  const primary = nodes.find((node) => promoted.includes(node));
  if (primary === undefined) return first;
  const behind = nodesBehind(facts, service);
  const fit = running.filter((node) => node !== primary && !behind.includes(node));
  const moves = firstMoves(now, movablesOf(working, service), [fit]);
  const parts = partsOf(facts, service.programs);
  if (moves.length === 0 || parts.some(({ agent }) => knownAgent(agent).locksPrimaryOut))
    return null;
  const turn: Stage = {
    ...moveStage(now, moves),
    title: `Switching ${service.name} from ${primary} to ${moves[0]!.to}`,
    lacks: (later) => notArrived(later.facts, moves) ?? notInSync(later.facts, facts, service),
  };
  return [...first, turn, ...copyStages(facts, service, primary, turn.bans!)];
}

/** Stops and starts the copy on one node. The ban allows only the present nodes, so that the copy does not go to a spare one. */
function copyStages(before: Facts, service: Service, node: string, pins: JobBan[]): Stage[] {
  const { main: resource, name } = service;
  const all = [...serviceState(before, service).nodes, ...lostCopies(before, service)];
  const stop: Stage = {
    title: `Restarting ${name} on ${node}`,
    node,
    bans: [...pins, { resource, except: all.filter((each) => each !== node) }],
    lacks: ({ facts }) => stillActive(facts, service, [node]),
  };
  return [
    stop,
    { ...serving(before, service, [node]), node, bans: [...pins, { resource, except: all }] },
  ];
}

/** The nodes on which the service has failed, and no longer runs although a copy is missing. */
function lostCopies(facts: Facts, service: Service): string[] {
  const { nodes, copies } = serviceState(facts, service);
  const failed = partsOf(facts, [service.main]).flatMap(({ failCounts }) =>
    Object.keys(failCounts),
  );
  const lost = onlineNodes(facts).filter((node) => failed.includes(node) && !nodes.includes(node));
  return lost.slice(0, Math.max(0, (copies?.configured ?? 0) - nodes.length));
}

function stillActive(
  facts: Facts,
  { main, name }: Service,
  nodes: readonly string[],
): string | null {
  const left = nodesOf(partsOf(facts, [main])).find((node) => nodes.includes(node));
  return left === undefined ? null : `${name} has not stopped on ${left}`;
}

/** Waits until the service works on these nodes as it did `before`, and then watches it. */
function serving(before: Facts, service: Service, nodes: readonly string[]): Stage {
  const hasRoles = partsOf(before, service.resources).some(({ promotable }) => promotable);
  return {
    lacks: ({ facts }) => notServing(facts, before, service, nodes),
    watched: service.name,
    ...(hasRoles && { patienceMs: AGENT_MS }),
  };
}

function notServing(
  now: Facts,
  before: Facts,
  service: Service,
  nodes: readonly string[],
): string | null {
  const wanted = partsOf(now, [service.main]).filter((part) => !part.disabled && !part.ofReplica);
  for (const { id, instances, checks = [] } of wanted) {
    const [earlier] = partsOf(before, [id]);
    for (const node of nodes) {
      const wasThere =
        earlier?.instances.some((each) => each.node === node) || earlier?.failCounts[node];
      const isThere = instances.some((each) => each.node === node && isSteady(each.state));
      if (wasThere && !isThere) return `${id} does not run on ${node}`;
      const open = checks.find(
        (each) =>
          each.check === "service" &&
          each.node === node &&
          ["starting", "failing"].includes(each.state),
      );
      if (open)
        return english(
          say("work.not-healthy", { resource: id, node, why: missMessage(open.miss) }),
        );
    }
    const [was, is] = [earlier ? nodesOf([earlier], true) : [], nodesOf(partsOf(now, [id]), true)];
    if (is.length < was.length) return `${id} has not been promoted again`;
  }
  return notInSync(now, before, service);
}

function nodesBehind(facts: Facts, { programs }: Service): string[] {
  return partsOf(facts, programs)
    .flatMap(({ replicas = [] }) => replicas)
    .flatMap(({ node, state }) => (state === "behind" ? node : []));
}

/** A replica that was behind before the order need not catch up. */
function notInSync(now: Facts, before: Facts, service: Service): string | null {
  const excused = nodesBehind(before, service);
  const late = nodesBehind(now, service).find((node) => !excused.includes(node));
  return late === undefined ? null : `the replica of ${service.name} on ${late} is not in sync`;
}
