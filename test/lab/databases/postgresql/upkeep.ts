/** The guide's steps for changed limits, updates, tablespaces, a full disk and a major upgrade, each under a writing client. */
import { readdirSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { ensure } from "../../harness/checks.ts";
import { must, on, until } from "../../harness/machines.ts";
import { VIP } from "../../harness/services.ts";
import { Client, LAB_STATE, primaryOf, sql } from "./client.ts";
import { addDisk, powerOff, powerOn, resizeDisk } from "./faults.ts";
import {
  commandsOf,
  configure,
  copiesOn,
  createDatabase,
  inSync,
  NODES,
  setUpByGuide,
  statusOn,
} from "./guide.ts";
import { DATA, ensureNoLoss, init, LIMIT_S, shown, told } from "./life.ts";

async function setUp(): Promise<Client> {
  init(NODES);
  for (const node of NODES) createDatabase(node);
  setUpByGuide(NODES);
  await inSync(NODES, LIMIT_S);
  return Client.start(primaryOf(NODES)!, [VIP]);
}

function roles(): [primary: string, string, string] {
  const primary = primaryOf(NODES)!;
  return [primary, ...(NODES.filter((node) => node !== primary) as [string, string])];
}

export async function upkeep(): Promise<string> {
  for (const node of NODES) addDisk(node);
  const client = await setUp();
  for (const step of [lowerLimit, updateProgram, copyTablespaces, fillPrimary, damageStandby]) {
    const fromS = Date.now() / 1000;
    await step(client);
    await ensureNoLoss(client, NODES);
    console.log(`${step.name}: no write for ${client.outageS(fromS).toFixed(0)} s`);
  }
  client.stop();
  return `none of ${client.acknowledged().length} acknowledged writes is lost`;
}

async function lowerLimit(client: Client): Promise<void> {
  configure(NODES, "max_connections = 60");
  for (const command of commandsOf("Change settings")) shown("node1", command);
  const hasIt = (node: string): boolean => sql(node, "show max_connections").out === "60\n";
  await until("all have the lower limit", () => NODES.every(hasIt), LIMIT_S, 1000);
  await ensureNoLoss(client, NODES);
  must("node1", `muster move postgres-clone ${roles()[1]}`);
  await ensureNoLoss(client, NODES);
  ensure(NODES.every(hasIt), "a switch has brought the old limit back");
}

async function updateProgram(): Promise<void> {
  const [primary, standby] = roles();
  const program = "/usr/lib/postgresql/17/bin/postgres";
  must(standby, `cp -p ${program} ${program}.new; mv ${program}.new ${program}`);
  await told(primary, new RegExp(`replaced \\(${standby}: ${program}`));
  must(primary, `muster restart postgres-clone ${standby}`);
  await until("it is gone", () => !/replaced/.test(on(primary, "muster status").out), 60, 1000);
}

/** One is an ordinary folder, and the other a mount point. */
async function copyTablespaces(client: Client): Promise<void> {
  const [primary, standby] = roles();
  for (const node of NODES)
    must(
      node,
      "install -d -o postgres -m 700 /srv/plain /srv/mounted; echo 'tmpfs /srv/mounted tmpfs uid=postgres,mode=700' >>/etc/fstab; mount /srv/mounted",
    );
  for (const name of ["plain", "mounted"]) {
    sql(primary, `create tablespace ${name} location '/srv/${name}'`);
    sql(primary, `create table in_${name} tablespace ${name} as select generate_series(1, 1000)`);
  }
  await ensureNoLoss(client, NODES);
  const before = copiesOn(standby);
  const timeline = must(primary, "crm_attribute -qn postgres-last-promotion").split(" ")[1];
  must(primary, `pcs node attribute ${standby} postgres-rejoin=${timeline}`);
  await until("the copy", () => copiesOn(standby) !== before, LIMIT_S, 1000);
  await ensureNoLoss(client, NODES);
  const rows = "select count(*) from in_plain natural join in_mounted";
  ensure(sql(standby, rows).out === "1000\n", "the copy lacks a tablespace");
  shown(
    standby,
    `ls -ld ${DATA}/pg_tblspc/* ${DATA}.muster/*/pg_tblspc/* /srv/plain.muster/*/* /srv/mounted/muster/*/*`,
  );
  sql(primary, "drop table in_plain, in_mounted");
  for (const name of ["plain", "mounted"]) sql(primary, `drop tablespace ${name}`);
}

/** The status warns before a write fails, and its command ends the outage of a disk that is full. */
async function fillPrimary(client: Client): Promise<void> {
  const [primary] = roles();
  const filler = "/var/lib/postgresql/filler";
  resizeDisk(primary, 60);
  await told(primary, /A disk of postgres is filling up/);
  await client.writes(LIMIT_S);
  on(primary, `dd if=/dev/zero of=${filler} bs=1M`);
  ensure(
    !sql(primary, "create table more as select generate_series(1, 9999)").ok,
    "it is not full",
  );
  await Bun.sleep(15_000);
  const hasSwitched = (): boolean => ![primary, undefined].includes(primaryOf(NODES));
  const fix = (): string | undefined =>
    statusOn(primary)?.findings.find(({ kind }) => kind === "database-disk-full")?.fix;
  // A server that cannot write its log crashes, and is replaced without a command.
  await until("a command for the full disk", () => hasSwitched() || Boolean(fix()), LIMIT_S, 1000);
  const command = fix();
  if (command) console.log(`${command}\n${on(primary, command).out}`);
  await until("a switch", hasSwitched, LIMIT_S, 1000);
  await client.writes(LIMIT_S);
  must(primary, `rm ${filler}`);
  resizeDisk(primary);
}

/** A standby's files of the log are gone after a crash, so that it cannot start. */
async function damageStandby(): Promise<void> {
  const [, standby] = roles();
  const before = copiesOn(standby);
  await powerOff(standby);
  const log = join(LAB_STATE, standby, "root", DATA, "pg_wal");
  for (const name of readdirSync(log)) if (name.length === 24) rmSync(join(log, name));
  const isCopied = (): boolean => {
    // Its fencing leaves it off.
    powerOn(standby);
    return /data-/.test(copiesOn(standby).replace(before, ""));
  };
  const seconds = await until("the copy", isCopied, LIMIT_S, 1000);
  console.log(`a standby with damaged data was copied after ${seconds.toFixed(0)} s`);
}

export async function majorUpgrade(): Promise<string> {
  const client = await setUp();
  const programs = resolve(process.env["NEXT_POSTGRESQL"]!);
  const { success } = Bun.spawnSync(["cp", "-a", programs, join(LAB_STATE, "fence/18")]);
  ensure(success, "NEXT_POSTGRESQL cannot be copied");
  // They look for their files in the folder for which they were installed.
  for (const node of NODES)
    must(
      node,
      `mkdir -p ${dirname(programs)} /usr/lib/postgresql/18; ln -s /lab/18 ${programs}
      ln -s /lab/18/bin /usr/lib/postgresql/18; ln -s /lab/18/share /usr/share/postgresql/18`,
    );
  const [primary, ...standbys] = roles();
  // 17.12 gives each column an option that pg_upgrade of 18.6, an earlier release, cannot restore.
  sql(primary, "update pg_attribute set attoptions = null where attoptions is not null");
  const fromS = Date.now() / 1000;
  for (const command of commandsOf("Upgrade to a new major version")) {
    // These programs do not come from a package.
    shown(primary, `cd /; ${command.replace(/^pg_upgradecluster/, "$& --force-packages")}`);
    if (!command.startsWith("pg_upgradecluster")) continue;
    must(primary, "tar -cf /lab/settings.tar /etc/postgresql/18");
    for (const node of standbys) must(node, "tar -C / -xf /lab/settings.tar");
  }
  const order = /pcs node attribute NODE [^']*/.exec(await told(primary, /choose the node/))![0];
  shown(primary, order.replace("NODE", primary));
  await ensureNoLoss(client, NODES);
  const outageS = client.outageS(fromS);
  must(primary, "cd /; runuser -u postgres -- vacuumdb --all --analyze-only");
  for (const node of NODES) must(node, "pg_dropcluster 17 main");
  must(primary, `muster move postgres-clone ${standbys[0]}`);
  await ensureNoLoss(client, NODES);
  for (const node of NODES)
    ensure(sql(node, "show server_version").out.startsWith("18"), `${node} has the old version`);
  client.stop();
  return `no write for ${outageS.toFixed(0)} s, and none of ${client.acknowledged().length} is lost`;
}
