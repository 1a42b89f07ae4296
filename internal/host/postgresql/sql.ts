/** The agent's longer statements. Each question gives JSON in the shape of its type in `resource-agents/postgresql/agent/ports.ts`. */
import { ROLE } from "../../resource-agents/postgresql/mod.ts";

/** PostgreSQL's own objects have lower numbers. */
const FIRST_USER_OID = 16384;
const LIMITS =
  "'max_connections', 'max_worker_processes', 'max_wal_senders', 'max_prepared_transactions', 'max_locks_per_transaction'";

const number = (lsn: string): string => `${lsn} - '0/0'`;

/** An array of `Slot`. Older versions lack some columns, so those are read by name. */
export const SLOTS = `(select coalesce(jsonb_agg(jsonb_build_object('name', slot_name, 'isActive', active, 'isTemporary', temporary,
    'follows', to_jsonb(s) @> '{"failover": true}', 'isCopy', to_jsonb(s) @> '{"synced": true}',
    'isLost', wal_status is not distinct from 'lost' or to_jsonb(s) ->> 'invalidation_reason' is not null,
    'keptBytes', coalesce(case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end - restart_lsn, 0))), '[]')
  from pg_replication_slots s)`;

const WAITS_FOR_READER = `exists (select from pg_stat_activity where backend_type = 'startup'
  and (wait_event like 'RecoveryConflict%' or wait_event_type in ('Lock', 'BufferPin')))`;

/** A server that asks for a part of the log that does not exist calls that streaming too. */
const REPLAY = `case when pg_is_in_recovery() then jsonb_build_object(
  'state', case when pg_is_wal_replay_paused() then 'paused' when ${WAITS_FOR_READER} then 'read'
    when exists (select from pg_stat_activity where wait_event = 'RecoveryApplyDelay') then 'delayed' else 'running' end,
  'replayed', ${number("pg_last_wal_replay_lsn()")},
  'requested', ${number("pg_last_wal_receive_lsn()")},
  'streams', (select received_tli from pg_stat_wal_receiver where status = 'streaming' and receive_start_lsn <= pg_last_wal_replay_lsn()),
  'limits', (select jsonb_object_agg(name, current_setting(name)::int) from unnest(array[${LIMITS}]) name)) end`;

/** The agent's own query may come over a connection for replication, and is no sender. */
export const SENDING = `case when not pg_is_in_recovery() then jsonb_build_object(
  'timeline', ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int,
  'flushed', ${number("pg_current_wal_flush_lsn()")},
  'names', current_setting('synchronous_standby_names'),
  'senders', array(select jsonb_build_object('pid', pid, 'name', application_name, 'isOurs', usename = '${ROLE}',
      'isLogical', exists (select from pg_replication_slots where active_pid = pid and slot_type = 'logical'),
      'isStreaming', state = 'streaming', 'acknowledges', sync_state = 'quorum',
      'written', ${number("write_lsn")}, 'flushed', ${number("flush_lsn")}, 'replayed', ${number("replay_lsn")})
    from pg_stat_replication where pid <> pg_backend_pid() order by flush_lsn desc nulls last)) end`;

export const SURVEY = `select jsonb_build_object(
  'system', (select system_identifier::text from pg_control_system()),
  'sending', ${SENDING},
  'replay', ${REPLAY},
  'namesFrom', (select sourcefile from pg_settings where name = 'synchronous_standby_names'),
  'synchronousCommit', current_setting('synchronous_commit'),
  'logLevel', current_setting('wal_level'),
  'listenAddresses', current_setting('listen_addresses'),
  'slots', ${SLOTS},
  'logBytes', (select count(*) from pg_ls_dir('pg_wal') name where name ~ '^[0-9A-F]{24}$') * pg_size_bytes(current_setting('wal_segment_size')),
  'usualLogBytes', greatest(pg_size_bytes(current_setting('wal_keep_size')), pg_size_bytes(current_setting('max_wal_size'))),
  'lines', array(select jsonb_build_object('file', sourcefile, 'line', sourceline, 'name', name, 'value', setting, 'error', error)
    from pg_file_settings order by seqno),
  'wrongRule', (select coalesce(to_jsonb(r) ->> 'file_name', current_setting('hba_file')) || ':' || line_number || ' ' || error
    from pg_hba_file_rules r where error is not null limit 1),
  'lastUnarchived', (select last_failed_wal from pg_stat_archiver),
  'pendingRestart', array(select name from pg_settings where pending_restart))`;

