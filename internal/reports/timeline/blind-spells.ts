/** One node's files tell nothing of what the others did while it was out. */

import { type Message, say, someOf } from "../../foundations/messages/mod.ts";
import type { Facts } from "./facts.ts";
import { instancesFound, is, isQuorum, type Line } from "./line.ts";
import type { Loss } from "./losses.ts";
import type { Instance } from "./snapshot.ts";
import { stamp } from "./text.ts";

export function engineStartsOf({ lines }: Facts): Line[] {
  return lines.filter((line) => is(line, "engine-started"));
}

/** Starts of the engine, and changes of the quorum. */
function turnsOf({ lines }: Facts): Line[] {
  return lines.filter((line) => is(line, "engine-started", "quorum"));
}

/** What ends such a spell: a start of the engine, or a quorum that it has got back. */
export function returnsOf(facts: Facts): Line[] {
  const { lines, operations, witnesses } = facts;
  const hadPeers =
    operations.some(({ node }) => node !== lines[0]?.node) ||
    lines.some((line) => is(line, "quorum") && line.event.quorate && line.event.members !== 1);
  if (witnesses > 1 || !hadPeers) return [];
  const turns = turnsOf(facts);
  const regains = (i: number): boolean =>
    !isQuorum(turns[i], "lost") &&
    isQuorum(turns[i - 1], "lost") &&
    !is(turns[i - 2], "engine-started");
  return turns
    .filter((turn, i) => is(turn, "engine-started") || regains(i))
    .filter(({ atMs }) => atMs > (operations[0]?.atMs ?? Infinity));
}

/** A time in which the only witness was out. */
export interface Spell {
  /** Its last moment in the cluster. */
  outMs: number;
  /** What it found running when it had quorum again. */
  found: Instance[];
}

/** The spell that ends with one of {@link returnsOf}. Null where no snapshot follows, as in older logs. */
export function spellBefore(back: Line, { lines }: Facts): Spell | null {
  const end = lines.indexOf(back);
  const isGain = (line: Line): boolean => isQuorum(line, "acquired");
  const lastIn = lines.findLastIndex((line, i) => i < end && isGain(line));
  const turn = lines.findIndex((line, i) => i > lastIn && is(line, "engine-started", "quorum"));
  const out = lines[is(lines[turn], "quorum") ? turn : turn - 1];
  const gain = lines.findIndex((line, i) => i >= end && isGain(line));
  const snapshot = lines.findIndex((line, i) => i > gain && is(line, "snapshot"));
  if (gain < 0 || out === undefined || snapshot < 0) return null;
  return { outMs: out.atMs, found: instancesFound(lines, snapshot) };
}

export function blindRemarks(facts: Facts, sinceMs: number): Message[] {
  if (facts.operations.length === 0 && facts.lines.some((line) => is(line, "driver-connected")))
    return [say("on-remote-node")];
  const turns = turnsOf(facts);
  // An engine that starts without quorum logs no loss of it.
  const gains = turns.filter((line) => isQuorum(line, "acquired"));
  const ends = returnsOf(facts).map((line) => gains.find(({ atMs }) => atMs >= line.atMs));
  const times = [...new Set(ends)].flatMap((gain) =>
    gain !== undefined && gain.atMs >= sinceMs
      ? say("verbatim", { text: stamp(gain.atMs, facts.clock).slice(0, 19) })
      : [],
  );
  const { node } = facts.clock;
  const remarks: Message[] = [];
  if (facts.witnesses === 1 && turns.at(-1) !== gains.at(-1))
    remarks.push(say("seen-without-quorum", { node }));
  if (times.length > 0) remarks.push(say("was-out", { node, times: someOf(times.reverse(), 3) }));
  return remarks.length === 0 ? [] : [...remarks, say("ask-others")];
}

/** Whether the members that the witness met after its return ran the service, before anything else happened to it. */
export function isFoundElsewhere(
  { lines, operations }: Facts,
  { resource, promoted }: Pick<Instance, "resource" | "promoted">,
  back: Line,
): boolean {
  const next = operations.find((each) => each.resource === resource && each.atMs > back.atMs);
  return lines.some(
    (line) =>
      is(line, "snapshot") &&
      line.atMs >= back.atMs &&
      line.atMs < (next?.atMs ?? Infinity) &&
      line.event.instances.some(
        (each) =>
          each.resource === resource &&
          (each.promoted || !promoted) &&
          each.node !== back.node &&
          line.event.members.includes(each.node),
      ),
  );
}

/** Whether the first news of a service after `sinceMs` shows that nobody had taken it over. */
export function isFoundDown(
  facts: Facts,
  resource: string,
  promoted: boolean,
  sinceMs: number,
): boolean {
  // The fencing or confirmation of a node that has not come back since is no news of the services.
  const isNews = ({ atMs, node, byFencing, message }: Loss): boolean =>
    atMs > sinceMs &&
    (!(byFencing || message.code === "already-down") || wasMember(node, sinceMs, atMs, facts));
  const untilMs = facts.losses.find(isNews)?.atMs ?? Infinity;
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

/** Older logs name no members, so any node may have been one. */
function wasMember(node: string, sinceMs: number, untilMs: number, { lines }: Facts): boolean {
  const snapshots = lines.filter((line) => is(line, "snapshot"));
  return (
    snapshots.length === 0 ||
    snapshots.some(
      ({ atMs, event }) => atMs >= sinceMs && atMs < untilMs && event.members.includes(node),
    )
  );
}
