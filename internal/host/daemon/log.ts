import { hostname } from "node:os";
import { DAEMON_FACILITY, printable } from "../../foundations/base/mod.ts";
import { hasPacemakerWording, PacemakerLines, withOwnText } from "../../foundations/events/mod.ts";
import type { Log, LogLevel } from "../../foundations/ports/mod.ts";
import { localZone } from "../os/libc-zone.ts";
import { eventLine } from "./event-store.ts";
import { descriptorSink, LineQueue, type Sink } from "./line-queue.ts";
import { Repeats } from "./repeats.ts";
import { stderrIsJournal, syslog } from "./syslog.ts";

const LONGEST_MESSAGE = 8192;

const ORDER: LogLevel[] = ["error", "warning", "notice", "info", "debug"];
/** Messages of these levels are counted when they keep coming. */
const COUNTED: LogLevel[] = ["error", "warning"];
/** syslog's numbers, understood by the journal as a prefix of a line on standard error. */
const SYSLOG: Record<LogLevel, number> = { error: 3, warning: 4, notice: 5, info: 6, debug: 7 };

export interface LogOptions {
  /** Shown in each line: pacemaker-controld style, `muster-engine`. */
  program: string;
  /** The detail log; null for none. */
  file: Sink | null;
  /** The event store. */
  events?: Sink;
  /** The least important level that goes to the file. */
  fileLevel: LogLevel;
  /** The least important level that goes to standard error (the journal); null for none. */
  errorLevel: LogLevel | null;
  /** Lines in Pacemaker's wording go there whatever their level. */
  passesPacemakerLines?: boolean;
  /** Those lines also go to syslog; where standard error is the journal, instead. */
  syslogFacility?: number | null;
  nodeName?: string;
}

export interface DaemonLog extends Log {
  /** Settles when what can be written is. */
  flush(): Promise<unknown>;
}

/**
 * A log in Pacemaker's form: `Nov 23 11:40:07.123 node program [pid] level: message`. Writing never
 * waits: lines are kept while the disk stalls or is full, and the cluster goes on.
 */
export function openLog(options: LogOptions): DaemonLog {
  const fileRank = ORDER.indexOf(options.fileLevel);
  const errorRank = options.errorLevel === null ? -1 : ORDER.indexOf(options.errorLevel);
  const node = options.nodeName ?? hostname();
  const fileLine = (level: LogLevel, text: string, program = options.program): string =>
    `${logStamp()} ${node} ${program} [${process.pid}] ${level}: ${text}\n`;
  const journal = new LineQueue({
    sink: descriptorSink(2),
    gap: (text) => journalLine("warning", text),
  });
  const file =
    options.file &&
    new LineQueue({
      sink: options.file,
      gap: (text) => fileLine("warning", text),
      onFailure: ({ message }) =>
        journal.add(journalLine("error", `The log file cannot be written for now: ${message}`)),
    });
  const write = (
    level: LogLevel,
    message: string,
    program = options.program,
    isWatched = false,
  ): void => {
    const rank = ORDER.indexOf(level);
    if (rank <= fileRank) file?.add(fileLine(level, oneLine(message), program));
    if (rank > errorRank && !(isWatched && options.passesPacemakerLines)) return;
    if (!toSyslog({ ...options, program }, level, oneLine(message)))
      journal.add(journalLine(level, oneLine(message)));
  };
  const events =
    options.events &&
    new LineQueue({
      sink: options.events,
      gap: () => eventLine({ kind: "gap" }),
      onFailure: ({ message }) => write("error", `Events cannot be stored for now: ${message}`),
    });
  const repeats = new Map<LogLevel, Repeats>(
    COUNTED.map((level) => [level, new Repeats((text) => write(level, text))]),
  );
  const admits = (level: LogLevel, message: string): boolean =>
    repeats.get(level)?.admits(oneLine(message)) ?? true;
  const pacemaker = new PacemakerLines();
  return {
    write(level, message, event) {
      if (event !== undefined) events?.add(eventLine(event));
      const lines = event === undefined ? [] : pacemaker.of(event, localDate);
      const standIn = level === "debug" || lines[0]?.isExtra ? undefined : lines[0];
      if (standIn === undefined && admits(level, message))
        write(level, message, options.program, hasPacemakerWording(message, event));
      for (const line of lines) {
        const own = line === standIn ? message : "";
        // Pacemaker's line may have a date, so it is counted by ours.
        if (admits(line.level, own || `${line.program}: ${message}`))
          write(line.level, withOwnText(line.text, own), line.program, true);
      }
    },
    flush() {
      for (const each of repeats.values()) each.flush();
      return Promise.all([file?.flush(), events?.flush(), journal.flush()]);
    },
  };
}

/**
 * True when the journal has the line now. Without a facility of its own, a line for the journal is
 * left to standard error, which the unit's settings govern.
 */
export function toSyslog(
  { program, syslogFacility }: Pick<LogOptions, "program" | "syslogFacility">,
  level: LogLevel,
  text: string,
): boolean {
  const inJournal = stderrIsJournal();
  if (inJournal && syslogFacility == null) return false;
  return (
    syslog(program, syslogFacility ?? DAEMON_FACILITY, SYSLOG[level], `${level}: ${text}`) &&
    inJournal
  );
}

function journalLine(level: LogLevel, text: string): string {
  return `<${SYSLOG[level]}>${level}: ${text}\n`;
}

/** Messages hold agents' output: line breaks and control characters must not forge log lines. */
function oneLine(message: string): string {
  return printable(message.trimEnd(), LONGEST_MESSAGE);
}

const MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

/** Local time, as `Nov 23 11:40:07.123`. */
export function logStamp(nowMs: number = Date.now()): string {
  const local = new Date(nowMs + localZone(nowMs / 1000).offset * 1000);
  return `${MONTHS[local.getUTCMonth()]} ${local.toISOString().slice(8, 23).replace("T", " ")}`;
}

/** Local time, as `Mon Nov 23 11:40:07 2026`. */
function localDate(): string {
  const nowMs = Date.now();
  const local = new Date(nowMs + localZone(nowMs / 1000).offset * 1000);
  return `${local.toUTCString().slice(0, 3)} ${logStamp(nowMs).slice(0, -4)} ${local.getUTCFullYear()}`;
}
