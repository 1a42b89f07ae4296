/** A node that is cut off is not dead: it decides too, and may fence or start what the others run. */

import { canRunNothing, turnsBehind } from "../../engine/controller/mod.ts";
import { delaysDiffer, meanDelayMs, readConfiguration } from "../../engine/fencer/mod.ts";
import { type Node, priorityLeadMs, type WorkingSet } from "../../engine/scheduler/mod.ts";
import type { TieBreaker } from "../../foundations/corosync-conf/mod.ts";
import { choosePartition } from "../../ring/qdevice/mod.ts";
import { Forecast } from "./questions.ts";
import { nounOf } from "./resource-findings.ts";
import { resourcesOf } from "./resources.ts";

export interface Split {
  node: string;
  peers: string[];
  /** What the node would do without its peers. */
  own: Forecast;
  /** What they would do without it. */
  theirs: Forecast;
  /** A quorum device chooses the side that goes on. */
  hasArbitrator?: boolean;
  tieBreaker?: TieBreaker | undefined;
}

export function predictSplit(working: WorkingSet, split: Split): Forecast {
  return working.config.fencingEnabled ? withFencing(working, split) : unfenced(working, split);
}

function withFencing(working: WorkingSet, split: Split): Forecast {
  const { node, peers, own, theirs } = split;
  const others = peers.join(", ");
  if (!fences(own, peers)) return cutOff(split);
  if (!fences(theirs, [node])) {
    // A watchdog fences without a network, so the node that has lost its own can win.
    const clients = working.config.haveWatchdog
      ? ` Clients that use the same network would not reach the services on ${node}.`
      : "";
    return warned(own, `${node} would fence ${others}.${clients}`);
  }
  const wins = (split.hasArbitrator ? getsVote : hasHeadStart)(working, split);
  const [shown, other] = wins ? [own, theirs] : [theirs, own];
  const [loser, winner] = wins ? [others, node] : [node, others];
  const lost = other.outages.filter(({ part }) => part !== "instance");
  const cost = [...new Set(lost.map(({ resource }) => resource))].join(", ") || "nothing";
  const [how, doubt] = split.hasArbitrator
    ? [
        "The arbitrator would give its vote to one side, which then fences the other.",
        `Which side gets the arbitrator's vote. This prediction assumes that ${winner} does.`,
      ]
    : [
        "Each side would try to fence the other.",
        `Which side fences first: that depends on fencing delays and the devices' speed. This prediction assumes that ${winner} fences first.`,
      ];
  const race = `${how} If ${winner} were fenced instead of ${loser}, that would interrupt ${cost}.`;
  return warned({ ...shown, unknowns: [...shown.unknowns, doubt] }, race);
}

function fences({ steps }: Forecast, targets: string[]): boolean {
  return steps.some(({ action, node }) => action === "fence" && targets.includes(node));
}

/** Both sides are taken to reach the arbitrator. */
function getsVote(
  { nodesByName, cib }: WorkingSet,
  { node, peers, tieBreaker = "lowest" }: Split,
): boolean {
  const sides = [[node], peers].map((names) =>
    names.map((name) => Number(nodesByName.get(name)?.id)),
  );
  const configured = sides.flat();
  const partitions = sides.map((members) => {
    const heuristics =
      members.length === 1 && canRunNothing(cib, String(members[0]))
        ? ("fail" as const)
        : undefined;
    return { members, configured, connected: members.map((nodeId) => ({ nodeId, heuristics })) };
  });
  return (
    choosePartition(partitions, {
      algorithm: "ffsplit",
      tieBreaker,
      keepActive: true,
      active: configured,
    }) === partitions[0]
  );
}

/** As in the cluster: the administrator's delays decide, or else the sides take turns. */
function hasHeadStart(working: WorkingSet, { node, peers }: Split): boolean {
  const side = (names: string[]): Node[] =>
    names.flatMap((name) => working.nodesByName.get(name) ?? []);
  const [own, theirs] = [side([node]), side(peers)];
  const fencing = readConfiguration(working.cib, node, working.now, { watchdogTimeoutMs: null });
  const deviceMs = peers.some((peer) => delaysDiffer(fencing, [node, peer]))
    ? meanDelayMs(fencing, node) - Math.max(...peers.map((peer) => meanDelayMs(fencing, peer)))
    : 0;
  const leadMs = deviceMs + priorityLeadMs(working, own, theirs);
  if (leadMs !== 0) return leadMs > 0;
  return turnsOf(working, own, theirs) < turnsOf(working, theirs, own);
}

function turnsOf({ cib }: WorkingSet, ours: Node[], theirs: Node[]): number {
  const ids = (side: Node[]): number[] => side.map(({ id }) => Number(id));
  const stopping = ours.every(({ shutdown }) => shutdown);
  return turnsBehind({ members: ids(ours), stopping, uuid: ours[0]?.id }, ids(theirs), cib);
}

function unfenced(working: WorkingSet, split: Split): Forecast {
  const { node, own, theirs } = split;
  if (runsNothing(own)) return cutOff(split);
  if (runsNothing(theirs)) return warned(own, `${node} would keep running alone.`);
  const both = sideBySide(split);
  const twice = runningTwice(working, both);
  if (twice.length === 0) return cutOff(split);
  const harm = `Fencing is off, so both sides would run ${twice.join(", ")}. That can damage shared data.`;
  return warned({ ...both, twice }, harm);
}

function runsNothing({ placement }: Forecast): boolean {
  return placement.every(({ nodes }) => nodes.length === 0);
}

/** Each side is right only about its own nodes. */
function sideBySide({ node, own, theirs }: Split): Forecast {
  const places = Map.groupBy([...theirs.placement, ...own.placement], ({ resource }) => resource);
  // Parsing drops the steps' positions, which hold for one side only.
  return Forecast.parse({
    ...theirs,
    steps: [...theirs.steps, ...own.steps],
    outages: [
      ...theirs.outages.filter(({ from }) => from !== node),
      ...own.outages.filter(({ from }) => from === node),
    ],
    placement: [...places].map(([resource, sides]) => ({
      resource,
      nodes: [...new Set(sides.flatMap(({ nodes }) => nodes))],
      promoted: [...new Set(sides.flatMap(({ promoted }) => promoted))],
    })),
  });
}

function runningTwice(working: WorkingSet, { placement }: Forecast): string[] {
  const places = new Map(placement.map((each) => [each.resource, each]));
  return resourcesOf(working)
    .filter((resource) => nounOf(resource) === "resource")
    .filter(({ id, cloned, ofReplica, cloneMax, promotedMax = Infinity }) => {
      const { nodes = [], promoted = [] } = places.get(id) ?? {};
      const most = cloned && !ofReplica ? (cloneMax ?? Infinity) : 1;
      return nodes.length > most || promoted.length > promotedMax;
    })
    .map(({ id }) => id);
}

function cutOff({ node, theirs }: Split): Forecast {
  const fate = `${node} is cut off, and may run its services until it is fenced or stops them.`;
  return warned(theirs, fate);
}

function warned(forecast: Forecast, warning: string): Forecast {
  return { ...forecast, warnings: [warning, ...forecast.warnings] };
}