/** The part of `Identity` that IDENTIFY_SYSTEM lacks. */
export const PROGRESS = `select jsonb_build_object('replay', ${REPLAY}, 'isUsed',
  greatest((select max(oid) from pg_database), (select max(oid) from pg_roles), (select max(oid) from pg_class)) >= ${FIRST_USER_OID})`;

export const END_READERS = `select pg_terminate_backend(pid) from pg_stat_activity
  where backend_type = 'client backend' and xact_start is not null and pid <> pg_backend_pid() and ${WAITS_FOR_READER}`;

/** The application_name of the session that runs `COMMIT_OFTEN`. */
export const PROBE = "muster_probe";

/** One that still waits for a standby would otherwise get company at each monitor. */
export const END_OLD_PROBES = `select pg_terminate_backend(pid) from pg_stat_activity
  where application_name = '${PROBE}' and backend_start < now() - interval '2 s'`;

/** Commits that change nothing of note, for about a second. A commit that has written no log would not wait. */
export const COMMIT_OFTEN = `do $$ declare deadline timestamptz := clock_timestamp() + '1 s'; begin
  while clock_timestamp() < deadline loop
    comment on role ${ROLE} is 'The standbys of the cluster connect as this role.';
    commit;
    perform pg_sleep(0.005);
  end loop; end $$`;

/** Fails unless a session is seen to wait for a standby. */
export const SEE_A_WAIT = `do $$ declare deadline timestamptz := clock_timestamp() + '1.5 s'; begin
  while clock_timestamp() < deadline loop
    if exists (select from pg_stat_get_activity(null) where wait_event = 'SyncRep') then return; end if;
    perform pg_stat_clear_snapshot(), pg_sleep(0.0001);
  end loop;
  raise 'no commit has waited for a standby yet'; end $$`;

/** The role may replicate, and read the files for pg_rewind. Its creation cannot wait for a standby, which needs it to connect. */
export function roleCreation(secret: string): string {
  return `set synchronous_commit = local;
    do $$ begin
      if to_regrole('${ROLE}') is null then create role ${ROLE} login replication in role pg_read_all_stats; end if;
      if to_regrole('pg_use_reserved_connections') is not null then grant pg_use_reserved_connections to ${ROLE}; end if;
      grant connect on database postgres to ${ROLE};
      grant execute on function pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
        pg_read_binary_file(text, bigint, bigint, boolean) to ${ROLE};
      alter role ${ROLE} password '${secret}';
    end $$;`;
}

/** A slot's name has only letters, digits and underscores. */
export function slotCreation(name: string): string[] {
  const slot = `pg_replication_slots where slot_name = '${name}'`;
  return [
    `select pg_drop_replication_slot(slot_name) from ${slot} and not active and (wal_status = 'lost' or restart_lsn is null)`,
    `select pg_create_physical_replication_slot('${name}', true) where not exists (select from ${slot})`,
  ];
}

/** A connection that is this young is the standby's own, and has just succeeded. */
export function isSlotFree(name: string): string {
  return `select not exists (select from pg_replication_slots join pg_stat_activity on pid = active_pid
    where slot_name = '${name}' and backend_start < now() - interval '2 s')`;
}

/** A standby connects again 200 ms after its sender has ended. */
export function slotRemoval(names: string[]): string[] {
  const slots = `pg_replication_slots where slot_name in ('${names.join("', '")}')`;
  return [
    `select pg_terminate_backend(active_pid), pg_sleep(0.05) from ${slots} and active and slot_type = 'physical'`,
    `select pg_drop_replication_slot(slot_name) from ${slots} and not active`,
  ];
}

export const OLDEST_LOG = `select min(substr(name, 9) collate "C") from pg_ls_dir('pg_wal', false, false) name where name ~ '^[0-9A-F]{24}$'`;

export const TABLESPACES = `select jsonb_agg(jsonb_build_object('bytes', pg_tablespace_size(oid),
  'folder', coalesce(substring(pg_tablespace_location(oid) from '^/.*'), ''))) from pg_tablespace`;
