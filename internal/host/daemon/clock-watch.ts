import { localTime, type TimeZone } from "../../foundations/base/mod.ts";
import type { Clock } from "../../foundations/ports/mod.ts";

const POLL_MS = 2_000;
/** Rules know no finer time. */
const SMALLEST_STEP_MS = 1_000;

/**
 * Tells when local time has stepped: the clock was set, daylight saving time began or ended, or the
 * machine got another zone. A timer that was set for a time of day is wrong from then on.
 */
export function watchLocalTime(clock: Clock, zone: TimeZone, stepped: () => void): void {
  const lead = (): number => {
    const [wallMs, monotonicMs] = [clock.wallMs(), clock.monotonicMs()];
    return wallMs + localTime(wallMs, zone).localOffset * 1000 - monotonicMs;
  };
  let known = lead();
  const look = (): void => {
    clock.timer(POLL_MS, look);
    const seen = lead();
    if (Math.abs(seen - known) < SMALLEST_STEP_MS) return;
    known = seen;
    stepped();
  };
  clock.timer(POLL_MS, look);
}
