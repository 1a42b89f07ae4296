/**
 * ocf:muster:postgresql with real servers in a sandbox, step by step on one database. POSTGRESQL_BINDIR names the programs; by
 * default they are Debian's newest. test/lab/databases/database-faults.ts and database-life.ts try it on machines.
 */
import { afterAll, expect, test } from "bun:test";
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { userInfo } from "node:os";
import { dirname, join } from "node:path";
import type { Overview } from "../../internal/reports/status/mod.ts";
import { Cluster } from "../harness/cluster.ts";
import { POSTGRESQL_BINDIR as BINDIR, POSTGRESQL_VERSION } from "../harness/postgresql.ts";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

const NET = Number(process.env["POSTGRESQL_NET"] ?? 110);
/** Chooses among the steps after the first. */
const ONLY = new RegExp(process.env["ONLY"] ?? "");
const NODES = ["node1", "node2", "node3"];
const OWNER = userInfo().uid === 0 ? "postgres" : userInfo().username;
const AS_OWNER =
  userInfo().uid === 0 ? ["setpriv", `--reuid=${OWNER}`, `--regid=${OWNER}`, "--init-groups"] : [];
const PORT = "25432";
const LIMIT_MS = 180_000;

class Database {
  readonly cluster: Cluster;
  /** The rows that a client was told of. */
  readonly written: number[] = [];
  #last = 0;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  home(node: string): string {
    return join(dirname(this.cluster.dir), node);
  }

  words(name: string, ...words: string[]): string[] {
    return [...AS_OWNER, join(BINDIR, name), ...words];
  }

  run(name: string, ...words: string[]): string {
    const done = Bun.spawnSync(this.words(name, ...words), { cwd: "/", timeout: LIMIT_MS });
    if (!done.success) throw new Error(`${name} ${words.join(" ")}: ${done.stdout}${done.stderr}`);
    return done.stdout.toString().trim();
  }

  psql(node: string, user: string, ...statements: string[]): string[] {
    const server = `host=${this.home(node)} port=${PORT} dbname=postgres user=${user}`;
    return [
      "-XqAt",
      "-v",
      "ON_ERROR_STOP=1",
      "-d",
      server,
      ...statements.flatMap((each) => ["-c", each]),
    ];
  }

  sql(node: string, ...statements: string[]): string {
    return this.run("psql", ...this.psql(node, OWNER, ...statements));
  }

  must(...words: string[]): void {
    const node = NODES.find((each) => this.cluster.pid(each, "engine") !== null)!;
    const { code, output } = this.cluster.exec(node, ...words);
    if (code !== 0) throw new Error(`${words.join(" ")}: ${output}`);
  }

  status(node = "node1"): Overview {
    return JSON.parse(this.cluster.exec(node, "muster", "status", "--json").output);
  }

  /** Waits for a finding, and returns its sentence and details. */
  async finding(kind: string): Promise<string> {
    let found: Overview["findings"][number] | undefined;
    await this.until(kind, () => {
      found = this.status().findings.find((each) => each.kind === kind);
      return found !== undefined;
    });
    return `${found!.text} (${found!.detail})`;
  }

  until(what: string, holds: () => boolean): Promise<void> {
    return until(what, LIMIT_MS, async () => {
      try {
        if (holds()) return true;
      } catch {
        // The server or the node is not there yet.
      }
      await Bun.sleep(1000);
      return false;
    });
  }

  /** Returns the primary and the standbys, once they are in sync and all have every row. */
  async whole(): Promise<[string, string, string]> {
    let standbys: string[] = [];
    const primary = (): string => NODES.find((node) => !standbys.includes(node))!;
    await this.until("all replicate", () => {
      const replicas = this.status().resources.find(({ id }) => id === "db")?.replicas ?? [];
      standbys = replicas.flatMap(({ node, state }) => (state === "in-sync" ? node : []));
      return (
        standbys.length === 2 &&
        this.sql(
          primary(),
          "select count(*) from pg_stat_replication where sync_state = 'quorum'",
        ) === "2"
      );
    });
    this.write(primary());
    const rows = `select count(*) from written where n in (${this.written})`;
    for (const node of NODES)
      await this.until(
        `${node} has every row`,
        () => this.sql(node, rows) === `${this.written.length}`,
      );
    return [primary(), standbys[0]!, standbys[1]!];
  }

  write(node: string): void {
    this.sql(node, `insert into written values (${++this.#last})`);
    this.written.push(this.#last);
  }

  /** Cuts the primary's power, and returns the standby that takes over. The node then boots. */
  async failOver(primary: string): Promise<string> {
    this.cluster.sandbox("kill", primary);
    const standbys = NODES.filter((node) => node !== primary);
    let next: string | undefined;
    await this.until("a failover", () => {
      next = standbys.find((node) => this.sql(node, "select pg_is_in_recovery()") === "f");
      return next !== undefined;
    });
    this.cluster.sandbox("boot", primary);
    return next!;
  }

  /** Outside the cluster. */
  byHand(node: string, action: string): void {
    this.run(
      "pg_ctl",
      "-D",
      join(this.home(node), "data"),
      "-l",
      join(this.home(node), "by-hand.log"),
      action,
    );
  }

  setting(line: string): void {
    for (const node of NODES) appendFileSync(join(this.home(node), "own.conf"), `${line}\n`);
  }

  /** Gives the order that a finding names. */
  async obey(kind: string): Promise<void> {
    await this.finding(kind);
    const { next, fix } = this.status().findings.find((each) => each.kind === kind)!;
    this.must(.../pcs node attribute \S+ [\w=-]+/.exec(`${next} ${fix}`)![0].split(" "));
  }

  backUp(node: string, folder: string): void {
    this.run("pg_basebackup", "-h", this.home(node), "-p", PORT, "-c", "fast", "-N", "-D", folder);
  }

  /** Has the present file of the log archived, and the earlier ones removed. */
  async archive(node: string): Promise<void> {
    const file = this.sql(node, "select pg_walfile_name(pg_switch_wal())");
    await this.until(`${file} is archived`, () => existsSync(join(this.home("archive"), file)));
    this.sql(node, "checkpoint");
  }

  hasCopied(node: string): number {
    const aside = join(this.home(node), "data.muster");
    return (existsSync(aside) ? readdirSync(aside) : []).filter((name) => name.startsWith("data-"))
      .length;
  }
}

