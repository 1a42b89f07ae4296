/**
 * What people have around a database: a pgBackRest archive by the guide, and on a machine of its own pgbouncer, pgbench with
 * clients that reconnect, and a logical subscriber.
 */
import { ensure } from "../../harness/checks.ts";
import { install, must, until } from "../../harness/machines.ts";
import { VIP } from "../../harness/services.ts";
import { type Client, primaryOf, sql } from "./client.ts";
import { commandsOf, createDatabase, NODES } from "./guide.ts";

/** It is no node of the cluster. Its pgbouncer has the port 5432. */
export const APPLICATION = "node4";
const BIN = "/usr/lib/postgresql/17/bin";

function subscriber(statement: string): string {
  return must(
    APPLICATION,
    `cd /; runuser -u postgres -- ${BIN}/psql -p 5433 -XqAtc "${statement}"`,
  ).trim();
}

/** Before the servers start in the cluster. */
export function configureArchive(nodes = NODES): void {
  must("node1", "install -d -o postgres /lab/backups");
  for (const node of nodes) {
    must(node, "echo 'wal_level = logical' >/etc/postgresql/17/main/conf.d/logical.conf");
    for (const command of commandsOf("Back it up"))
      if (command.startsWith("printf")) must(node, command);
  }
}

export function backUp(): void {
  const primary = primaryOf(NODES)!;
  for (const command of commandsOf("Back it up"))
    if (command.startsWith("runuser")) must(primary, command);
}

export async function startApplication(nodes = NODES): Promise<void> {
  const primary = primaryOf(NODES)!;
  const prepared = sql(
    primary,
    `alter user app replication; grant create on schema public to app; grant select on all tables in schema public to app;
    create publication everything for all tables`,
  );
  ensure(prepared.ok, prepared.out);
  install(
    [APPLICATION],
    "/etc/pgbouncer/pgbouncer.ini",
    `[databases]\npostgres = host=${VIP} user=app\n[pgbouncer]\nlisten_addr = *\nlisten_port = 5432\nunix_socket_dir =\nauth_type = any
pool_mode = transaction\nignore_startup_parameters = options\nserver_login_retry = 1\nserver_connect_timeout = 3\nquery_timeout = 20\ntcp_user_timeout = 5000\n`,
  );
  const server = "-h 127.0.0.1 -U app postgres";
  must(
    APPLICATION,
    `systemctl restart pgbouncer; ${BIN}/pgbench -qi -I dtp ${server} &&
    ${BIN}/psql ${server} -qc 'insert into pgbench_branches values (1, 0); insert into pgbench_tellers select generate_series(1, 10), 1, 0;
      insert into pgbench_accounts select generate_series(1, 100000), 1, 0'`,
  );
  createDatabase(APPLICATION, 5433);
  must(
    APPLICATION,
    `set -o pipefail; ${BIN}/pg_dump -sOx --no-publications ${server} | runuser -u postgres -- ${BIN}/psql -p 5433 -Xq`,
  );
  for (const setting of [
    "wal_receiver_timeout = '10s'",
    "wal_retrieve_retry_interval = '1s'",
    "fsync = off",
  ])
    subscriber(`alter system set ${setting}`);
  subscriber("select pg_reload_conf()");
  subscriber(
    `create subscription changes connection 'host=${VIP} user=app dbname=postgres connect_timeout=3 tcp_user_timeout=5000' publication everything with (failover)`,
  );
  const hasTables = (): boolean =>
    subscriber("select bool_and(srsubstate = 'r') from pg_subscription_rel") === "t";
  await until("the subscriber has copied the tables", hasTables, 180, 1000);
  must(
    APPLICATION,
    `systemd-run -q -u pgbench -p Restart=always -p RestartSec=1 -p StartLimitIntervalSec=0 ${BIN}/pgbench -nC -c 8 -R 10 -T 3600 ${server}`,
  );
  // Until the next monitors, the status does not know of the new slot, and calls the standbys in sync without it.
  const copies = "select count(*) from pg_replication_slots where synced and not temporary";
  const haveCopies = (): boolean =>
    nodes.every((node) => node === primary || sql(node, copies).out === "1\n");
  await until("the standbys have copied the slot", haveCopies, 180, 1000);
}

/** The subscriber has the primary's rows and no others, pgbench's sums agree, and the log is archived. Returns pgbench's transactions. */
export async function ensureApplication(client: Client, limitS: number): Promise<number> {
  const primary = primaryOf(NODES)!;
  const ask = (statement: string): string => sql(primary, statement).out.trim();
  const [writes, moment] = [client.acknowledged(), ask("select localtimestamp - interval '5 s'")];
  const history = `select count(*), sum(delta) from pgbench_history where mtime < '${moment}'`;
  const hasAll = (): boolean => {
    const stored = new Set(subscriber("table written").split("\n"));
    return writes.every(({ number }) => stored.has(number)) && subscriber(history) === ask(history);
  };
  await until("the subscriber has every row", hasAll, limitS, 1000);
  const agree =
    "select (select coalesce(sum(delta), 0) from pgbench_history) = (select sum(bbalance) from pgbench_branches)";
  ensure(ask(agree) === "t", "pgbench's sums disagree");
  must(primary, "runuser -u postgres -- pgbackrest --stanza=main check");
  return Number(ask("select count(*) from pgbench_history"));
}
