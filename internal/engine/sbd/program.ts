/**
 * Work on one disk is written as a generator that yields requests. The `sbd` command, the watcher and
 * the simulator run the same generators, each with its own {@link SectorPort} and clock.
 */
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import type { Cancel, Clock } from "../../foundations/ports/mod.ts";

/** `create` also insists that nothing else, such as a file system, is using the device. */
export type OpenMode = "read" | "write" | "create";

export type SectorRequest =
  /** Opens the device anew, and answers with its first sector. That tells the sector size. */
  | { type: "open"; mode: OpenMode }
  | { type: "read"; sector: number; count: number }
  | { type: "write"; sector: number; bytes: Uint8Array };

/** Uncached access to one disk, one request at a time. A disk that hangs never calls back. */
export interface SectorPort {
  /** An error completes a sentence that begins with the device's path. */
  request(request: SectorRequest, done: (result: Result<Uint8Array>) => void): void;
}

export type DiskProgram<T> = Generator<SectorRequest | { type: "wait"; ms: number }, T, Uint8Array>;

/** Thrown in a program when its disk cannot be used. The text follows the device's path. */
export class DiskFailure extends Error {}

export interface ProgramPorts {
  disk: SectorPort;
  clock: Clock;
  /** The program fails when one request takes longer. Absent: it waits for as long as that takes. */
  requestLimitMs?: number;
}

export function runProgram<T>(
  program: DiskProgram<T>,
  { disk, clock, requestLimitMs }: ProgramPorts,
  done: (result: Result<T>) => void,
): Cancel {
  let over = false;
  let cancelTimer: Cancel | null = null;
  const cancel = (): void => {
    over = true;
    cancelTimer?.();
  };
  const finish = (result: Result<T>): void => {
    cancel();
    done(result);
  };
  const resume = (reply: Result<Uint8Array>): void => {
    cancelTimer?.();
    cancelTimer = null;
    if (over) return;
    let next: ReturnType<typeof program.next>;
    try {
      next = reply.ok ? program.next(reply.value) : program.throw(new DiskFailure(reply.error));
    } catch (error) {
      if (!(error instanceof DiskFailure)) throw error;
      return finish(err(error.message));
    }
    if (over) return;
    if (next.done === true) return finish(ok(next.value));
    if (next.value.type === "wait") {
      cancelTimer = clock.timer(next.value.ms, () => resume(NOTHING));
      return;
    }
    if (requestLimitMs !== undefined) {
      const late = `did not answer within ${requestLimitMs / 1000} s`;
      cancelTimer = clock.timer(requestLimitMs, () => finish(err(late)));
    }
    disk.request(next.value, resume);
  };
  resume(NOTHING);
  return cancel;
}

const NOTHING = ok(new Uint8Array(0));
