import { readableInterval } from "../../foundations/base/mod.ts";

/** `0.25 s`, `8.6 s`, `2m5s`. */
export function durationText(ms: number): string {
  if (ms >= 60_000) return readableInterval(Math.round(ms / 1000) * 1000);
  return `${(Math.max(0, ms) / 1000).toFixed(ms < 1000 ? 2 : 1)} s`;
}
