/** An idle cluster writes nothing, and would notice a hung or full disk only at its next failover. */
import { fdatasyncSync, ftruncateSync, statSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { Clock } from "../../foundations/ports/mod.ts";
import { inClusterFolder, openToAppend, withDescriptor } from "../files/regular-file.ts";

/** The last probe also dates a power cut, so this is the error of that outage's length. */
const PROBE_MS = 5_000;
const HUNG_MS = 15_000;
const HUNG = `its disk has not completed a write for more than ${HUNG_MS / 1000} s`;

/** Waits for the disk, so it runs in a thread. */
export function probeDisk(folder: string): void {
  inClusterFolder(folder, (at) =>
    withDescriptor(openToAppend(at(".probe"), 0o600), (fd) => {
      ftruncateSync(fd);
      writeSync(fd, "\n");
      fdatasyncSync(fd);
    }),
  );
}

/** The engine still ran when it last wrote this file, which is all that a power cut leaves to go by. */
export function lastProbeMs(folder: string): number | undefined {
  try {
    return Math.floor(statSync(join(folder, ".probe")).mtimeMs);
  } catch {
    return undefined;
  }
}

/** Runs one probe at a time, without end. `report` is told each result, and repeatedly while a probe hangs. */
export function watchDisk(
  clock: Pick<Clock, "timer">,
  probe: () => Promise<void>,
  report: (trouble: string | null) => void,
  firstMs = 1_000,
): void {
  clock.timer(firstMs, async () => {
    const complain = (): void => {
      report(HUNG);
      cancel = clock.timer(HUNG_MS, complain);
    };
    let cancel = clock.timer(HUNG_MS, complain);
    const trouble = await probe().then(
      () => null,
      ({ message }: Error) => message,
    );
    cancel();
    report(trouble);
    watchDisk(clock, probe, report, PROBE_MS);
  });
}
