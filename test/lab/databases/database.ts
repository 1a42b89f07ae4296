/**
 * database.md on machines, and then Debian's Patroni on three others, each while a client writes numbered rows: five
 * planned switches, and crashes of the primary, which then boots again. Then a pair of each loses its standby.
 * See harness/checks.ts for its use. ROUNDS (3) is how often the standby is lost in each way.
 */
import { loadavg } from "node:os";
import { ensureNoDataStayBehind } from "../applications/own-application/finding.ts";
import { ensure, runChecks } from "../harness/checks.ts";
import { lab, must, until } from "../harness/machines.ts";
import { addHardware, removeHardware } from "../harness/watchdogs/hardware.ts";
import { initProven } from "../harness/watchdogs/proven.ts";
import { Client, type Database, primaryOf, streams } from "./postgresql/client.ts";
import { crashAhead, powerOff, slowDown, speedUp } from "./postgresql/faults.ts";
import {
  byTheGuide,
  createDatabase,
  databaseRoot,
  NODES,
  PAIR,
  setUpByGuide,
} from "./postgresql/guide.ts";
import { MACHINES, setUpPatroni } from "./postgresql/patroni.ts";

const ROUNDS = Number(process.env["ROUNDS"] ?? 3);

/** Seconds, by the database's name and what was measured. */
const figures = new Map<string, number>();

function note({ name }: Database, what: string, seconds: number, more = ""): void {
  figures.set(`${name} ${what}`, seconds);
  console.log(`${name}, ${what}: ${seconds.toFixed(1)} s${more}; load ${loadavg()[0]!.toFixed(1)}`);
}

const whole = (database: Database): Promise<number> =>
  until(`${database.name} is whole`, database.isWhole, 180, 1000);

async function connect(database: Database): Promise<Client> {
  await whole(database);
  return Client.start(primaryOf(database.nodes)!, database.addresses);
}

function ensureNoLoss({ nodes }: Database, client: Client): void {
  const writes = client.acknowledged();
  ensure(client.lacking(primaryOf(nodes)!, writes) === 0, "acknowledged writes are lost");
}

async function switches(database: Database, client: Client): Promise<void> {
  const outages: number[] = [];
  while (outages.length < 5) {
    const [before, fromS] = [primaryOf(database.nodes), Date.now() / 1000];
    database.switchOver();
    await client.writes(60);
    await whole(database);
    ensure(primaryOf(database.nodes) !== before, `${before} is still the primary`);
    outages.push(client.outageS(fromS));
  }
  const sorted = outages.toSorted((a, b) => a - b);
  note(database, "switch", sorted[2]!, ` (${sorted.map((each) => each.toFixed(1)).join(", ")})`);
  ensureNoLoss(database, client);
}

/** The primary has changes that no standby has, so it needs a rewind. Its return counts from the power-on. */
async function crash(database: Database, client: Client, what: string): Promise<void> {
  const primary = primaryOf(database.nodes)!;
  const standbys = database.nodes.filter((node) => node !== primary);
  const fromS = await crashAhead({ primary, standbys });
  await client.writes(120);
  note(database, what, client.outageS(fromS));
  const bootS = Date.now() / 1000;
  lab("boot", primary);
  await until("all replicate", () => streams(database.nodes, standbys.length), 180, 200);
  note(database, `return after the ${what}`, Date.now() / 1000 - bootS);
  await whole(database);
  ensureNoLoss(database, client);
}

/** It counts the longest of several pauses, since each manager looks only every few seconds. */
async function loseStandby(
  database: Database,
  client: Client,
  what: string,
  lose: (node: string) => unknown,
  bringBack: (node: string) => unknown,
): Promise<void> {
  const standby = database.nodes.find((node) => node !== primaryOf(database.nodes))!;
  const pauses: number[] = [];
  while (pauses.length < ROUNDS) {
    const fromS = Date.now() / 1000;
    await lose(standby);
    await client.writes(180);
    pauses.push(client.outageS(fromS));
    bringBack(standby);
    await whole(database);
  }
  const all = ` (${pauses.map((each) => each.toFixed(1)).join(", ")})`;
  note(database, what, Math.max(...pauses), all);
  ensureNoLoss(database, client);
}

const boot = (node: string): unknown => lab("boot", node);

async function pairFaults(database: Database, client: Client): Promise<void> {
  await loseStandby(database, client, "standby loses power", powerOff, boot);
  const block = (node: string): void => slowDown(node, 0);
  await loseStandby(database, client, "standby loses the primary's port", block, speedUp);
}

async function setUpMuster(nodes: string[]): Promise<[Database, Client]> {
  for (const node of MACHINES) lab("stop", node);
  await addHardware(NODES);
  await initProven(`${nodes.join(" ")}${nodes === PAIR ? " --arbitrator node3" : ""}`);
  must("node1", "pcs property set load-threshold=0%");
  for (const node of nodes) createDatabase(node);
  setUpByGuide(nodes);
  const database = byTheGuide(nodes);
  return [database, await connect(database)];
}

function addFenceDevice(nodes: string[]): void {
  must("node1", `pcs stonith create fence fence_lab pcmk_host_list=${nodes} --wait`);
}

async function guide(): Promise<void> {
  const [database, client] = await setUpMuster(NODES);
  await switches(database, client);
  must("node2", "! crm_mon -1 | grep Failed");
  ensureNoDataStayBehind();
  await crash(database, client, "crash");
  addFenceDevice(NODES);
  await crash(database, client, "crash with a fence device");
  client.stop();
}

async function pair(): Promise<void> {
  const [database, client] = await setUpMuster(PAIR);
  await pairFaults(database, client);
  addFenceDevice(PAIR);
  await loseStandby(database, client, "standby loses power, with a fence device", powerOff, boot);
  client.stop();
}

async function patroni(size: 2 | 3): Promise<void> {
  for (const node of NODES) lab("kill", node);
  for (const node of MACHINES) {
    lab("boot", node);
    must(node, "systemctl disable --now pcsd");
  }
  const database = await setUpPatroni(size);
  const client = await connect(database);
  if (size === 2) await pairFaults(database, client);
  else {
    await switches(database, client);
    await crash(database, client, "crash");
  }
  client.stop();
}

const prepare = (): unknown => lab("reboots", "off");
await runChecks({ nodes: 6, bare: true, root: databaseRoot, prepare }, [
  { name: "database", run: guide },
  { name: "patroni", run: () => patroni(3), spoils: true },
  { name: "pair", run: pair },
  { name: "patroni-pair", run: () => patroni(2) },
]);
removeHardware();

for (const [what, beside = what] of [
  ["switch"],
  ["crash"],
  ["crash with a fence device", "crash"],
  ["return after the crash"],
  ["standby loses power"],
  ["standby loses power, with a fence device", "standby loses power"],
  ["standby loses the primary's port"],
]) {
  const [ours, theirs] = [figures.get(`muster ${what}`), figures.get(`Patroni ${beside}`)];
  if (ours && theirs)
    console.log(
      `${what}: ${ours.toFixed(1)} s, and ${theirs.toFixed(1)} s with Patroni; ratio ${(ours / theirs).toFixed(2)}`,
    );
}
