import type { LoggingSettings, LogTargets } from "./model.ts";
import { type ConfSection, lastValue, optionValue, sectionsNamed } from "./tree.ts";

const PRIORITIES = ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"];
const FACILITIES = "kern user mail daemon auth syslog lpr news uucp cron authpriv ftp".split(" ");
const LOCAL0 = 16;

const SWITCHES: Record<string, string[]> = {
  to_stderr: ["yes", "no", "on", "off"],
  to_logfile: ["yes", "no", "on", "off"],
  to_syslog: ["yes", "no", "on", "off"],
  debug: ["on", "off", "trace"],
  timestamp: ["on", "off", "hires"],
  fileline: ["on", "off"],
  function_name: ["on", "off"],
  blackbox: ["on", "off"],
};

/** Corosync's complaint about a switch with a word it does not know. */
export function checkLogging(root: ConfSection): string | null {
  for (const [name, words] of Object.entries(SWITCHES)) {
    const value = lastValue(root, "logging", name);
    if (value !== null && !words.includes(value)) {
      return `parse error in config: unknown value for ${name}.`;
    }
  }
  return null;
}

export function readLogging(root: ConfSection): LoggingSettings {
  const value = (name: string): string | null => lastValue(root, "logging", name);
  const timestamp = value("timestamp");
  const loggers = sectionsNamed(root, "logging").flatMap((s) => sectionsNamed(s, "logger_subsys"));
  return {
    ...readTargets(value),
    syslogFacility: facilityOf(value("syslog_facility") ?? ""),
    timestamp: timestamp === "off" || timestamp === "on" ? timestamp : "hires",
    subsystems: new Map(
      loggers.map((logger) => [
        optionValue(logger, "subsys") ?? "",
        readTargets((name) => optionValue(logger, name) ?? value(name)),
      ]),
    ),
  };
}

function readTargets(value: (name: string) => string | null): LogTargets {
  const on = (name: string, fallback: string): boolean =>
    ["yes", "on", "trace"].includes(value(name) ?? fallback);
  const priority = (name: string): number => {
    const word = on("debug", "off") ? "debug" : (value(name) ?? "").replace("error", "err");
    return PRIORITIES.indexOf(PRIORITIES.includes(word) ? word : "info");
  };
  return {
    toStderr: on("to_stderr", "yes"),
    toSyslog: on("to_syslog", "yes"),
    logfile: on("to_logfile", "no") ? value("logfile") : null,
    logfilePriority: priority("logfile_priority"),
    syslogPriority: priority("syslog_priority"),
  };
}

function facilityOf(word: string): number {
  if (/^local[0-7]$/.test(word)) return LOCAL0 + Number(word.at(-1));
  return FACILITIES.indexOf(FACILITIES.includes(word) ? word : "daemon");
}
