import type { TimeZone } from "../../../internal/foundations/base/mod.ts";

/** A time zone around the moment at which a simulation begins; written out, so that no system's data count. */
export interface Zone {
  /** When the simulation begins, milliseconds since 1970. */
  startMs: number;
  /** When daylight saving time begins or ends; null: never. */
  changeMs: number | null;
  /** Minutes ahead of UTC at a moment. */
  offsetMinutes(atMs: number): number;
}

const MINUTE_MS = 60_000;
/** Even a storm lasts until the clocks are changed. */
const BEFORE_MS = 2 * MINUTE_MS;

function changing(at: string, before: number, after: number): Zone {
  const changeMs = Date.parse(at);
  return {
    startMs: changeMs - BEFORE_MS,
    changeMs,
    offsetMinutes: (atMs) => (atMs < changeMs ? before : after),
  };
}

function steady(start: string, minutes: number): Zone {
  return { startMs: Date.parse(start), changeMs: null, offsetMinutes: () => minutes };
}

/** All but UTC begin at night, shortly before or within {@link NIGHT}. */
export const ZONES: Readonly<Record<string, Zone>> = {
  UTC: steady("2026-11-23T11:00:00Z", 0),
  "Asia/Shanghai": steady("2026-11-23T01:58:00+08:00", 480),
  "Asia/Kathmandu": steady("2026-11-23T03:58:00+05:45", 345),
  "Europe/Berlin": changing("2027-03-28T01:00:00Z", 60, 120),
  "America/New_York": changing("2026-11-01T06:00:00Z", -240, -300),
  "Australia/Lord_Howe": changing("2027-04-03T15:00:00Z", 660, 630),
};

/** The local hours, both included, in which the nightly job runs. */
export const NIGHT = { from: 2, to: 3 };

export function timeZone(zone: Zone): TimeZone {
  return (epochS) => ({ offset: zone.offsetMinutes(epochS * 1000) * 60, name: "local" });
}

export function localHour(zone: Zone, atMs: number): number {
  return new Date(atMs + zone.offsetMinutes(atMs) * MINUTE_MS).getUTCHours();
}
