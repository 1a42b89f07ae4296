/**
 * The later life of the database of the guide, with a fence device. See harness/checks.ts for its use.
 * The check `upgrade` runs only with EARLIER_DEB, the package of 0.5.0 or later, and `major-upgrade` only with
 * NEXT_POSTGRESQL, a folder with `bin`, `lib` and `share` of PostgreSQL 18, which Debian 13 does not have.
 */
import { readFileSync } from "node:fs";
import { ensure, runChecks } from "../harness/checks.ts";
import { install, lab, labAsync, must, on, until } from "../harness/machines.ts";
import { VIP } from "../harness/services.ts";
import {
  APPLICATION,
  backUp,
  configureArchive,
  ensureApplication,
  startApplication,
} from "./postgresql/application.ts";
import { addressOf, Client, primaryOf, sql, streams } from "./postgresql/client.ts";
import { crashAhead, powerOff, powerOn, slowDown, speedUp, writeLog } from "./postgresql/faults.ts";
import {
  commandsOf,
  copiesOn,
  createDatabase,
  databaseRoot,
  inSync,
  installPaf,
  NODES,
  setUpByGuide,
  statusOn,
} from "./postgresql/guide.ts";
import { DATA, ensureNoLoss, init, LIMIT_S, shown, told } from "./postgresql/life.ts";
import { majorUpgrade, upkeep } from "./postgresql/upkeep.ts";

/** A switch that has begun is completed, even if its cause has ended. */
const SWITCH_S = 10;
const READERS = "10.77.0.101";

/** As the guide did up to 0.4.0. */
async function setUpWithPaf(): Promise<void> {
  installPaf();
  const paf = readFileSync(`${import.meta.dir}/postgresql/paf.yaml`, "utf8");
  install(["node1"], "/root/paf.yaml", paf.replace("192.0.2.54", VIP));
  for (const node of NODES) {
    createDatabase(node);
    must(
      node,
      `printf '%s\\n' "listen_addresses = '*'" "wal_log_hints = on" "wal_keep_size = 1GB" "synchronous_standby_names = 'ANY 1 (*)'" \\
        "primary_conninfo = 'host=${VIP} user=replicator password=lab application_name=${node} target_session_attrs=primary keepalives_idle=1 keepalives_interval=1 tcp_user_timeout=3000'" \\
        >/etc/postgresql/17/main/conf.d/cluster.conf
      printf '%s\\n' "host replication all samehost reject" "host replication,postgres replicator samenet scram-sha-256" \\
        >>/etc/postgresql/17/main/pg_hba.conf
      systemctl disable --now postgresql postgresql@17-main`,
    );
  }
  must("node1", "pg_ctlcluster 17 main start");
  sql("node1", "set synchronous_commit = local; create user replicator superuser password 'lab'");
  for (const node of NODES.slice(1))
    must(
      node,
      `rm -r ${DATA}; runuser -u postgres -- pg_basebackup -c fast -d 'host=node1 user=replicator password=lab' -D ${DATA}`,
    );
  must("node1", "pg_ctlcluster 17 main stop; muster apply /root/paf.yaml --yes --wait");
  await until("PAF replicates", () => streams(NODES, 2), LIMIT_S, 1000);
}

async function changeOver(): Promise<void> {
  init(NODES);
  await setUpWithPaf();
  const client = await Client.start("node1", [VIP]);
  const isConnected = (): boolean =>
    /"connected"/.test(JSON.stringify(statusOn("node1")?.resources));
  await until("PAF's standbys are called connected", isConnected, LIMIT_S, 1000);
  const fromS = Date.now() / 1000;
  shown(
    "node1",
    `muster example postgresql address=${VIP} >new.yaml; muster apply new.yaml --yes --wait`,
  );
  await ensureNoLoss(client, NODES);
  console.log(`no write for ${client.outageS(fromS).toFixed(0)} s`);
  for (const node of NODES) must(node, `! ls -d ${DATA}.muster/data-*`);
  shown("node1", "muster diff new.yaml && ! crm_mon -1 | grep -A9 Failed");
  client.stop();
}

