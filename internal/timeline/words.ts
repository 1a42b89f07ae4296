import { readableInterval } from "../base/mod.ts";

/** `a; b; and 3 more`. */
export function someOf(items: string[], most: number): string {
  const rest = items.length > most ? [`and ${items.length - most} more`] : [];
  return [...items.slice(0, most), ...rest].join("; ");
}

/** `0.25 s`, `8.6 s`, `2m5s`. */
export function durationText(ms: number): string {
  if (ms >= 60_000) return readableInterval(Math.round(ms / 1000) * 1000);
  return `${(Math.max(0, ms) / 1000).toFixed(ms < 1000 ? 2 : 1)} s`;
}
