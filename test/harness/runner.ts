import type { Runner } from "../../internal/administration/work/mod.ts";

let pids = 0;

/** A process whose time passes only while it pauses. `advance` lets that time pass for the cluster. */
export function fakeRunner(nowMs: () => number, advance: (ms: number) => void): Runner {
  const timers = new Set<{ dueMs: number; ms: number; task(): Promise<unknown> }>();
  return {
    user: "root",
    node: "node2",
    pid: ++pids,
    nowMs,
    elapsedMs: nowMs,
    isInterrupted: () => false,
    every(ms, task) {
      const timer = { dueMs: nowMs() + ms, ms, task };
      timers.add(timer);
      return () => timers.delete(timer);
    },
    async pause(ms) {
      advance(ms);
      for (const timer of timers) {
        if (timer.dueMs > nowMs()) continue;
        timer.dueMs = nowMs() + timer.ms;
        await timer.task();
      }
    },
  };
}
