/** While a command waits for the cluster, a line at the terminal says for what. */
import { writeSync } from "node:fs";
import { isatty } from "node:tty";
import { printable } from "../../foundations/base/mod.ts";

/** A short wait prints nothing, and loads nothing. */
const QUIET_MS = 1_000;
const REFRESH_MS = 1_000;
/** The pause is this many times as long as reading the state took, to spare a large cluster's engine. */
const REST_FACTOR = 4;
const ERASE_LINE = "\r\x1b[K";

/** Passes on the outcome of `waiting`. The line is erased at the end; without a terminal there is none. */
export async function showingProgress<T>(waiting: Promise<T>): Promise<T> {
  if (!isatty(1) || !isatty(2) || process.env["TERM"] === "dumb") return waiting;
  const begunMs = performance.now();
  let [isOver, isShown] = [false, false];
  const refresh = async (): Promise<void> => {
    const readMs = performance.now();
    const work = await (await import("./pending.ts")).pendingWork();
    if (isOver) return;
    const text = `Waiting ${Math.round((performance.now() - begunMs) / 1000)} s: ${printable(work)}`;
    // Not through errOut: pcs captures that for the tools that it runs.
    writeSync(2, ERASE_LINE + text.slice(0, (process.stderr.columns || 80) - 1));
    isShown = true;
    timer = later(Math.max(REFRESH_MS, REST_FACTOR * (performance.now() - readMs)));
  };
  // The wait goes on if the terminal is gone.
  const later = (delayMs: number): Timer => setTimeout(() => refresh().catch(() => {}), delayMs);
  let timer = later(QUIET_MS);
  try {
    return await waiting;
  } finally {
    isOver = true;
    clearTimeout(timer);
    if (isShown && isatty(2)) writeSync(2, ERASE_LINE);
  }
}