async function existing(): Promise<void> {
  init(NODES);
  for (const node of NODES) createDatabase(node);
  sql("node2", "create table old as select repeat('x', 1000) from generate_series(1, 60000)");
  must("node2", "pg_conftool 17 main set max_connections 150; pg_ctlcluster 17 main restart");
  configureArchive();
  setUpByGuide(NODES, [VIP, READERS]);
  ensure(primaryOf(NODES) === "node2", "the database in use is not the primary");
  await inSync(NODES, LIMIT_S);
  backUp();
  const client = await Client.start("node2", [VIP, addressOf(APPLICATION)]);
  await startApplication();
  await inSync(NODES, LIMIT_S);
  ensure(sql("node3", "select count(*) from old").out === "60000\n", "the old rows are missing");
  const isSuperuser = "select rolsuper from pg_roles where rolname = 'muster_replication'";
  ensure(sql("node2", isSuperuser).out === "f\n", "the replication user is a superuser");
  const password = "sed 's/.*://' /run/resource-agents/postgresql-postgres/passfile";
  for (const node of NODES)
    must(
      node,
      `! ${password} | grep -rqsf - /var/log /var/lib/pacemaker /etc /proc/[0-9]*/cmdline`,
    );
  shown("node1", "muster check --timeout 120 | grep -i -B1 -A2 'postgres' || true");
  await plannedWork(client);
  await lag(client);
  await longCopy(client);
  await ensureApplication(client, LIMIT_S);
  client.stop();
}

function readersAreOn(node: string): Promise<number> {
  return until(
    `the readers' address is on ${node}`,
    () => on(node, `ip -o address | grep -qF ${READERS}/`).ok,
    LIMIT_S,
    1000,
  );
}

/** The guide's restore, up to the stop of the restored server. */
async function restoreOn(node: string, moment: string): Promise<void> {
  const [, restore, start, query, stop] = commandsOf("Restore to a point in time");
  must(node, `${restore!.replace(/'.*'/, `'${moment}'`)} && ${start}`);
  await until(
    "the restored server is open",
    () => on(node, `cd /; ${query}`).out === "f\n",
    LIMIT_S,
    1000,
  );
  must(node, stop!);
}

/** A dropped table is brought back, first in the cluster and then in a new one. */
async function restores(): Promise<void> {
  init(NODES);
  for (const node of NODES) createDatabase(node);
  configureArchive();
  setUpByGuide(NODES, [VIP, READERS]);
  await inSync(NODES, LIMIT_S);
  backUp();
  const first = primaryOf(NODES)!;
  const [primary, away] = NODES.filter((node) => node !== first) as [string, string];
  must(first, commandsOf("Switch over")[0]!.replace("node2", primary));
  await catchUpFromArchive(primary, away);
  sql(primary, "create table precious as select 7 n");
  const moment = sql(primary, "select now()").out.trim();
  sql(primary, "drop table precious");
  must(primary, "runuser -u postgres -- pgbackrest --stanza=main check");
  const steps = commandsOf("Restore to a point in time");
  const ensureRestored = async (): Promise<void> => {
    await inSync(NODES, LIMIT_S);
    for (const node of NODES)
      ensure(sql(node, "table precious").out === "7\n", `${node} lacks the table`);
    backUp();
  };
  must(primary, steps[0]!);
  await restoreOn(primary, moment);
  for (const node of [first, away]) must(node, steps.at(-2)!);
  must(primary, steps.at(-1)!);
  await ensureRestored();
  const later = sql(primary, "select now()").out.trim();
  sql(primary, "drop table precious");
  must(
    primary,
    "runuser -u postgres -- pgbackrest --stanza=main check; pcs cluster destroy --all --force",
  );
  for (const node of NODES) {
    must(node, `pg_dropcluster 17 main; rm -rf ${DATA}.muster`);
    createDatabase(node);
    must(node, "pg_ctlcluster 17 main stop");
  }
  configureArchive();
  init(NODES);
  await restoreOn(away, later);
  setUpByGuide(NODES);
  await ensureRestored();
}

async function catchUpFromArchive(primary: string, away: string): Promise<void> {
  await inSync(NODES, LIMIT_S);
  const before = copiesOn(away);
  must(primary, `pcs node standby ${away} --wait`);
  sql(primary, "alter system set wal_keep_size = 0");
  sql(primary, "alter system set max_slot_wal_keep_size = 0");
  sql(primary, "select pg_reload_conf()");
  for (let round = 0; round < 3; round++) {
    must(primary, "runuser -u postgres -- pgbackrest --stanza=main check");
    sql(primary, "checkpoint");
  }
  sql(primary, "alter system reset all");
  must(primary, `pcs node unstandby ${away}`);
  await inSync(NODES, LIMIT_S);
  must(away, "grep -q 'restored log file' /var/log/postgresql/postgresql-17-main.log");
  ensure(copiesOn(away) === before, "the standby was copied although the archive had its log");
}

