/** The one way in which planned work waits. */
import { isUnreached } from "../../engine/health/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import type { Facts, Finding } from "../../reports/status/mod.ts";
import { PROVIDER_MS } from "./reach.ts";
import type { Snapshot } from "./snapshot.ts";

export const POLL_MS = 1_000;
/** Operations have timeouts of their own, so no step should keep the cluster busy for this long. */
export const LONGEST_STEP_MS = 2 * 3_600_000;
/** A move can make a node so busy that its engine answers late. */
const LONGEST_SILENCE_MS = 60_000;
/** A check also asks the fence devices, so waiting does not repeat it at every look. */
const CHECK_PAUSE_MS = 15_000;

export const NO_CLUSTER =
  "the cluster does not answer on this node; see 'muster status', or use another node";

export interface Clock {
  /** Never jumps, unlike the time of day. */
  elapsedMs(): number;
  pause(ms: number): Promise<void>;
}

export interface Site extends Clock {
  /** Null while the cluster does not answer here. */
  look(): Promise<Snapshot | null>;
  /** The findings of a new `muster check`. */
  check(): Promise<Result<Finding[]>>;
}

export interface Patience {
  /** How long the idle cluster may lack something. */
  withinMs: number;
  /** `withinMs` also runs while the cluster is busy or silent. */
  isStrict?: boolean;
  /** Nothing may be lacking for this long. */
  steadyMs?: number;
}

/**
 * The cluster once it lacks nothing, or else what it lacked last. `lacks` throws to end the wait at
 * once.
 */
export async function until<T extends { idle: boolean; facts?: Facts | undefined }>(
  site: Clock & { look(): Promise<T | null> },
  lacks: (now: T) => string | null,
  { withinMs, isStrict = false, steadyMs = 0 }: Patience,
): Promise<Result<T>> {
  const leftMs = {
    idle: withinMs,
    busy: LONGEST_STEP_MS,
    silent: Math.max(withinMs, LONGEST_SILENCE_MS),
    rerouted: Math.max(withinMs, PROVIDER_MS),
  };
  for (let lackedMs = site.elapsedMs(); ; await site.pause(POLL_MS)) {
    const now = await site.look();
    const lacking = now === null ? NO_CLUSTER : lacks(now);
    const passedMs = site.elapsedMs() - lackedMs;
    if (lacking === null && passedMs >= steadyMs) return ok(now!);
    if (lacking === null) continue;
    lackedMs += passedMs;
    // A service that warms up has its start timeout, as an operation has.
    const warmsUp = now?.facts?.resources.some(({ checks }) =>
      checks?.some(({ state }) => state === "starting"),
    );
    const isRerouted = now?.facts?.resources.some(({ reach }) => isUnreached(reach));
    let state: keyof typeof leftMs = now === null ? "silent" : "busy";
    if (now?.idle && !warmsUp) state = isRerouted && withinMs > 0 ? "rerouted" : "idle";
    if (isStrict) state = "idle";
    leftMs[state] -= passedMs;
    if (leftMs[state] <= 0) return err(lacking);
  }
}

/**
 * Like {@link until}, but also judges the findings of a `muster check`, which begins once nothing
 * else is lacking.
 */
export function untilChecked(
  site: Site,
  lacks: (now: Snapshot) => string | null,
  patience: Patience,
): Promise<Result<Snapshot>> {
  let found: Result<Finding[]>;
  let dueMs = -Infinity;
  const look = async (): Promise<Snapshot | null> => {
    let now = await site.look();
    const lacking = now === null ? NO_CLUSTER : lacks(now);
    if (lacking !== null) [found, dueMs] = [err(lacking), -Infinity];
    else if (site.elapsedMs() >= dueMs) {
      found = await site.check();
      dueMs = site.elapsedMs() + CHECK_PAUSE_MS;
      // The check takes a while, and longest if a node has died meanwhile.
      now = await site.look();
    }
    return now && found.ok ? { ...now, checked: found.value } : now;
  };
  return until({ ...site, look }, (now) => (found.ok ? lacks(now) : found.error), patience);
}