/** All nodes come from one template. node2 has the database that is in use, and the unused one of node1 has a longer log. */
async function setUp(db: Database): Promise<void> {
  const { cluster } = db;
  const archive = db.home("archive");
  for (const [at, node] of NODES.entries()) {
    const home = db.home(node);
    mkdirSync(home);
    const own = [
      `listen_addresses = '127.${NET}.0.${11 + at}'`,
      `unix_socket_directories = '${home}'`,
    ];
    const all = [
      "fsync = off",
      "wal_level = logical",
      "max_connections = 12",
      "shared_buffers = 16MB",
      "archive_mode = on",
      // A promoted standby may offer a file again. As PostgreSQL's manual asks, only other content is refused.
      `archive_command = 'cmp -s %p ${archive}/%f || { test ! -e ${archive}/%f && cp %p ${archive}/%f; }'`,
      `restore_command = 'cp ${archive}/%f %p'`,
    ];
    writeFileSync(join(home, "own.conf"), `${[...own, ...all].join("\n")}\n`);
    writeFileSync(
      join(home, "postgresql.conf"),
      `data_directory = '${home}/data'\nport = ${PORT}\ninclude 'own.conf'\n`,
    );
    writeFileSync(join(home, "pg_hba.conf"), "local all all trust\nlocal replication all trust\n");
    writeFileSync(join(home, "pg_ident.conf"), "");
    writeFileSync(join(cluster.root(node), "etc/corosync/authkey"), "a key for this test");
    Bun.spawnSync(["chown", "-R", OWNER, home, join(cluster.root(node), "etc")]);
    if (at === 0) db.run("initdb", "-N", "--wal-segsize=1", "-D", join(home, "data"));
    else Bun.spawnSync(["cp", "-a", join(db.home("node1"), "data"), home]);
    writeFileSync(join(home, "data/postgresql.conf"), "include '../postgresql.conf'\n");
  }
  for (const node of ["node1", "node2"]) db.byHand(node, "start");
  db.sql("node1", "select pg_switch_wal()", "checkpoint", "select pg_switch_wal()");
  db.sql(
    "node2",
    "create user app",
    "create table written (n int)",
    "create unlogged table cache as select 7 n",
    "grant all on written to app",
  );
  for (const node of ["node1", "node2"]) db.byHand(node, "stop");
  // Only now, so that the template's log is not archived.
  Bun.spawnSync([...AS_OWNER, "mkdir", archive]);
  const pairs = (id: string, values: Record<string, string>): string =>
    Object.entries(values)
      .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
      .join("");
  const sets = NODES.map(
    (node) => `<instance_attributes id="on-${node}">
      <rule id="is-${node}"><expression id="name-${node}" attribute="#uname" operation="eq" value="${node}"/></rule>
      ${pairs(node, { bindir: BINDIR, pgdata: db.home(node), pghost: db.home(node), pgport: PORT, system_user: OWNER })}</instance_attributes>`,
  );
  const operations = [
    ...["start", "stop", "promote", "demote", "notify"].map(
      (name) => `id="${name}" name="${name}" interval="0"`,
    ),
    'id="primary" name="monitor" interval="2s" role="Promoted"',
    'id="standby" name="monitor" interval="3s" role="Unpromoted"',
  ].map((each) => `<op ${each} timeout="120s"/>`);
  db.must("pcs", "stonith", "create", "fence", "fence_sandbox");
  db.must("pcs", "property", "set", "load-threshold=0%");
  db.must(
    "cibadmin",
    "--create",
    "--scope",
    "resources",
    "--xml-text",
    `<clone id="db-clone"><meta_attributes id="meta">${pairs("meta", { promotable: "true", notify: "true" })}</meta_attributes>
      <primitive id="db" class="ocf" provider="muster" type="postgresql">${sets.join("")}<operations>${operations.join("")}</operations></primitive></clone>`,
  );
}

