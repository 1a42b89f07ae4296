import { hostname, userInfo } from "node:os";
import type { Clock, Runner } from "../../administration/work/mod.ts";
import { askDcTime, dcNowMs } from "../../host/clients/mod.ts";
import { accountOf, givenMachineName, namedCaller } from "../../host/os/mod.ts";
import { endBySignal } from "./io.ts";

export const CLOCK: Clock = { elapsedMs: () => performance.now(), pause: (ms) => Bun.sleep(ms) };

export function thisRunner(isInterrupted: () => boolean): Runner {
  return {
    ...CLOCK,
    user: (namedCaller() ?? accountOf(userInfo().uid))?.user ?? "",
    node: givenMachineName() ?? hostname(),
    pid: process.pid,
    nowMs: dcNowMs,
    readClock: askDcTime,
    isInterrupted,
    every(ms, task) {
      let running: Promise<unknown> | null = null;
      const timer = setInterval(() => (running ??= task().finally(() => (running = null))), ms);
      return () => clearInterval(timer);
    },
  };
}

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** A signal first lets `work` undo what it has begun, and then ends the process. */
export async function withClock<T>(work: (runner: Runner) => Promise<T>): Promise<T> {
  let received: NodeJS.Signals | null = null;
  const stopListening = (): void => {
    for (const signal of SIGNALS) process.off(signal, interrupt);
  };
  const interrupt = (signal: NodeJS.Signals): void => {
    received = signal;
  };
  for (const signal of SIGNALS) process.on(signal, interrupt);
  try {
    return await work(thisRunner(() => received !== null));
  } finally {
    stopListening();
    if (received !== null) endBySignal(received);
  }
}
