/** The file with which the server starts. It includes the administrator's postgresql.conf. */
import { join } from "node:path";
import { connectionTo } from "./access.ts";
import { hasNote, type Instance, note, noted, textOf } from "./instance.ts";
import { reload } from "./processes.ts";
import { program, type Ran, run } from "./programs.ts";

/** A restore to a point in time leaves one of these behind, and no promotion would ever reach it. */
const RECOVERY_TARGETS = ["", "_time", "_xid", "_lsn", "_name"].map(
  (end) => `recovery_target${end}`,
);

export function settingsFile({ run }: Instance): string {
  return join(run, "postgresql.conf");
}

export function majorVersion({ datadir }: Instance): number {
  return Number(textOf(join(datadir, "PG_VERSION")));
}

/** Null outside Debian's layout. */
export function debianLogName({ pgdata }: Instance): string | null {
  const name = /^\/etc\/postgresql\/(.+)/.exec(pgdata)?.[1];
  return name === undefined ? null : `postgresql-${name.replaceAll("/", "-")}.log`;
}

/** The value of synchronous_standby_names for a list of nodes. */
export function standbyNames({ synchronous }: Instance, nodes: readonly string[]): string {
  return synchronous ? `ANY 1 (${nodes.map((node) => `"${node}"`).join(",")})` : "";
}

export function settingLines(settings: Iterable<readonly [string, string]>): string {
  const quoted = (value: string): string => value.replace(/['\\]/g, "$&$&").replaceAll("\n", "\\n");
  return [...settings].map(([name, value]) => `${name} = '${quoted(value)}'`).join("\n");
}

/** The administrator's files override these. */
function defaults(db: Instance): Record<string, string> {
  const log = debianLogName(db);
  return {
    listen_addresses: "*",
    wal_keep_size: "1GB",
    wal_retrieve_retry_interval: "200ms",
    logging_collector: "on",
    ...(log !== null && {
      log_directory: "/var/log/postgresql",
      log_filename: log,
      log_rotation_age: "0",
      log_rotation_size: "0",
    }),
  };
}

/** These override the administrator's files. */
function replication(db: Instance): Record<string, string> {
  const [upstream, slot, version] = [noted(db, "upstream"), noted(db, "slot"), majorVersion(db)];
  // Without an upstream, the server still has to try: that shows that it has read all of its own log.
  const source = upstream === "" ? `host=${db.run}/no-primary-yet` : connectionTo(db, upstream);
  const copiesSlots = slot !== "" && upstream !== "";
  return {
    port: db.port,
    hot_standby: "on",
    wal_log_hints: "on",
    ...Object.fromEntries(RECOVERY_TARGETS.map((name) => [name, ""])),
    recovery_target_timeline: "latest",
    primary_conninfo: `${source} application_name=${db.node}${copiesSlots ? " dbname=postgres" : ""}`,
    primary_slot_name: copiesSlots ? slot : "",
    synchronous_standby_names: standbyNames(db, (noted(db, "standbys") || db.node).split(",")),
    ...(slot !== "" && { hot_standby_feedback: "on" }),
    ...(version >= 17 && {
      sync_replication_slots: copiesSlots ? "on" : "off",
      synchronized_standby_slots: noted(db, "awaited-slots"),
    }),
    // Debian's folder for these versions is made by the unit, which does not run.
    ...((version === 13 || version === 14) && { stats_temp_directory: "pg_stat_tmp" }),
  };
}

/** Reads one of the administrator's settings from the files. It fails if they have a mistake. */
export function readOwnSetting(db: Instance, name: string): Promise<Ran> {
  return run(db, [program(db, "postgres"), "-C", name, "-D", db.pgdata]);
}

/**
 * One misspelt name makes the server refuse a whole reload, and a standby could then follow no new primary. So while the
 * administrator's files have a mistake, the last good settings stand in for them. A start after a stop has none.
 */
export async function writeSettings(db: Instance): Promise<void> {
  const isSpoilt = hasNote(db, "good-settings") && (await readOwnSetting(db, "port")).code !== 0;
  note(db, "uses-good-settings", isSpoilt ? "" : null);
  const parts = [
    `# The cluster writes this file. Put your settings into ${db.pgdata}/postgresql.conf.`,
    settingLines(Object.entries(defaults(db))),
    isSpoilt ? noted(db, "good-settings") : `include '${db.pgdata}/postgresql.conf'`,
    settingLines(Object.entries(replication(db))),
    noted(db, "limits"),
  ];
  note(db, "postgresql.conf", parts.join("\n"));
}

type Changing = "upstream" | "slot" | "standbys" | "awaited-slots";

/** Has a running server take the values up, if one of them is new. */
export async function changeSettings(
  db: Instance,
  values: Partial<Record<Changing, string>>,
): Promise<void> {
  const wanted = Object.entries(values) as [Changing, string][];
  for (const [name, value] of wanted) if (noted(db, name) !== value) note(db, name, value);
  // The file shows what is in force, even if an earlier change was interrupted.
  if (noted(db, "postgresql.conf").includes(settingLines(Object.entries(replication(db))))) return;
  await writeSettings(db);
  reload(db);
}
