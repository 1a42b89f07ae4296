/** What a monitor asks the server, in one query, and what the status is told about it. */
import { DATABASE_REMARKS, type DatabaseRemark } from "../../internal/forecast/mod.ts";
import { type Slot, unusedSlots } from "../../internal/postgresql/mod.ts";
import { ROLE } from "./access.ts";
import { tendArchive } from "./archive.ts";
import { printable, publish } from "./cluster.ts";
import { hasNote, type Instance, note, noted } from "./instance.ts";
import { IS_STREAMING } from "./position.ts";
import { reload } from "./processes.ts";
import { displacedData } from "./repairs.ts";
import { withoutPrefixes } from "./server.ts";
import { readOwnSetting, settingLines, settingsFile, writeSettings } from "./settings.ts";
import { SLOTS } from "./slots.ts";

export const STANDBYS = `pg_stat_replication where usename = '${ROLE}' and application_name <> 'pg_basebackup' and flush_lsn is not null`;

/** Positions are texts such as 0/3000148. */
export interface Survey {
  system: string;
  /** Null on a standby. */
  primary: { file: string; flushed: string } | null;
  /** The timeline that a standby receives; null while it does not stream. */
  streams: number | null;
  standbys: { node: string; state: string; flushed: string; replayed: string | null }[];
  /** The file that sets synchronous_standby_names, if that is not empty. */
  namesFrom: string | null;
  synchronousCommit: string;
  slots: Slot[];
  /** The server keeps this much log anyway. */
  usualLogBytes: number;
  /** The lines of the configuration files as they are now, whether or not they were reloaded. */
  lines: {
    file: string | null;
    line: number | null;
    name: string | null;
    value: string | null;
    error: string | null;
  }[];
  wrongRule: string | null;
  lastUnarchived: string | null;
  pendingRestart: string[];
}

export const SURVEY = `select jsonb_build_object(
  'system', (select system_identifier::text from pg_control_system()),
  'primary', case when not pg_is_in_recovery() then
    jsonb_build_object('file', pg_walfile_name(pg_current_wal_lsn()), 'flushed', pg_current_wal_flush_lsn()) end,
  'streams', (select received_tli from pg_stat_wal_receiver where ${IS_STREAMING}),
  'standbys', array(select jsonb_build_object('node', application_name, 'state', state, 'flushed', flush_lsn, 'replayed', replay_lsn)
    from ${STANDBYS} order by flush_lsn desc),
  'namesFrom', (select sourcefile from pg_settings where name = 'synchronous_standby_names' and setting <> ''),
  'synchronousCommit', current_setting('synchronous_commit'),
  'slots', ${SLOTS},
  'usualLogBytes', greatest(pg_size_bytes(current_setting('wal_keep_size')), pg_size_bytes(current_setting('max_wal_size'))),
  'lines', array(select jsonb_build_object('file', sourcefile, 'line', sourceline, 'name', name, 'value', setting, 'error', error)
    from pg_file_settings order by seqno),
  'wrongRule', (select coalesce(to_jsonb(r) ->> 'file_name', current_setting('hba_file')) || ':' || line_number || ' ' || error
    from pg_hba_file_rules r where error is not null limit 1),
  'lastUnarchived', (select last_failed_wal from pg_stat_archiver),
  'pendingRestart', array(select name from pg_settings where pending_restart))`;

export type Remarks = Partial<Record<DatabaseRemark, string>>;

/** Those that are not named are withdrawn. */
export async function publishRemarks(db: Instance, remarks: Remarks): Promise<void> {
  await Promise.all(
    DATABASE_REMARKS.map((each) => publish(db, each, printable(remarks[each] ?? ""))),
  );
}

/** Those that hold for a primary and a standby alike. */
export async function commonRemarks(db: Instance, survey: Survey): Promise<Remarks> {
  const mistake = await mistakeInSettings(db, survey);
  // A changed value that needs a restart is an "error" of its line. The agent gives restore_command itself.
  const waiting = survey.lines.flatMap(({ name, error }) => (error && name) || []);
  const pending = new Set(mistake ? [] : [...waiting, ...survey.pendingRestart]);
  pending.delete("restore_command");
  return {
    mistake: mistake || (survey.wrongRule ?? ""),
    "archive-fails": await tendArchive(db, survey.lastUnarchived),
    displaced: displacedData(db).join(","),
    "needs-restart": [...pending].sort().join(","),
    "slots-unused": unusedSlots(survey.slots, survey.usualLogBytes, survey.primary === null).join(
      ",",
    ),
  };
}

/** Also keeps the settings that stand in while the files have a mistake; see `writeSettings`. */
async function mistakeInSettings(db: Instance, { lines }: Survey): Promise<string> {
  const wrong = lines.filter(({ error }) => error !== null);
  const standsIn = hasNote(db, "uses-good-settings");
  const tried = wrong.length > 0 || standsIn ? await readOwnSetting(db, "port") : null;
  if (tried !== null && tried.code !== 0) {
    const complaint = withoutPrefixes(tried.errors);
    const found = wrong.find(
      ({ name, line }) => line && (name === null || complaint.includes(`"${name}"`)),
    );
    if (found) note(db, "mistake", `${found.file}:${found.line} ${complaint.split("; ")[0]}`);
    return noted(db, "mistake") || complaint;
  }
  note(db, "mistake", null);
  if (standsIn) {
    await writeSettings(db);
    reload(db);
  } else {
    const own = lines.filter(
      ({ file, name }) =>
        name && file !== settingsFile(db) && !file?.endsWith("/postgresql.auto.conf"),
    );
    note(db, "good-settings", settingLines(own.map(({ name, value }) => [name!, value ?? ""])));
  }
  return "";
}