const STEPS: Record<string, (db: Database) => Promise<void>> = {
  async "the database in use wins, and keeps its unlogged tables through orderly stops"(db) {
    await setUp(db);
    expect((await db.whole())[0]).toBe("node2");
    db.must("pcs", "resource", "disable", "db-clone", "--wait=170");
    db.must("pcs", "resource", "enable", "db-clone");
    expect(db.sql((await db.whole())[0], "table cache")).toBe("7");
  },

  async "a mistake in the settings is named, and does not even stop a switch"(db) {
    const [primary, next] = await db.whole();
    db.setting("work_mem = 5MB");
    db.must("muster", "reload", "db", next);
    expect(db.sql(next, "show work_mem")).toBe("5MB");
    db.setting("wrok_mem = 64MB");
    expect(() => db.must("muster", "reload", "db")).toThrow(/wrok_mem/);
    expect(await db.finding("database-mistake")).toMatch(/own\.conf:11 .*wrok_mem/);
    await db.until("all have seen it", () =>
      db.status().nodes.every(({ attributes }) => "db-mistake" in attributes),
    );
    db.must("pcs", "resource", "move", "db-clone", next, "--promoted");
    expect((await db.whole())[0]).toBe(next);
    // A notification cannot fail, so only the log shows whether the preparation of the switch has worked.
    const log = Bun.file(join(db.cluster.root(primary), "var/log/pacemaker/pacemaker.log"));
    expect((await log.text()).match(/db_notify_0 error output.*/g)).toBeNull();
    for (const node of NODES)
      Bun.spawnSync(["sed", "-i", "/wrok_mem/d", join(db.home(node), "own.conf")]);
    db.setting("max_files_per_process = 900");
    expect(await db.finding("database-needs-restart")).toContain("max_files_per_process");
    db.sql(next, "alter system set synchronous_standby_names = ''", "select pg_reload_conf()");
    expect(await db.finding("database-not-synchronous")).toContain("synchronous_standby_names");
    db.sql(next, "alter system reset synchronous_standby_names", "select pg_reload_conf()");
  },

  async "a primary that crashes with changes of its own is rewound"(db) {
    const [primary] = await db.whole();
    const copies = db.hasCopied(primary);
    await db.until("the record says sync", () =>
      db.cluster.configuration(primary).includes(" sync node1,node2,node3"),
    );
    const senders = db
      .sql(primary, "select pid from pg_stat_replication where sync_state = 'quorum'")
      .split("\n");
    for (const pid of senders) process.kill(Number(pid), "SIGSTOP");
    db.sql(primary, "set synchronous_commit = local", "insert into written values (-1)");
    await db.failOver(primary);
    await db.whole();
    expect(db.sql(primary, "select count(*) from written where n < 0")).toBe("0");
    expect(db.hasCopied(primary)).toBe(copies);
    const log = Bun.spawnSync(["sh", "-c", `cat ${db.home(primary)}/data/log/*`]).stdout.toString();
    // Since its last start, the server has never been left without a primary to ask.
    expect(log.split("starting PostgreSQL").at(-1)).not.toContain("no-primary-yet");
  },

  async "a standby rejoins a primary whose waiting clients have filled it"(db) {
    const [primary, ...standbys] = await db.whole();
    db.must("pcs", "node", "standby", ...standbys, "--wait=170");
    const connect = (user: string) =>
      Bun.spawn(db.words("psql", ...db.psql(primary, user, "insert into written values (0)")), {
        cwd: "/",
        stderr: "ignore",
      });
    const clients = Array(12).fill("app").map(connect);
    await db.until("clients have all but PostgreSQL's three reserved connections", () => {
      clients.push(connect("app"));
      return db.sql(primary, "select count(*) from pg_stat_activity where usename = 'app'") === "9";
    });
    if (POSTGRESQL_VERSION >= 16)
      await db.until(
        "pg_rewind could connect",
        () => db.run("psql", ...db.psql(primary, "muster_replication", "select 1")) === "1",
      );
    clients.push(...Array(6).fill(OWNER).map(connect));
    await db.finding("commits-wait");
    await db.until(
      "it is full",
      () =>
        !Bun.spawnSync(db.words("psql", ...db.psql(primary, OWNER, "select")), { cwd: "/" })
          .success,
    );
    db.must("pcs", "node", "unstandby", ...standbys);
    await Promise.all(clients.map(({ exited }) => exited));
    expect((await db.whole())[0]).toBe(primary);
  },

  async "a standby that was promoted by hand wins no election, and rejoins once commits wait for it"(
    db,
  ) {
    const [primary, stray, good] = await db.whole();
    db.must("pcs", "node", "standby", stray, "--wait=170");
    for (const action of ["start", "promote"]) db.byHand(stray, action);
    db.sql(stray, "create table experiment as select generate_series(1, 100000)");
    db.byHand(stray, "stop");
    db.write(primary);
    db.must("pcs", "node", "unstandby", stray);
    expect(await db.finding("replica-waits")).toStartWith(stray);
    db.must("pcs", "node", "standby", primary);
    await db.until("a promotion", () => db.sql(good, "select pg_is_in_recovery()") === "f");
    const folder = /\/\S+displaced-\w+/.exec(await db.finding("database-displaced"))![0];
    db.write(good);
    expect(db.run("pg_controldata", folder)).toMatch(/state: +shut down in recovery/);
    rmSync(folder, { recursive: true });
    db.must("pcs", "node", "unstandby", primary);
    await db.whole();
    expect(db.sql(stray, "select to_regclass('experiment')")).toBe("");
  },

  async "a reader's query holds up no switch, and a standby that was paused takes over"(db) {
    const [primary, next, other] = await db.whole();
    const slots = "select count(*) from pg_replication_slots where active";
    await db.until("both stream through slots", () => db.sql(primary, slots) === "2");
    db.sql(next, "alter system set max_standby_streaming_delay = -1", "select pg_reload_conf()");
    const query = db.psql(next, OWNER, "select pg_sleep(600), count(*) from written");
    const reader = Bun.spawn(db.words("psql", ...query), { cwd: "/", stderr: "ignore" });
    const has = (event: string): boolean =>
      db.sql(next, `select count(*) from pg_stat_activity where wait_event = '${event}'`) === "1";
    await db.until("the reader reads", () => has("PgSleep"));
    db.sql(primary, "alter table written set (fillfactor = 90), alter n set not null");
    await db.until("the replay waits for it", () => has("relation"));
    db.must("pcs", "resource", "move", "db-clone", next, "--promoted");
    expect(await reader.exited).not.toBe(0);
    db.sql(next, "alter system reset all", "select pg_reload_conf()");
    await db.whole();
    db.sql(other, "select pg_wal_replay_pause()");
    db.write(next);
    db.must("pcs", "resource", "move", "db-clone", other, "--promoted");
    expect((await db.whole())[0]).toBe(other);
  },

  async "a slot that would not follow the primary is reported"(db) {
    const [primary] = await db.whole();
    db.sql(primary, "select pg_create_physical_replication_slot('backups', true)");
    expect(await db.finding("database-slots-stay")).toContain(`${primary}: backups`);
    db.sql(primary, "select pg_drop_replication_slot('backups')");
  },

  async "from version 17 on, a slot follows the primary"(db) {
    const [primary, next] = await db.whole();
    const changes =
      "select count(*) from pg_logical_slot_get_changes('changes', null, null) where data like '%INSERT%'";
    db.sql(
      primary,
      "select pg_create_logical_replication_slot('changes', 'test_decoding', failover => true)",
    );
    const hasCopy = (node: string): boolean =>
      db.sql(node, "select count(*) from pg_replication_slots where synced and not temporary") ===
      "1";
    const untilCopied = (source: string): Promise<void> =>
      db.until("the standbys have the slot", () => {
        db.write(source);
        db.sql(source, changes);
        return NODES.every((node) => node === source || hasCopy(node));
      });
    await untilCopied(primary);
    await db.whole();
    db.must("pcs", "resource", "move", "db-clone", next, "--promoted");
    expect(Number(db.sql(next, changes))).toBeGreaterThan(0);
    await untilCopied(next);
    await db.whole();
    db.sql(next, "select pg_drop_replication_slot('changes')");
    // The next failover would bring the slot back from a copy.
    await db.until("the copies are gone", () => !NODES.some(hasCopy));
  },

  async "from version 17 on, a slot that a crash has lost is reported"(db) {
    const [primary] = await db.whole();
    const create =
      "select pg_create_logical_replication_slot('unread', 'test_decoding', failover => true)";
    db.sql(primary, create);
    db.write(primary);
    await db.until(
      "both standbys know that they lack it",
      () =>
        db.status().nodes.filter(({ attributes }) => "db-slots-missing" in attributes).length === 2,
    );
    const next = await db.failOver(primary);
    expect(await db.finding("database-slots-lost")).toContain("unread");
    db.sql(next, create);
    await db.until("the finding ends", () =>
      db.status().findings.every(({ kind }) => kind !== "database-slots-lost"),
    );
    db.sql(next, "select pg_drop_replication_slot('unread')");
    await db.whole();
    db.sql(
      primary,
      "select pg_drop_replication_slot(slot_name) from pg_replication_slots where not synced and failover",
    );
  },

  async "from version 17 on, a subscriber gets every row through two crashes"(db) {
    let [primary] = await db.whole();
    const home = db.home("subscriber");
    db.run("initdb", "-N", "-D", join(home, "data"));
    const settings = [
      "listen_addresses = ''",
      `unix_socket_directories = '${home}'`,
      `port = ${PORT}`,
      "wal_retrieve_retry_interval = 500ms",
    ];
    appendFileSync(join(home, "data/postgresql.conf"), `${settings.join("\n")}\n`);
    db.byHand("subscriber", "start");
    try {
      db.sql(primary, "create publication changes for table written");
      const source = `host=${NODES.map((node) => db.home(node))} port=${PORT} dbname=postgres target_session_attrs=read-write`;
      db.sql(
        "subscriber",
        "create table written (n int)",
        `create subscription changes connection '${source}' publication changes with (failover)`,
      );
      const rows = "select count(*), sum(n) from written";
      for (let crashes = 0; ; crashes++) {
        await db.until("the standbys have the slot", () => {
          db.write(primary);
          const copies =
            "select count(*) from pg_replication_slots where synced and not temporary and slot_name = 'changes'";
          return NODES.every((node) => node === primary || db.sql(node, copies) === "1");
        });
        await db.whole();
        await db.until(
          "the subscriber has every row",
          () => db.sql("subscriber", rows) === db.sql(primary, rows),
        );
        if (crashes === 2) break;
        for (let row = 0; row < 5; row++) db.write(primary);
        primary = await db.failOver(primary);
      }
      db.sql("subscriber", "drop subscription changes");
      await db.until("no slot is left", () =>
        NODES.every(
          (node) =>
            db.sql(
              node,
              "select count(*) from pg_replication_slots where slot_type = 'logical'",
            ) === "0",
        ),
      );
    } finally {
      db.byHand("subscriber", "stop");
    }
  },

  async "a partial file that the archive refuses is skipped, and any other is reported"(db) {
    const [primary] = await db.whole();
    await db.archive(primary);
    db.write(primary);
    const present = (node: string): string =>
      db.sql(node, "select pg_walfile_name(pg_current_wal_lsn())");
    // As a primary leaves it that has crashed right after its promotion.
    writeFileSync(join(db.home("archive"), `${present(primary)}.partial`), "");
    await db.failOver(primary);
    const [promoted] = await db.whole();
    await db.archive(promoted);
    db.write(promoted);
    const file = present(promoted);
    writeFileSync(join(db.home("archive"), file), "");
    db.sql(promoted, "select pg_switch_wal()");
    utimesSync(join(db.home(promoted), `data/pg_wal/archive_status/${file}.ready`), 0, 0);
    expect(await db.finding("database-archive-fails")).toContain(file);
    rmSync(join(db.home("archive"), file));
    db.write(promoted);
    await db.archive(promoted);
  },

  async "a primary that was restarted by hand in maintenance gets its settings back"(db) {
    const [primary] = await db.whole();
    db.must("muster", "maintenance", "db-clone");
    for (const action of ["stop", "start"]) db.byHand(primary, action);
    db.write(primary);
    db.must("pcs", "resource", "refresh", "db-clone");
    await db.until("the record says that commits have not waited", () =>
      /last-promotion" value="[^"]*async/.test(db.cluster.exec(primary, "cibadmin", "-Q").output),
    );
    db.must("pcs", "resource", "meta", "db-clone", "maintenance=");
    await db.whole();
    db.must("pcs", "resource", "cleanup", "db-clone");
  },

  async "without quorum, a stop does not wait for an archive that hangs"(db) {
    const [primary, ...standbys] = await db.whole();
    const hanging = join(db.home(primary), "hanging");
    db.sql(
      primary,
      `alter system set archive_command = 'touch ${hanging}; sleep 600'`,
      "select pg_reload_conf()",
    );
    await db.until("the archive hangs", () => {
      db.write(primary);
      db.sql(primary, "select pg_switch_wal()");
      return existsSync(hanging);
    });
    writeFileSync(join(db.home(primary), "data/postgresql.auto.conf"), "");
    for (const node of standbys) db.cluster.sandbox("kill", node);
    const hasStopped = (): boolean => {
      const { output } = db.cluster.exec(primary, "cibadmin", "--query", "--scope", "status");
      return /id="db_last_0"[^>]* operation="stop"[^>]* rc-code="0"/.test(output);
    };
    const fromMs = performance.now();
    await db.until("the stop", hasStopped);
    // With quorum, the demotion alone would have waited for half of its timeout.
    expect(performance.now() - fromMs).toBeLessThan(120_000 / 2);
    for (const node of standbys) db.cluster.sandbox("boot", node);
    await db.whole();
  },

  async "a standby from an old backup catches up from the archive"(db) {
    const [primary, restored] = await db.whole();
    const [copies, data] = [db.hasCopied(restored), join(db.home(restored), "data")];
    db.must("pcs", "node", "standby", restored, "--wait=170");
    rmSync(data, { recursive: true });
    db.backUp(primary, data);
    const little = ["wal_keep_size", "max_slot_wal_keep_size"].map(
      (each) => `alter system set ${each} = 0`,
    );
    db.sql(primary, ...little, "select pg_reload_conf()");
    for (let round = 0; round < 4; round++) {
      db.write(primary);
      await db.archive(primary);
    }
    db.must("pcs", "node", "unstandby", restored);
    await db.whole();
    db.sql(primary, "alter system reset all", "select pg_reload_conf()");
    expect(Bun.spawnSync(["grep", "-rq", "restored log file", join(data, "log")]).success).toBe(
      true,
    );
    expect(db.hasCopied(restored)).toBe(copies);
  },

  async "a restore to a point in time on a standby's node is promoted only by an order"(db) {
    const [primary, restored, other] = await db.whole();
    const [backup, data] = [join(db.home(restored), "backup"), join(db.home(restored), "data")];
    db.backUp(primary, backup);
    db.sql(
      primary,
      "create table precious as select 7 n",
      "select pg_create_restore_point('before')",
      "drop table precious",
    );
    await db.archive(primary);
    db.must("pcs", "resource", "disable", "db-clone", "--wait=170");
    for (const node of [restored, other]) rmSync(join(db.home(node), "data"), { recursive: true });
    renameSync(backup, data);
    appendFileSync(
      join(data, "postgresql.auto.conf"),
      "recovery_target_name = before\nrecovery_target_action = promote\n",
    );
    writeFileSync(join(data, "recovery.signal"), "");
    db.byHand(restored, "start");
    await db.until(
      "the restore ends",
      () => db.sql(restored, "select pg_is_in_recovery()") === "f",
    );
    db.byHand(restored, "stop");
    db.must("pcs", "node", "standby", primary);
    db.must("pcs", "resource", "enable", "db-clone");
    await db.obey("promotion-waits");
    await db.until("a promotion", () => db.sql(restored, "select pg_is_in_recovery()") === "f");
    db.must("pcs", "node", "unstandby", primary);
    expect(await db.finding("replica-waits")).toStartWith(primary);
    await db.obey("replica-waits");
    await db.whole();
    expect(db.sql(primary, "table precious")).toBe("7");
  },
};

/** A sandbox belongs to one user, and PostgreSQL refuses root. */
function clusterOfOwner(scratch: string): Cluster {
  const [muster, wrapper] = [join(scratch, "muster"), join(scratch, "as-owner")];
  copyFileSync(musterBinary, muster);
  writeFileSync(wrapper, `#!/bin/sh\ncd /\nexec ${AS_OWNER.join(" ")} ${muster} "$@"\n`, {
    mode: 0o755,
  });
  Bun.spawnSync(["chown", "-R", OWNER, scratch]);
  return new Cluster(wrapper, join(scratch, "sandbox"), `${NET}`);
}

let started: Database | undefined;
let failed: string | undefined;

function start(): Database {
  // The owner has to reach it, which the folder of the other tests does not allow.
  started = new Database(clusterOfOwner(mkdtempSync("/tmp/muster-postgresql-")));
  started.cluster.up(3);
  return started;
}

afterAll(() => {
  if (started === undefined) return;
  started.cluster.sandbox("down");
  rmSync(dirname(started.cluster.dir), { recursive: true });
}, LIMIT_MS);

for (const [at, [name, step]] of Object.entries(STEPS).entries()) {
  const leastVersion = Number(/^from version (\d+) on/.exec(name)?.[1] ?? 13);
  test.skipIf(POSTGRESQL_VERSION < leastVersion || (at > 0 && !ONLY.test(name)))(
    name,
    async () => {
      if (failed !== undefined) throw new Error(`the database is spoilt by the step: ${failed}`);
      const db = started ?? start();
      failed = name;
      await step(db).catch((error: unknown) => {
        console.error(db.cluster.exec("node1", "crm_mon", "-1A").output);
        for (const node of NODES)
          console.error(
            `${Bun.spawnSync(["sh", "-c", `tail -n 25 ${db.home(node)}/data/log/*`]).stdout}`,
          );
        throw error;
      });
      failed = undefined;
    },
    900_000,
  );
}
