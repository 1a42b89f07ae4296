import { writeSync } from "node:fs";
import { mkdir, open } from "node:fs/promises";
import { dirname } from "node:path";
import { printable } from "../../internal/base/printable.ts";
import type { LoggingSettings } from "../../internal/corosync-conf/mod.ts";
import { within } from "../../internal/host/clock.ts";
import { descriptorSink, LineQueue } from "../../internal/host/line-queue.ts";
import { logStamp } from "../../internal/host/log.ts";
import { isDevice } from "../../internal/host/log-file.ts";
import { underRoot } from "../../internal/host/paths.ts";
import {
  APPEND,
  NotRegularError,
  openToAppend,
  withDescriptor,
} from "../../internal/host/regular-file.ts";

export type RingLogLevel = "error" | "warning" | "notice" | "info" | "debug";
/** Corosync's subsystem names. */
export type Subsystem =
  | "CMAP"
  | "MAIN"
  | "TOTEM"
  | "QUORUM"
  | "VOTEQ"
  | "CPG"
  | "CFG"
  | "KNET"
  | "SYNC";

const RANK: RingLogLevel[] = ["error", "warning", "notice", "info", "debug"];
const FLUSH_MS = 2_000;

/**
 * Log lines in Corosync's form, to standard error and to the file that corosync.conf names. The token
 * waits for neither.
 */
export class RingLog {
  readonly #toJournal = new LineQueue({ sink: descriptorSink(2), gap: (remark) => `${remark}\n` });
  readonly #toFile = new LineQueue({
    sink: async (bytes) => (this.#file === null ? bytes.length : append(this.#file, bytes)),
    gap: (remark) => `${remark}\n`,
    onFailure: ({ message }) =>
      this.write("error", "MAIN", `Unable to open log file ${this.#file}: ${message}`),
  });
  #file: string | null = null;
  #limit = 3;
  #stamp: LoggingSettings["timestamp"] = "hires";
  #toStderr = true;
  nodeName = "";

  configure(settings: LoggingSettings): void {
    this.#limit = settings.debug ? 4 : RANK.indexOf(levelOf(settings.logfilePriority));
    this.#stamp = settings.timestamp;
    this.#toStderr = settings.toStderr;
    this.#file =
      settings.toLogfile && settings.logfile !== null ? underRoot(settings.logfile) : null;
    this.reopen();
  }

  /** After log rotation. Each write opens the file anew: what waits for it is tried at once. */
  reopen(): void {
    void this.#toFile.flush();
  }

  /** For a process that is about to end. */
  async flush(): Promise<void> {
    await within(FLUSH_MS, Promise.all([this.#toFile.flush(), this.#toJournal.flush()]));
  }

  write(level: RingLogLevel, subsystem: Subsystem, text: string): void {
    if (RANK.indexOf(level) > this.#limit) return;
    const { plain, full } = this.#lines(level, subsystem, text);
    if (this.#toStderr) this.#toJournal.add(plain);
    if (this.#file !== null) this.#toFile.add(full);
  }

  /** Writes an error at once, for a process that must not take another turn. */
  fatal(text: string): void {
    const { plain, full } = this.#lines("error", "MAIN", text);
    try {
      if (this.#toStderr) writeSync(2, plain);
      if (this.#file !== null)
        withDescriptor(openToAppend(this.#file, 0o644), (fd) => writeSync(fd, full));
    } catch {
      // It ends all the same.
    }
  }

  #lines(level: RingLogLevel, subsystem: Subsystem, text: string): { plain: string; full: string } {
    const stamp = timestamp(this.#stamp);
    const body = `${level.padEnd(7)} [${subsystem.padEnd(6)}] ${printable(text)}\n`;
    return {
      plain: `${stamp}${body}`,
      full: `${stamp}[${process.pid}] ${this.nodeName} corosync ${body}`,
    };
  }
}

/** Follows no link: some distributions let the cluster's group write to the log's folder. */
async function append(path: string, bytes: Uint8Array): Promise<number> {
  await mkdir(dirname(path), { recursive: true });
  const file = await open(path, isDevice(path) ? "a" : APPEND, 0o644);
  try {
    const kind = await file.stat();
    if (!isDevice(path) && (!kind.isFile() || kind.nlink > 1)) throw new NotRegularError(path);
    return (await file.write(bytes)).bytesWritten;
  } finally {
    await file.close();
  }
}

function levelOf(priority: LoggingSettings["logfilePriority"]): RingLogLevel {
  switch (priority) {
    case "emerg":
    case "alert":
    case "crit":
    case "err":
      return "error";
    default:
      return priority;
  }
}

function timestamp(kind: LoggingSettings["timestamp"]): string {
  if (kind === "off") return "";
  return `${kind === "hires" ? logStamp() : logStamp().replace(/\.\d+$/, "")} `;
}
