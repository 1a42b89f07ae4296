/** In which order the nodes take their turns, and what moves then. */

import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { knownAgent } from "../../foundations/cib/mod.ts";
import { ClusterCopy, paragraph, placementOf, setNodePair } from "../../reports/forecast/mod.ts";
import { type Facts, isEquipment } from "../../reports/status/mod.ts";
import {
  doubtsOf,
  firstOf,
  isInStandby,
  objections,
  runningIn,
  type Snapshot,
  unknownAmong,
} from "../work/mod.ts";
import type { Settings } from "./run.ts";

interface Turn {
  node: string;
  moves: string[];
}

/** A service that runs on one node, or the promoted role of one. */
interface Place {
  name: string;
  node: string;
  promoted: boolean;
}

/** Without `names`, for all cluster nodes, and no remote node. The error says why the run must not begin. */
export function planOf(
  now: Snapshot,
  names: readonly string[],
  { action, script, expendable }: Settings,
): Result<{ order: string[]; lines: string[] }> {
  const { nodes, resources } = now.facts;
  const namesOf = (kind: string): string[] =>
    nodes.flatMap(({ name, type }) => (type === kind ? name : []));
  const [members, remotes] = [namesOf("member"), namesOf("remote")];
  const all = [...members, ...remotes];
  const stranger = names.find((name) => !all.includes(name));
  if (stranger !== undefined)
    return err(`'${stranger}' is not a cluster node; those are ${all.join(", ")}`);
  const unknown = unknownAmong(expendable, now);
  if (unknown !== null) return err(unknown);
  const chosen = names.length === 0 ? members : all.filter((name) => names.includes(name));
  for (const node of chosen) {
    const why = firstOf(objections(now, { kind: "drain", node, expendable }));
    if (why !== null) return err(why);
  }
  const turns = turnsOf(now, chosen);
  const runs = script === "" ? "" : ` runs the script '${script}',`;
  const restarts = action === "reboot" ? "reboots" : "restarts the cluster software";
  const locking = resources.filter(
    ({ agent, promotable }) => promotable && knownAgent(agent).locksPrimaryOut,
  );
  const leftOut = remotes.filter((name) => !chosen.includes(name));
  const lines = [
    `Each node in turn goes into standby,${runs} ${restarts}, and returns:`,
    ...turns.map(
      ({ node, moves }, at) => `  ${at + 1}. ${node}: ${moves.join("; ") || "no service moves"}`,
    ),
    ...(leftOut.length > 0
      ? [`Remote nodes are left out unless you name them: ${leftOut.join(", ")}.`]
      : []),
    ...paragraph("The plan cannot know:", [...doubtsOf(now, runningIn(now))]),
    ...locking.map(
      ({ id }) =>
        `Warning: ${id} does not start on a former primary until its data are copied anew. The run stops there unless your script does that; see 'muster help operate'.`,
    ),
  ];
  return ok({ order: turns.map(({ node }) => node), lines });
}

/**
 * Plays the run through on a copy. A node comes late if it holds a primary, a service that has moved
 * already, or many services: these then find a node that has had its turn.
 */
function turnsOf({ cib, time, facts }: Snapshot, nodes: readonly string[]): Turn[] {
  const copy = new ClusterCopy(cib, time);
  const moved = new Set<string>();
  let places = placesIn(copy.original, facts);
  const switchStandby = (node: string, value: string | null): string[] => {
    setNodePair(copy.cib, node, "instance_attributes", "standby", value);
    const before = places;
    places = placesIn(copy.settle(), facts);
    return before.flatMap(({ name, node: from }) => {
      const to = places.find((each) => each.name === name)?.node;
      if (to === from) return [];
      moved.add(name);
      return to === undefined ? `${name} STAYS DOWN meanwhile` : `${name} moves to ${to}`;
    });
  };
  const by = (counts: (place: Place) => boolean, a: string, b: string): number =>
    places
      .filter(counts)
      .reduce((sum, { node }) => sum + Number(node === a) - Number(node === b), 0);
  const left = [...nodes];
  return nodes.map(() => {
    left.sort(
      (a, b) =>
        by(({ promoted }) => promoted, a, b) ||
        by(({ name }) => moved.has(name), a, b) ||
        by(() => true, a, b) ||
        // The terminal shows the progress for as long as possible.
        Number(a === facts.seenFrom) - Number(b === facts.seenFrom),
    );
    const node = left.shift()!;
    if (isInStandby(facts, node)) return { node, moves: ["it stays in standby"] };
    const away = switchStandby(node, "on");
    return {
      node,
      moves: [...away, ...switchStandby(node, null).map((text) => `afterwards ${text}`)],
    };
  });
}

function placesIn(working: WorkingSet, { resources }: Facts): Place[] {
  const placement = placementOf(working);
  return resources.flatMap(({ id, agent, cloned, promotable, promotedMax = 1, ofReplica }) => {
    const isSingle = promotable ? promotedMax === 1 : !cloned && !ofReplica;
    const [node] = placement.get(id)?.[promotable ? "promoted" : "nodes"] ?? [];
    if (node === undefined || !isSingle || isEquipment(agent)) return [];
    return { name: promotable ? `${id} (promoted)` : id, node, promoted: promotable };
  });
}
