/** Which of the triggers took a service down. */

import { messageOf } from "../../foundations/events/mod.ts";
import { type Message, mentions, say } from "../../foundations/messages/mod.ts";
import { blame } from "./blame.ts";
import type { Decision } from "./decisions.ts";
import { type Due, dueAnyway } from "./due-anyway.ts";
import type { Facts } from "./facts.ts";
import type { Gap } from "./gaps.ts";
import type { Line } from "./line.ts";
import { is, nodeOf } from "./line.ts";
import type { Prover } from "./proof.ts";
import {
  type Cause,
  leavingNode,
  ofFailure,
  ofLine,
  ofLoss,
  ofPowerCut,
  triggersOf,
} from "./triggers.ts";
import { durationText } from "./words.ts";

/** How far a cause is looked for where the decisions do not tell what was new. */
const LOOK_BACK_MS = 60_000;

export class Causes {
  readonly #facts: Facts;
  /** All that can make the scheduler stop something. */
  readonly #triggers: Cause[];
  readonly #due = new Map<Decision, Map<string, Due>>();

  constructor(facts: Facts) {
    this.#facts = facts;
    this.#triggers = triggersOf(facts);
  }

  of(gap: Gap): Cause {
    const { ending } = gap;
    if (ending.how === "loss") return ofLoss(ending.loss, this.#facts);
    if (ending.how === "power-cut") return ofPowerCut(ending.cut);
    if (ending.how === "check") return ofLine(ending.line, this.#facts)!;
    if (ending.how === "commits" || ending.how === "reach")
      return {
        atMs: ending.line.atMs,
        message: messageOf(ending.line.event),
        remedy: [say(ending.how === "reach" ? "address-unreached.next" : "commits-wait.next")],
        isFault: true,
      };
    if (ending.how === "unseen") return ofUnseen(gap);
    if (ending.how === "boot") return ofBoot(gap, this.#facts);
    return ending.operation.phase === "failed" ? ofFailure(ending.operation) : this.#ofStop(gap);
  }

  /** What was new in the first of the decisions that wanted this stop. */
  #ofStop(gap: Gap): Cause {
    const decisions = this.#facts.decisions.filter(({ atMs }) => atMs <= gap.fromMs);
    const fate = fateIn(decisions.at(-1), gap);
    // What a stalled transition wanted was never done, so it is no cause of something else.
    const content = decisions.findLastIndex(
      (each) =>
        each.atMs < gap.upMs ||
        !each.disturbed.includes(gap.resource) ||
        (each.stalled === true && fateIn(each, gap) !== fate),
    );
    const decidedMs = decisions[content + 1]?.atMs;
    const untilMs = decidedMs ?? gap.fromMs;
    const all = (ms: number): Cause[] =>
      this.#triggers.filter(({ atMs }) => atMs >= ms && atMs <= untilMs);
    const before = decisions[content];
    // A fault is plain if neither the time nor a change can have had a part. That saves three runs of the scheduler.
    const news = before !== undefined && untilMs < before.recheckMs ? all(before.atMs + 1) : [];
    const isPlain = news.some(({ isFault }) => isFault) && !news.some(({ change }) => change);
    const due = isPlain ? undefined : this.#dueAnyway(gap, before, decisions[content + 1]);
    const isCleared = ({ change, atMs }: Cause): boolean =>
      due !== undefined && change !== undefined && atMs > decisions[content]!.atMs;
    const since = (ms: number): Cause[] => all(ms).filter((each) => !isCleared(each));
    const settledMs = Math.max(decisions[content]?.atMs ?? untilMs, this.#lastOfOtherDc(untilMs));
    const fresh = decidedMs === undefined ? [] : since(settledMs + 1);
    // The fencing that made room for its start can end after the last decision.
    const over = this.#facts.losses.filter(({ atMs, fenced }) => fenced && atMs < gap.upMs);
    const sinceUp = fresh.filter(({ atMs }) => over.every((loss) => loss.atMs !== atMs));
    if (due === "time")
      return { atMs: untilMs, message: say("by-time"), remedy: [], isFault: false };
    const certain = this.#likeliest(sinceUp, gap) ?? this.#likeliest(fresh, gap);
    if (certain !== undefined) return certain;
    const last =
      this.#standingCause(gap) ??
      since(untilMs - LOOK_BACK_MS).findLast((each) => !this.#isOfAnother(each, gap));
    // Without the decision, or with nothing new in it, only the order of events is known.
    const remedy = decidedMs === undefined ? this.#whomToAsk(untilMs) : [];
    if (last !== undefined) return { ...last, isGuess: true, remedy: [...last.remedy, ...remedy] };
    if (all(settledMs).some(isCleared))
      return { atMs: untilMs, message: say("by-state"), remedy, isFault: false };
    const message = say(decidedMs === undefined ? "no-input" : "nothing-new");
    return { atMs: untilMs, message, remedy, isFault: false };
  }

  /** A node that shuts down or has no quorum stops its services, whatever else has happened since. */
  #standingCause({ node, fromMs, upMs }: Gap): Cause | null {
    const { lines, witnesses } = this.#facts;
    const since = lines.filter(({ atMs }) => atMs > upMs && atMs <= fromMs);
    const joined = since.findLastIndex((line) => is(line, "snapshot", "engine-started"));
    const leaving = since.findLast((line, i) => i > joined && leavingNode(line) === node);
    const quorum = since.findLast(
      (line) => is(line, "quorum") && (witnesses === 1 || line.node === node),
    );
    const line = leaving ?? quorum;
    return line === undefined ? null : ofLine(line, this.#facts);
  }

  #whomToAsk(untilMs: number): Message[] {
    const { lines, witnesses } = this.#facts;
    if (witnesses === 1) return [say("ask-all-nodes")];
    const elected = lines.findLast((line) => line.atMs <= untilMs && nodeOf(line, "dc"));
    const dc = nodeOf(elected, "dc");
    if (dc === undefined || lines.some(({ node }) => node === dc)) return [];
    return [say("ask-dc", { node: dc })];
  }

  #dueAnyway({ resource }: Gap, before?: Decision, decision?: Decision): Due | undefined {
    if (before === undefined || decision === undefined) return undefined;
    // Another DC may have decided in between, with a configuration that is not at hand.
    if (this.#lastOfOtherDc(decision.atMs) > before.atMs) return undefined;
    const due = this.#due.get(decision) ?? dueAnyway(before, decision);
    this.#due.set(decision, due);
    return due.get(resource);
  }

  /** When the DC before this one last acted, if its decisions are not at hand. */
  #lastOfOtherDc(untilMs: number): number {
    const { lines, operations, witnesses } = this.#facts;
    if (witnesses > 1) return -Infinity;
    const elected = lines.findLast((line) => line.atMs <= untilMs && is(line, "dc"));
    const last =
      elected && operations.findLast(({ atMs, phase }) => phase === "began" && atMs < elected.atMs);
    return last?.atMs ?? -Infinity;
  }

  /** The fault of a resource that nothing ties to this one. A failed stop can cost the node, and so concerns all. */
  #isOfAnother({ failure, message }: Cause, { resource, node }: Gap): boolean {
    const isOfCheck = message.code === "service-check-failed";
    const id = isOfCheck ? String(message.values["resource"]) : failure?.resource;
    const [own, other] = [resource, id].map((each) => this.#facts.places.get(each ?? "")?.family);
    return !!own && !!other && own !== other && id !== node && failure?.task !== "stop";
  }

  #likeliest(causes: Cause[], gap: Gap): Cause | undefined {
    const { resource, node } = gap;
    const ids = this.#facts.places.get(resource)?.ids ?? [resource];
    const weight = (cause: Cause): number => {
      const { message, isFault, change, scoreOf } = cause;
      if (this.#isOfAnother(cause, gap)) return -1;
      // Another resource's promotion score matters only to what is tied to its promoted role, so almost any other cause is likelier.
      if (scoreOf !== undefined && !ids.includes(scoreOf)) return 0.5;
      const edited = change?.edits.flatMap(({ names }) => names) ?? [];
      const names = (some: string[]): boolean => mentions(message, some) || mentions(edited, some);
      return (
        (names([...ids, `${resource} (promoted)`]) ? 4 : 0) +
        (isFault ? 2 : 0) +
        (names([node]) ? 1 : 0)
      );
    };
    return causes.toSorted((a, b) => weight(a) - weight(b)).at(-1);
  }
}

/** What a decision does to the resource: `Move`, `Restart`, `Stop`. */
function fateIn(decision: Decision | undefined, { resource }: Gap): string {
  return (decision?.items ?? [])
    .flatMap(({ change, subject }) => (subject === resource ? change : []))
    .join();
}

function ofUnseen({ node, fromMs }: Gap): Cause {
  return {
    atMs: fromMs,
    message: say("found-stopped", { node }),
    remedy: [say("read-service-log")],
    isFault: true,
  };
}

function ofBoot(gap: Gap, { lines }: Facts): Cause {
  const { node, fromMs } = gap;
  const left = (line: Line): boolean =>
    nodeOf(line, "engine-lost") === node ||
    (line.node === node && is(line, line.stored ? "engine-stopped" : "engine-stopping"));
  const last = lines.findLast(
    (line) => line.atMs < fromMs && (left(line) || nodeOf(line, "engine-started") === node),
  );
  if (last !== undefined && left(last)) {
    const duration = durationText(fromMs - last.atMs);
    return { ...ofUnseen(gap), message: say("ended-unwatched", { node, duration }) };
  }
  return {
    atMs: fromMs,
    message: say("down-unseen", { node }),
    remedy: [say("read-journal", { node })],
    isFault: true,
  };
}

/** A cause as it is told for these gaps. `ids`: of what was down, and of what holds it. */
export function toldFor(
  cause: Cause,
  away: { gaps: Gap[]; ids: string[] },
  facts: Facts,
  prover: Prover,
): Cause {
  if (cause.change === undefined) return cause;
  const { message, remedy } = blame(cause.change, away, facts, prover);
  return { ...cause, message, remedy: [...remedy, ...cause.remedy] };
}
