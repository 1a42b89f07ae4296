/** One moment on both clocks of a machine. Neither may be compared with another machine's. */
export interface Instant {
  /** For durations: never steps, and begins anywhere. */
  monotonicMs: number;
  /** For dates: since 1970, and may step either way. */
  wallMs: number;
}

/** Local time at a moment (seconds since 1970): seconds east of UTC, and the short name, as CEST. */
export type TimeZone = (epochSeconds: number) => { offset: number; name: string };

export const UTC: TimeZone = () => ({ offset: 0, name: "UTC" });

/** What rules go by: the wall clock, and how many seconds east of UTC local time is then. */
export interface LocalTime {
  nowMs: number;
  localOffset: number;
}

export function localTime(wallMs: number, zone: TimeZone): LocalTime {
  return { nowMs: wallMs, localOffset: zone(Math.floor(wallMs / 1000)).offset };
}
