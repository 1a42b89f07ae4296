/**
 * An engine that is back in time is not fenced, and the DC decides nothing without it. One that keeps
 * crashing would hold up the cluster for ever, so it stays away until it is missed. It counts by itself,
 * since DCs change.
 */
import { z } from "zod";

/** So many engines in a row, each ended so soon after it began, are a loop. */
const CRASHES = 5;
const SHORT_LIFE_MS = 60_000;
/** Time to be missed and fenced; less than the unit's TimeoutStartSec. */
const PAUSE_MS = 30_000;

/** The key of the note in the journal. An engine that ends on purpose deletes it. */
export const LIFE_NOTE = "life/engine";

const life = z.object({ beganMs: z.number(), crashes: z.number() });

export interface Beginning {
  /** How long this engine keeps away from the ring, and what it logs then. */
  pause: { ms: number; why: string } | null;
  note: z.output<typeof life>;
}

/** `uptimeMs` is the machine's. */
export function beginLife(journal: ReadonlyMap<string, unknown>, uptimeMs: number): Beginning {
  const last = life.safeParse(journal.get(LIFE_NOTE)).data;
  const short = last !== undefined && uptimeMs - last.beganMs < SHORT_LIFE_MS;
  const crashes = short ? last.crashes + 1 : 0;
  if (crashes < CRASHES) return { pause: null, note: { beganMs: uptimeMs, crashes } };
  const why =
    `pacemakerd has crashed ${crashes} times in a row: waiting ${PAUSE_MS / 1000}s before joining, ` +
    "so that the cluster can recover this node's resources";
  return { pause: { ms: PAUSE_MS, why }, note: { beganMs: uptimeMs + PAUSE_MS, crashes } };
}
