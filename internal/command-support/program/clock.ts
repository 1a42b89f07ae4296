import type { Clock } from "../../config-file/mod.ts";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** A signal first lets `work` undo what it has begun, and then ends the process. */
export async function withClock<T>(work: (clock: Clock) => Promise<T>): Promise<T> {
  let received: NodeJS.Signals | null = null;
  const stopListening = (): void => {
    for (const signal of SIGNALS) process.off(signal, interrupt);
  };
  const interrupt = (signal: NodeJS.Signals): void => {
    received = signal;
  };
  for (const signal of SIGNALS) process.on(signal, interrupt);
  try {
    return await work({
      nowMs: Date.now,
      pause: Bun.sleep,
      isInterrupted: () => received !== null,
    });
  } finally {
    stopListening();
    // Ends by the signal, so that the calling script stops too.
    if (received !== null) process.kill(process.pid, received);
  }
}
