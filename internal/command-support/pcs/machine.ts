/** Reads what the checks need to know of this machine. It runs no program, so it works beside Pacemaker. */
import { existsSync, readdirSync, readFileSync, readlinkSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Element } from "../../foundations/xml/mod.ts";
import { isExecutable } from "../../host/agents/mod.ts";
import { Paths, readDefaults, underRoot } from "../../host/os/mod.ts";
import type { MachineFacts } from "../../reports/check/mod.ts";

const UNIT_FOLDER = "/etc/systemd/system";

/** Where monitoring agents and cron keep what the administrator wrote. */
const MONITORING_PATHS = [
  "check_mk collectd collectd.d cron.d cron.daily cron.hourly cron.weekly crontab datadog-agent",
  "icinga2 monit monit.d monitrc nagios nagios-plugins netdata nrpe.cfg nrpe.d process-exporter",
  "prometheus sensu snmp telegraf zabbix",
]
  .flatMap((names) => names.split(" "))
  .map((name) => `/etc/${name}`)
  .concat("/var/spool/cron", "/usr/lib/check_mk_agent/local");

const SHIPPED_PROVIDERS = ["heartbeat", "pacemaker", "muster"];

/** Those through which a program talks to Pacemaker's daemons. */
const CLIENT_LIBRARIES = /\/lib(cib|stonithd|lrmd|pacemaker)\.so/;
/** muster replaces these, or they have a check of their own. */
const KNOWN_PROGRAMS =
  /\/(pacemaker[\w-]*|crm[\w-]*|cibadmin|attrd\w*|stonith\w*|cib|lrmd|pengine|sbd|dlm_stonith|hawk[\w-]*)$/;

const MOST_ENTRIES = 2_000;
const MOST_DEPTH = 4;
const MOST_FILE_BYTES = 256 * 1024;

export function machineFacts(cib: Element | null = null): MachineFacts {
  const entries = namesIn(UNIT_FOLDER);
  const usesMuster = existsSync(underRoot(Paths.ringSocket));
  return {
    sbdSettings: readDefaults(Paths.sbdDefaults),
    enabledUnits: entries
      .filter((name) => /\.(wants|requires)$/.test(name))
      .flatMap((name) => enabledIn(join(UNIT_FOLDER, name))),
    ownUnits: entries.filter((name) => name.endsWith(".service")),
    usesMuster,
    libraryUsers: usesMuster ? [] : libraryUsers(),
    hasCockpitApplication: existsSync(underRoot("/usr/share/cockpit/ha-cluster")),
    foreignLockspaces: usesMuster ? [] : namesIn("/sys/kernel/dlm"),
    monitoringFiles: filesBelow(MONITORING_PATHS),
    agentFiles: cib === null ? [] : filesBelow(ownAgentPaths(cib)),
    pacemakerSettings: readDefaults(),
    fips: filesBelow(["/proc/sys/crypto/fips_enabled"])[0]?.text.trim() === "1",
  };
}

function libraryUsers(): string[] {
  const programs = namesIn("/proc")
    .filter((name) => /^\d+$/.test(name))
    .slice(0, MOST_ENTRIES)
    .flatMap((pid) => {
      try {
        const program = readlinkSync(underRoot(`/proc/${pid}/exe`)).replace(/ \(deleted\)$/, "");
        if (KNOWN_PROGRAMS.test(program)) return [];
        return CLIENT_LIBRARIES.test(readFileSync(underRoot(`/proc/${pid}/maps`), "latin1"))
          ? program
          : [];
      } catch {
        // It has ended, is a thread of the kernel, or belongs to another user.
        return [];
      }
    });
  return [...new Set(programs)];
}

function ownAgentPaths(cib: Element): string[] {
  const paths = [...(cib.first("configuration")?.walk() ?? [])].flatMap((element) => {
    if (element.name === "alert") return element.get("path") ?? [];
    const provider = element.get("provider");
    if (provider === null || SHIPPED_PROVIDERS.includes(provider)) return [];
    return join(Paths.ocfRoot, "resource.d", provider, element.get("type") ?? "");
  });
  return [...new Set(paths)].filter(
    (path) => path.startsWith("/") && isExecutable(underRoot(path)),
  );
}

/** A package that was removed leaves links that lead nowhere. */
function enabledIn(folder: string): string[] {
  return namesIn(folder).filter((name) => existsSync(underRoot(join(folder, name))));
}

export function filesBelow(paths: readonly string[]): MachineFacts["monitoringFiles"] {
  const files: MachineFacts["monitoringFiles"] = [];
  const queue = paths.map((path) => ({ path, depth: 0 }));
  for (let at = 0; at < Math.min(queue.length, MOST_ENTRIES); at++) {
    const { path, depth } = queue[at]!;
    try {
      const stat = statSync(underRoot(path), { throwIfNoEntry: false });
      if (stat?.isFile() && stat.size <= MOST_FILE_BYTES)
        files.push({ path, text: readFileSync(underRoot(path), "utf8") });
      else if (stat?.isDirectory() && depth < MOST_DEPTH)
        for (const name of namesIn(path)) queue.push({ path: join(path, name), depth: depth + 1 });
    } catch {
      // A user who is not root may not read all of them.
    }
  }
  return files;
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(underRoot(folder)).sort();
  } catch {
    return [];
  }
}
