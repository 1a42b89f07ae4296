import { expect, test } from "bun:test";
import { join } from "node:path";

test("the signals for Pacemaker's blackbox do not end a daemon", async () => {
  const daemon = JSON.stringify(
    join(import.meta.dir, "../../../internal/command-support/daemon/daemon.ts"),
  );
  const script = `
    (await import(${daemon})).stopOnSignals({ stop: () => process.exit(42) });
    for (const signal of ["SIGUSR1", "SIGUSR2", "SIGTERM"]) process.kill(process.pid, signal);
    await Bun.sleep(60_000);`;
  expect(await Bun.spawn([process.execPath, "-e", script]).exited).toBe(42);
}, 120_000);
