/**
 * database.md on machines, and then Debian's Patroni on three others, each while a client writes numbered rows: five
 * planned switches, and crashes of the primary, which then boots again. See checks.ts for its use.
 */
import { loadavg } from "node:os";
import { ensure, runChecks } from "./checks.ts";
import { Client, type Database, primaryOf, streams } from "./database/client.ts";
import { crashAhead } from "./database/faults.ts";
import {
  BY_THE_GUIDE,
  createDatabase,
  databaseRoot,
  NODES,
  setUpByGuide,
} from "./database/guide.ts";
import { PATRONI, setUpPatroni } from "./database/patroni.ts";
import { lab, must, until } from "./machines.ts";
import { ensureNoDataStayBehind } from "./own-application/finding.ts";
import { addHardware, removeHardware } from "./sbd/hardware.ts";
import { initProven } from "./sbd/proven.ts";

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
  await until("all replicate", () => streams(database.nodes, 2), 180, 500);
  note(database, `return after the ${what}`, Date.now() / 1000 - bootS);
  await whole(database);
  ensureNoLoss(database, client);
}

async function guide(): Promise<void> {
  for (const node of PATRONI.nodes) lab("stop", node);
  await addHardware(NODES);
  await initProven(NODES.join(" "));
  must("node1", "pcs property set load-threshold=0%");
  for (const node of NODES) createDatabase(node);
  setUpByGuide(NODES);
  const client = await connect(BY_THE_GUIDE);
  await switches(BY_THE_GUIDE, client);
  must("node2", "! crm_mon -1 | grep Failed");
  ensureNoDataStayBehind();
  await crash(BY_THE_GUIDE, client, "crash");
  must("node1", `pcs stonith create fence fence_lab pcmk_host_list=${NODES} --wait`);
  await crash(BY_THE_GUIDE, client, "crash with a fence device");
  client.stop();
}

async function patroni(): Promise<void> {
  for (const node of NODES) lab("kill", node);
  for (const node of PATRONI.nodes) {
    lab("boot", node);
    must(node, "systemctl disable --now pcsd");
  }
  await setUpPatroni();
  const client = await connect(PATRONI);
  await switches(PATRONI, client);
  await crash(PATRONI, client, "crash");
  client.stop();
}

const prepare = (): unknown => lab("reboots", "off");
await runChecks({ nodes: 6, bare: true, root: databaseRoot, prepare }, [
  { name: "database", run: guide },
  { name: "patroni", run: patroni },
]);
removeHardware();

for (const [what, beside = what] of [
  ["switch"],
  ["crash"],
  ["crash with a fence device", "crash"],
  ["return after the crash"],
]) {
  const [ours, theirs] = [figures.get(`muster ${what}`), figures.get(`Patroni ${beside}`)];
  if (ours && theirs)
    console.log(
      `${what}: ${ours.toFixed(1)} s, and ${theirs.toFixed(1)} s with Patroni; ratio ${(ours / theirs).toFixed(2)}`,
    );
}