/** Each agent takes over from a crashed primary of the other. The package replaces the agent of a running server. */
async function upgrade(): Promise<void> {
  const installOn = (node: string, path: string): void => {
    lab("put", node, path, "/root/muster.deb");
    must(node, "dpkg -i --force-confold --force-unsafe-io /root/muster.deb");
  };
  for (const node of NODES) installOn(node, process.env["EARLIER_DEB"]!);
  const needsPaf = process.env["EARLIER_DEB"]!.includes("muster_0.5.");
  if (needsPaf) installPaf();
  init(NODES);
  for (const node of NODES) createDatabase(node);
  setUpByGuide(NODES);
  await inSync(NODES, LIMIT_S);
  const client = await Client.start(primaryOf(NODES)!, [VIP]);
  const [before, first] = [copiesOn(...NODES), primaryOf(NODES)!];
  const [upgraded, old] = NODES.filter((node) => node !== first) as [string, string];
  installOn(upgraded, process.env["LAB_DEB"]!);
  for (const [primary, next] of [
    [first, upgraded],
    [upgraded, old],
  ] as const) {
    must(
      next,
      `pcs constraint location postgres-clone rule id=next role=Promoted score=1 '#uname eq ${next}'`,
    );
    const fromS = await crashAhead({ primary, standbys: NODES.filter((node) => node !== primary) });
    await client.writes(LIMIT_S);
    powerOn(primary);
    await ensureNoLoss(client, NODES);
    console.log(
      `${primary} crashed, and ${primaryOf(NODES)} took over: no write for ${client.outageS(fromS).toFixed(0)} s`,
    );
    must(
      next,
      `pcs constraint delete next; pcs resource move postgres-clone ${upgraded} --promoted || true`,
    );
    await ensureNoLoss(client, NODES);
  }
  for (const node of [first, old]) installOn(node, process.env["LAB_DEB"]!);
  for (const node of needsPaf ? NODES : [])
    must(node, "rm /usr/lib/ocf/resource.d/heartbeat/pgsqlms");
  const rolled = await labAsync(
    "exec",
    first,
    "pcs stonith history cleanup; muster rolling restart --yes",
  );
  ensure(rolled.ok, rolled.out);
  await ensureNoLoss(client, NODES);
  ensure(copiesOn(...NODES) === before, "a node was copied anew");
  const slots = "select count(*) from pg_replication_slots where active";
  ensure(sql(primaryOf(NODES)!, slots).out === "2\n", "a standby streams without a slot");
  client.stop();
  console.log(`none of ${client.acknowledged().length} acknowledged writes is lost`);
}

async function plannedWork(client: Client): Promise<void> {
  const primary = primaryOf(NODES)!;
  shown(primary, "muster rolling restart --yes node2 | tail -n 12");
  await ensureNoLoss(client, NODES);
  must("node1", "pcs resource disable postgres-clone --wait; pcs resource enable postgres-clone");
  await ensureNoLoss(client, NODES);
  must("node1", "! crm_mon -1 | grep -A9 Failed");
}

async function lag(client: Client): Promise<void> {
  const primary = primaryOf(NODES)!;
  const [slow, good] = NODES.filter((node) => node !== primary) as [string, string];
  slowDown(slow, 100);
  writeLog(primary, 60);
  await told(primary, new RegExp(`${slow}: \\d+ MiB behind`));
  await readersAreOn(good);
  must(primary, `! muster node can-stop ${good} --wait 1`);
  // The slow standby does not hold up a switch by hand.
  const fromS = Date.now() / 1000;
  must(primary, `pcs resource move postgres-clone ${good} --promoted`);
  await client.writes(LIMIT_S);
  console.log(`a switch beside a slow standby: no write for ${client.outageS(fromS).toFixed(0)} s`);
  await readersAreOn(primary);
  speedUp(slow);
  await ensureNoLoss(client, NODES);
}

async function longCopy(client: Client): Promise<void> {
  const primary = primaryOf(NODES)!;
  const [empty, good] = NODES.filter((node) => node !== primary) as [string, string];
  must(good, `pcs node standby ${empty} --wait`);
  must(empty, `rm -r ${DATA}`);
  slowDown(empty, 700);
  must(good, `pcs node unstandby ${empty}`);
  await told(good, /copying the database, [1-9]\d*% done/);
  must(good, `pcs node standby ${empty} --wait`);
  must(empty, "! pgrep pg_basebackup");
  must(good, `pcs node unstandby ${empty}`);
  await told(good, /copying the database/);
  await powerOff(primary);
  const seconds = await until("a promotion", () => primaryOf([good]) === good, LIMIT_S);
  console.log(`promoted after ${seconds.toFixed(0)} s, during a copy`);
  powerOn(primary);
  speedUp(empty);
  await ensureNoLoss(client, NODES);
}

