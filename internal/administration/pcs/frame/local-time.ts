import type { LocalTime } from "../../../foundations/base/mod.ts";
import type { PcsEnvironment } from "./environment.ts";

/** The time that rules go by. */
export function localNow(env: PcsEnvironment): LocalTime {
  return { nowMs: env.nowMs, localOffset: env.offsetAt(Math.floor(env.nowMs / 1000)) };
}

/** `2023-11-14 22:27:09`, in local time. */
export function localText(env: PcsEnvironment, epochMs: number): string {
  const seconds = Math.round(epochMs / 1000);
  return new Date((seconds + env.offsetAt(seconds)) * 1000)
    .toISOString()
    .slice(0, 19)
    .replace("T", " ");
}
