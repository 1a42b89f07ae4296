/** Work that the engine leaves to a process of its own: the shared check, and the record of availability. */

import { BUILT_IN_ALERT } from "../../internal/engine/node/mod.ts";
import type { Log } from "../../internal/foundations/ports/mod.ts";
import type { AgentHost } from "../../internal/host/agents/mod.ts";

const TIMEOUT_MS = 60_000;
/** The record is kept this long after the first new event. After a node has joined, it soon gets what it has missed. */
const KEEP_AFTER_MS = { usual: 900_000, join: 150_000 };

/** Whoever asks for it gives it no input, and at most one such process runs. */
export function chore(agents: AgentHost, question: "refreshCheck" | "keepRecord"): () => void {
  let isRunning = false;
  return () => {
    if (isRunning) return;
    isRunning = true;
    // The thread of the agents starts it, because starting a process can wait for a disk.
    const own = { path: BUILT_IN_ALERT, question, env: {}, timeoutMs: TIMEOUT_MS };
    agents.start({ type: "run-alert", run: question, ...own }, () => {
      isRunning = false;
    });
  };
}

/** The same log, whose events also have the record of availability kept. A cluster at rest starts no process. */
export function keepingRecord(log: Log, keep: () => void): Log {
  let timer: Timer | undefined;
  let [dueMs, lastMs] = [Infinity, -Infinity];
  const runIn = (ms: number): void => {
    if (performance.now() + ms >= dueMs) return;
    clearTimeout(timer);
    dueMs = performance.now() + ms;
    timer = setTimeout(() => {
      dueMs = Infinity;
      keep();
      // A run leaves out the last minutes, and the other nodes may not have stored them either.
      if (performance.now() - lastMs < KEEP_AFTER_MS.usual) runIn(KEEP_AFTER_MS.usual);
    }, ms).unref();
  };
  return {
    write(level, message, event) {
      log.write(level, message, event);
      if (event === undefined) return;
      lastMs = performance.now();
      runIn(event.kind === "snapshot" ? KEEP_AFTER_MS.join : KEEP_AFTER_MS.usual);
    },
  };
}
