/** One node's files tell nothing of what the others did while it was out. */
import type { Facts } from "./facts.ts";
import type { Line } from "./log-lines.ts";
import { stamp } from "./text.ts";
import { someOf } from "./words.ts";

export function engineStartsOf({ lines }: Facts): Line[] {
  return lines.filter(({ text }) => /^Engine of node .* started/.test(text));
}

/** The starts of the engine that end such a spell. */
export function returnsOf(facts: Facts): Line[] {
  const { lines, operations, witnesses } = facts;
  const hadPeers =
    operations.some(({ node }) => node !== lines[0]?.node) ||
    lines.some(({ text }) => /^Quorum acquired \((?!1 )/.test(text));
  if (witnesses > 1 || !hadPeers) return [];
  return engineStartsOf(facts).filter(({ atMs }) => atMs > (operations[0]?.atMs ?? Infinity));
}

export function blindRemarks(facts: Facts, sinceMs: number): string[] {
  if (
    facts.operations.length === 0 &&
    facts.lines.some(({ text }) => / drives this node /.test(text))
  )
    return ["A remote node keeps no record of outages: ask on a cluster node."];
  const times = returnsOf(facts)
    .filter(({ atMs }) => atMs >= sinceMs)
    .map(({ atMs }) => stamp(atMs, facts.clock).slice(0, 19));
  if (times.length === 0) return [];
  return [
    `${facts.clock.node} was out of the cluster until ${someOf(times.reverse(), 3)}.`,
    "Outages of that time may be missing: look on another node, or ask all with 'muster incident save'.",
  ];
}

/** Whether the first news of a service after `sinceMs` shows that nobody had taken it over. */
export function isFoundDown(
  facts: Facts,
  resource: string,
  promoted: boolean,
  sinceMs: number,
): boolean {
  const untilMs = facts.losses.find(({ atMs }) => atMs > sinceMs)?.atMs ?? Infinity;
  const inTime = ({ atMs }: { atMs: number }): boolean => atMs > sinceMs && atMs < untilMs;
  const [up, down] = promoted ? ["promote", "demote"] : ["start", "stop"];
  const next = facts.operations.find(
    (each) => each.resource === resource && inTime(each) && [up, down].includes(each.task),
  );
  const decision = facts.decisions.find(inTime);
  if (decision === undefined || decision.atMs > (next?.atMs ?? Infinity)) return next?.task === up;
  return !decision.snapshot.active.some(
    (each) => each.resource === resource && each.healthy && (each.promoted || !promoted),
  );
}
