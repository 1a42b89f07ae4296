/** The file with which the server starts. It includes the administrator's postgresql.conf. */
import { connectionTo } from "./access.ts";
import { majorVersion } from "./data.ts";
import { type Instance, messageOf } from "./instance.ts";
import type { Noted } from "./notes.ts";

/** A restore to a point in time leaves one of these behind, and no promotion would ever reach it. */
const RECOVERY_TARGETS = ["", "_time", "_xid", "_lsn", "_name"].map(
  (end) => `recovery_target${end}`,
);

export function settingsFile({ notes }: Instance): string {
  return notes.pathOf("postgresql.conf");
}

/** Null outside Debian's layout. */
export function debianLogName({ pgdata }: Instance): string | null {
  const name = /^\/etc\/postgresql\/(.+)/.exec(pgdata)?.[1];
  return name === undefined ? null : `postgresql-${name.replaceAll("/", "-")}.log`;
}

/** The value of synchronous_standby_names. Without standbys, commits wait for a name that never connects. */
export function standbyNames({ synchronous, notes, node }: Instance): string {
  if (synchronous === "never" || notes.get("alone")) return "";
  const nodes = notes.get("standbys");
  return `ANY 1 (${(nodes.length > 0 ? nodes : [node]).map((each) => `"${each}"`).join(",")})`;
}

export function settingLines(settings: Iterable<readonly [string, string | number]>): string {
  const quoted = (value: string): string => value.replace(/['\\]/g, "$&$&").replaceAll("\n", "\\n");
  return [...settings].map(([name, value]) => `${name} = '${quoted(`${value}`)}'`).join("\n");
}

/** The administrator's files override these. */
function defaults(db: Instance): string {
  const [log, bound] = [debianLogName(db), db.notes.get("slot-bound")];
  const settings = {
    listen_addresses: "*",
    wal_keep_size: "1GB",
    max_slot_wal_keep_size: bound === null ? "-1" : `${Math.floor(bound / 2 ** 20)}MB`,
    wal_retrieve_retry_interval: "200ms",
    logging_collector: "on",
    // After a crash or a rewind, the server would otherwise open and sync each of its files before it begins.
    ...(majorVersion(db) >= 14 &&
      db.machine.canSyncWholeDisk() && { recovery_init_sync_method: "syncfs" }),
    ...(log !== null && {
      log_directory: "/var/log/postgresql",
      log_filename: log,
      log_rotation_age: "0",
      log_rotation_size: "0",
    }),
  };
  return settingLines(Object.entries(settings));
}

/** These override the administrator's files. */
function replication(db: Instance): string {
  const { notes } = db;
  const [upstream, version] = [notes.get("upstream"), majorVersion(db)];
  // Without an upstream, the server still has to try: that shows that it has read all of its own log.
  const source =
    upstream === "" ? `host=${db.run}/no-primary-yet` : connectionTo(db, upstream, true);
  const slot = upstream === "" ? "" : notes.get("slot");
  const settings = {
    port: db.port,
    hot_standby: "on",
    wal_log_hints: "on",
    ...Object.fromEntries(RECOVERY_TARGETS.map((name) => [name, ""])),
    recovery_target_timeline: "latest",
    primary_conninfo: `${source} application_name=${db.node}`,
    primary_slot_name: slot,
    synchronous_standby_names: standbyNames(db),
    ...(notes.get("copies-slots") && { hot_standby_feedback: "on" }),
    ...(version >= 17 && {
      sync_replication_slots: notes.get("copies-slots") && slot !== "" ? "on" : "off",
      synchronized_standby_slots: notes.get("awaited-slots").join(","),
    }),
    // Debian's folder for these versions is made by the unit, which does not run.
    ...((version === 13 || version === 14) && { stats_temp_directory: "pg_stat_tmp" }),
  };
  return settingLines(Object.entries(settings));
}

/** What PostgreSQL says against the administrator's files; null if they have no mistake. */
export function complaintAboutFiles(db: Instance): Promise<string | null> {
  return db.programs.setting("port").then(() => null, messageOf);
}

/**
 * One misspelt name makes the server refuse a whole reload, and a standby could then follow no new primary. So while the
 * administrator's files have a mistake, the last good settings stand in for them. A start after a stop has none.
 */
export async function writeSettings(db: Instance): Promise<void> {
  const { notes } = db;
  const good = notes.get("good-settings");
  const isSpoilt = good !== null && (await complaintAboutFiles(db)) !== null;
  notes.set("uses-good-settings", isSpoilt);
  const parts = [
    `# The cluster writes this file. Put your settings into ${db.pgdata}/postgresql.conf.`,
    defaults(db),
    isSpoilt ? good : `include '${db.pgdata}/postgresql.conf'`,
    replication(db),
    settingLines(Object.entries(notes.get("limits"))),
  ];
  notes.set("postgresql.conf", parts.join("\n"));
}

type Changing =
  | "upstream"
  | "slot"
  | "copies-slots"
  | "standbys"
  | "alone"
  | "awaited-slots"
  | "slot-bound";

/** Has a running server take the values up, if one of them is new. */
export async function changeSettings(
  db: Instance,
  values: Partial<Pick<Noted, Changing>>,
): Promise<void> {
  const { notes } = db;
  for (const name of Object.keys(values) as Changing[]) notes.set(name, values[name]!);
  // This shows what is in force, even if an earlier change was interrupted.
  const inForce = notes.get("reloaded");
  const wanted = `${defaults(db)}\n${replication(db)}`;
  if (inForce === wanted && notes.get("postgresql.conf").includes(replication(db))) return;
  notes.forget("reloaded");
  await writeSettings(db);
  db.server.signal("reload");
  notes.set("reloaded", wanted);
}