/** The clients' network fails under load, with `follow-network` and without it. The ring keeps its second link. */
async function networks(): Promise<string> {
  init(NODES.map((node, at) => `${node}=${addressOf(node)},10.77.1.1${at + 1}`));
  for (const node of NODES) createDatabase(node);
  configureArchive();
  setUpByGuide(NODES);
  await inSync(NODES, LIMIT_S);
  backUp();
  const client = await Client.start(primaryOf(NODES)!, [VIP]);
  await startApplication();
  const outageS = async (nodes: string[], seconds: number): Promise<number> => {
    const fromS = Date.now() / 1000;
    for (const node of nodes) lab("unplug", node, "0");
    await Bun.sleep(seconds * 1000);
    for (const node of nodes) lab("plug", node, "0");
    for (const node of NODES) speedUp(node);
    await client.writes(LIMIT_S);
    await ensureNoLoss(client, NODES);
    return client.outageS(fromS);
  };
  const faults: Record<string, (primary: string) => Promise<number>> = {
    "the switch restarts for 20 s": () => outageS(NODES, 20),
    "the primary's cable is out for 10 s": (primary) => outageS([primary], 10),
    "it is out for 100 s beside a stale standby"(primary) {
      slowDown(NODES.find((node) => node !== primary)!, 50);
      writeLog(primary, 12);
      return outageS([primary], 100);
    },
  };
  for (const [name, fault] of Object.entries(faults)) {
    const outages = [];
    for (const follows of [true, false]) {
      must("node1", `pcs resource meta primary-address follow-network=${follows} --wait`);
      // A node counts as better only after its network has answered for a while.
      await Bun.sleep(follows ? 15_000 : 0);
      outages.push(await fault(primaryOf(NODES)!));
    }
    const [followed, control] = outages as [number, number];
    console.log(`${name}: no write for ${followed.toFixed(0)} s, against ${control.toFixed(0)} s`);
    ensure(followed <= control + SWITCH_S, "following the network has done worse");
  }
  await ensureApplication(client, LIMIT_S);
  client.stop();
  return `none of ${client.acknowledged().length} acknowledged writes is lost`;
}

/** An asynchronous pair, with the paths of the PostgreSQL project's packages for Red Hat, which create no database. */
async function pair(): Promise<void> {
  const nodes = NODES.slice(0, 2);
  init(nodes);
  for (const node of nodes)
    must(
      node,
      "ln -s /usr/lib/postgresql/17 /usr/pgsql-17; install -d -o postgres /var/lib/pgsql/17",
    );
  setUpByGuide(nodes);
  await inSync(nodes, LIMIT_S);
  must("node1", "pcs resource update postgres synchronous=false --wait");
  // The restart may have promoted either node, and a switch is refused until the standby is in sync.
  await inSync(nodes, LIMIT_S);
  if (primaryOf(nodes) !== "node1")
    shown("node1", "pcs resource move postgres-clone node1 --promoted");
  await inSync(nodes, LIMIT_S);
  for (const node of nodes) {
    must(node, "echo 'host postgres app samenet trust' >>/var/lib/pgsql/17/data/pg_hba.conf");
    sql(node, "select pg_reload_conf()");
  }
  const client = await Client.start("node1", [VIP]);
  await Bun.sleep(6000);
  // Commits that node2 never gets.
  slowDown("node2", 0);
  await client.writes(LIMIT_S);
  await powerOff("node1");
  speedUp("node2");
  await client.writes(LIMIT_S);
  powerOn("node1");
  const status = await told("node2", /node1 has \d+ commits/);
  must("node2", /pcs node attribute node1 .*/.exec(status)![0]);
  await inSync(nodes, LIMIT_S);
  must("node1", "ls /var/lib/pgsql/17/data.muster/log-*/0*");
  // node1 misses commits, and is then the only node.
  must("node2", "pcs node standby node1 --wait");
  await client.writes(LIMIT_S);
  must("node2", "pcs node standby node2 --wait; pcs node unstandby node1");
  const waiting = await told("node1", /waits for node2/);
  ensure(primaryOf(nodes) === undefined, "the stale node was promoted");
  must("node1", /pcs node attribute [^']*/.exec(waiting)![0]);
  await client.writes(LIMIT_S);
  must("node1", "pcs node unstandby node2");
  await told("node1", /node2 has \d+ commits/);
  client.stop();
}

await runChecks({ nodes: 4, bare: true, root: databaseRoot }, [
  { name: "existing", run: existing, spoils: true },
  { name: "restores", run: restores, spoils: true },
  { name: "networks", run: networks, spoils: true },
  { name: "pair", run: pair, spoils: true },
  { name: "upkeep", run: upkeep, spoils: true },
  { name: "change-over", run: changeOver, spoils: true },
  ...(process.env["EARLIER_DEB"] ? [{ name: "upgrade", run: upgrade, spoils: true }] : []),
  ...(process.env["NEXT_POSTGRESQL"]
    ? [{ name: "major-upgrade", run: majorUpgrade, spoils: true }]
    : []),
]);
