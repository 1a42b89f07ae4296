import { DAEMON_FACILITY, syslogFacility } from "../base/mod.ts";
import type { LoggingSettings, LogTargets } from "./model.ts";
import { type ConfSection, lastValue, optionValue, sectionsNamed } from "./tree.ts";

const PRIORITIES = ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"];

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

/** The same for syslog's words and for the switches of subsystems, which the ring can do without. */
export function checkLoggers(root: ConfSection): string | null {
  for (const { name, value } of logSections(root).flatMap((section) => section.options)) {
    const like = name === "to_file" ? "to_logfile" : name;
    if (/^(to_|debug)/.test(like) && SWITCHES[like]?.includes(value) === false) {
      return `parse error in config: unknown value for ${name}.`;
    }
    const unknown = /^(syslog_level|(syslog|logfile)_priority)$/.test(name)
      ? severityOf(value) === null
      : name === "syslog_facility" && syslogFacility(value) === null;
    if (unknown) return `parse error in config: unknown ${name.replace("_", " ")} specified.`;
  }
  return null;
}

/** `logging`, and those of its subsections that are for the ring. */
function logSections(root: ConfSection): ConfSection[] {
  return sectionsNamed(root, "logging").flatMap((logging) => [
    logging,
    ...sectionsNamed(logging, "logger_subsys"),
    ...sectionsNamed(logging, "logging_daemon").filter(
      (one) => optionValue(one, "name") === "corosync",
    ),
  ]);
}

export function readLogging(root: ConfSection): LoggingSettings {
  const { general = [], loggers = [] } = Object.groupBy(logSections(root), (section) =>
    section.name === "logger_subsys" || optionValue(section, "subsys") !== null
      ? "loggers"
      : "general",
  );
  const value = (name: string): string | null => lastOf(general, name);
  const bySubsystem = Map.groupBy(loggers, (logger) => optionValue(logger, "subsys") ?? "");
  const timestamp = value("timestamp");
  return {
    ...readTargets(value),
    timestamp: timestamp === "off" || timestamp === "on" ? timestamp : "hires",
    blackbox: value("blackbox") !== "off",
    subsystems: new Map(
      [...bySubsystem].map(([subsystem, own]) => [
        subsystem,
        readTargets((name) => lastOf(own, name) ?? value(name)),
      ]),
    ),
  };
}

function lastOf(sections: ConfSection[], name: string): string | null {
  return sections.flatMap((section) => optionValue(section, name) ?? []).at(-1) ?? null;
}

function readTargets(value: (name: string) => string | null): LogTargets {
  const on = (name: string, fallback: string): boolean =>
    ["yes", "on", "trace"].includes(value(name) ?? fallback);
  const priority = (word: string | null): number =>
    severityOf(on("debug", "off") ? "debug" : (word ?? "")) ?? PRIORITIES.indexOf("info");
  return {
    toStderr: on("to_stderr", "yes"),
    toSyslog: on("to_syslog", "yes"),
    logfile: on("to_logfile", value("to_file") ?? "no") ? value("logfile") : null,
    logfilePriority: priority(value("logfile_priority")),
    syslogFacility: syslogFacility(value("syslog_facility") ?? "") ?? DAEMON_FACILITY,
    syslogPriority: priority(value("syslog_priority") ?? value("syslog_level")),
  };
}

function severityOf(word: string): number | null {
  const found = PRIORITIES.indexOf(word.toLowerCase().replace("error", "err"));
  return found < 0 ? null : found;
}
