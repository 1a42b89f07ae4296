import { writeSync } from "node:fs";
import { mkdir, open } from "node:fs/promises";
import { dirname } from "node:path";
import { printable } from "../../foundations/base/mod.ts";
import type { LoggingSettings, LogTargets } from "../../foundations/corosync-conf/mod.ts";
import type { RingLogLevel, Subsystem } from "../../ring/member/mod.ts";
import {
  descriptorSink,
  isDevice,
  LineQueue,
  logStamp,
  Repeats,
  stderrIsJournal,
  syslog,
} from "../daemon/mod.ts";
import { APPEND, NotRegularError, openToAppend, withDescriptor } from "../files/mod.ts";
import { underRoot, within } from "../os/mod.ts";
import { Blackbox } from "./blackbox.ts";

const SEVERITY: Record<RingLogLevel, number> = {
  error: 3,
  warning: 4,
  notice: 5,
  info: 6,
  debug: 7,
};
/** Until corosync.conf is read. */
const AT_START: LoggingSettings = {
  toStderr: true,
  toSyslog: false,
  logfile: null,
  logfilePriority: SEVERITY.info,
  syslogPriority: SEVERITY.info,
  syslogFacility: 0,
  timestamp: "hires",
  blackbox: true,
  subsystems: new Map(),
};
const FLUSH_MS = 2_000;

/** Log lines in Corosync's form, to where corosync.conf sends them. The token waits for none. */
export class RingLog {
  readonly #toJournal = new LineQueue({ sink: descriptorSink(2), gap: (remark) => `${remark}\n` });
  readonly #files = new Map<string, LineQueue>();
  readonly #stderrIsJournal = stderrIsJournal();
  readonly #errors = new Repeats((text) => this.#write("error", "MAIN", text));
  #settings = AT_START;
  readonly blackbox = new Blackbox();
  nodeName = "";

  configure(settings: LoggingSettings): void {
    this.#settings = settings;
    this.reopen();
  }

  /** After log rotation. Each write opens the file anew: what waits for it is tried at once. */
  reopen(): void {
    for (const queue of this.#files.values()) void queue.flush();
  }

  /** For a process that is about to end. */
  async flush(): Promise<void> {
    this.#errors.flush();
    const queues = [...this.#files.values(), this.#toJournal];
    await within(FLUSH_MS, Promise.all(queues.map((queue) => queue.flush())));
  }

  write(level: RingLogLevel, subsystem: Subsystem, text: string): void {
    if (this.#settings.blackbox)
      this.blackbox.add(`${level.padEnd(7)} [${subsystem.padEnd(6)}] ${text}`);
    if (level !== "error" || this.#errors.admits(text)) this.#write(level, subsystem, text);
  }

  #write(level: RingLogLevel, subsystem: Subsystem, text: string): void {
    const to = this.#targets(subsystem);
    const inJournal = this.#syslog(level, subsystem, text) && this.#stderrIsJournal;
    if (SEVERITY[level] > Math.max(to.logfilePriority, SEVERITY.error)) return;
    const { plain, full } = this.#lines(level, subsystem, text);
    if (to.toStderr && !inJournal) this.#toJournal.add(plain);
    if (to.logfile !== null) this.#queueOf(underRoot(to.logfile)).add(full);
  }

  /** Writes an error at once, for a process that must not take another turn. */
  fatal(text: string): void {
    const { toStderr, logfile } = this.#targets("MAIN");
    const inJournal = this.#syslog("error", "MAIN", text) && this.#stderrIsJournal;
    const { plain, full } = this.#lines("error", "MAIN", text);
    try {
      if (toStderr && !inJournal) writeSync(2, plain);
      if (logfile !== null)
        withDescriptor(openToAppend(underRoot(logfile), 0o644), (fd) => writeSync(fd, full));
      this.blackbox.add(text);
      this.blackbox.saveNow();
    } catch {
      // It ends all the same.
    }
  }

  #targets(subsystem: Subsystem): LogTargets {
    return this.#settings.subsystems.get(subsystem) ?? this.#settings;
  }

  #syslog(level: RingLogLevel, subsystem: Subsystem, text: string): boolean {
    const to = this.#targets(subsystem);
    if (!to.toSyslog || SEVERITY[level] > to.syslogPriority) return false;
    return syslog(
      "corosync",
      to.syslogFacility,
      SEVERITY[level],
      `  [${subsystem.padEnd(6)}] ${printable(text)}`,
    );
  }

  #queueOf(file: string): LineQueue {
    const queue =
      this.#files.get(file) ??
      new LineQueue({
        sink: (bytes) => append(file, bytes),
        gap: (remark) => `${remark}\n`,
        onFailure: ({ message }) =>
          this.write("error", "MAIN", `Unable to open log file ${file}: ${message}`),
      });
    this.#files.set(file, queue);
    return queue;
  }

  #lines(level: RingLogLevel, subsystem: Subsystem, text: string): { plain: string; full: string } {
    const stamp = timestamp(this.#settings.timestamp);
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

function timestamp(kind: LoggingSettings["timestamp"]): string {
  if (kind === "off") return "";
  return `${kind === "hires" ? logStamp() : logStamp().replace(/\.\d+$/, "")} `;
}
