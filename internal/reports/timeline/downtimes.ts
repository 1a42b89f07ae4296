/** Each time in which a resource ran nowhere, with its cause, and whether somebody had asked for it. */
import { hasCode, type Message } from "../../foundations/messages/mod.ts";
import { Causes } from "./causes.ts";
import type { Facts } from "./facts.ts";
import { type Gap, gapsOf } from "./gaps.ts";
import { type Cause, ofFailure, ofLoss } from "./triggers.ts";

export interface Downtime extends Pick<Gap, "resource" | "promoted" | "fromMs" | "toMs"> {
  cause: Message;
  isPlanned: boolean;
  isGuess?: true | undefined;
}

/** Those that reach into the time from `sinceMs` on. A planned one is unplanned from the first fault that prolongs it. */
export function downtimesOf(facts: Facts, sinceMs: number): Downtime[] {
  const causes = new Causes(facts);
  const failures = Map.groupBy(
    facts.operations.filter(({ phase, task }) => phase === "failed" && task !== "monitor"),
    ({ resource }) => resource,
  );
  return gapsOf(facts)
    .filter(({ toMs }) => (toMs ?? Infinity) > sinceMs)
    .flatMap((gap) => {
      const first = downtimeOf(gap, causes.of(gap));
      const isWithin = ({ atMs }: { atMs: number }): boolean =>
        atMs >= gap.fromMs && atMs <= (gap.toMs ?? Infinity);
      const failure = failures.get(gap.resource)?.find(isWithin);
      const fault = failure
        ? ofFailure(failure)
        : gap.interruption && ofLoss(gap.interruption, facts);
      if (!first.isPlanned || fault === undefined) return first;
      const fromMs = Math.max(gap.fromMs, fault.loss?.silentMs ?? fault.atMs);
      return [{ ...first, toMs: fromMs }, downtimeOf({ ...gap, fromMs }, fault)];
    });
}

/** A stop that nothing explains is not excused as planned. */
function downtimeOf(
  { resource, promoted, fromMs, toMs }: Gap,
  { message, isFault, isGuess }: Cause,
): Downtime {
  const isUnexplained = message.code === "no-input" || message.code === "nothing-new";
  return {
    resource,
    promoted,
    fromMs,
    toMs,
    cause: message,
    isPlanned: !isUnexplained && (!isFault || hasCode(message, ["by-drill"])),
    isGuess: isGuess || isUnexplained || undefined,
  };
}
