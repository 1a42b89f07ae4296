/**
 * database.md on machines, and then Debian's Patroni on three others, each while a client writes numbered rows:
 * five planned switches and a crash. The guide's crashed node also returns. See checks.ts for its use.
 */
import { appendFileSync } from "node:fs";
import { ensure, runChecks } from "./checks.ts";
import { CLIENT, type Database } from "./database/client.ts";
import { BY_THE_GUIDE, follow } from "./database/guide.ts";
import { PATRONI } from "./database/patroni.ts";
import { lab, must, on, until } from "./machines.ts";
import { withPackages } from "./more-packages.ts";

interface Outages {
  /** The median. */
  switchS: number;
  crashS: number;
}

const outages = new Map<Database, Outages>();

const recovered = (database: Database, standbys: number): Promise<number> =>
  until(`${standbys} standbys replicate`, () => database.replicates(standbys), 180, 2000);

/** Returns the outage. Patroni's defaults promise nothing about a crash, so its lost writes are only told. */
async function measure(
  database: Database,
  name: string,
  standbys: number,
  event: () => unknown,
): Promise<number> {
  const { outageS, lost, acknowledged } = await database.client.measure(() => {
    event();
    return recovered(database, standbys);
  });
  console.log(
    `${database.name}, ${name}: no write for ${outageS.toFixed(1)} s; ${lost} of ${acknowledged} writes lost`,
  );
  ensure(lost === 0 || database === PATRONI, "acknowledged writes are lost");
  return outageS;
}

async function switchAndCrash(database: Database): Promise<void> {
  const { name, nodes, client } = database;
  await database.setUp();
  await recovered(database, 2);
  const modes = client.query("select string_agg(sync_state, ', ') from pg_stat_replication");
  console.log(`${name}: the standbys' sync_state is ${modes}`);
  await client.start();
  const switches: number[] = [];
  for (const node of [1, 2, 0, 2, 1].map((at) => nodes[at]!)) {
    switches.push(await measure(database, `switch to ${node}`, 2, () => database.switchTo(node)));
    const role = must(node, "runuser -u postgres -- psql -Atc 'select pg_is_in_recovery()'");
    ensure(role === "f\n", `${node} is not the primary`);
  }
  if (database === BY_THE_GUIDE) must("node2", "! crm_mon -1 | grep Failed");
  const victim = nodes[1]!;
  const crashS = await measure(database, `crash of ${victim}`, 1, () => lab("kill", victim));
  outages.set(database, { switchS: switches.sort((a, b) => a - b)[2]!, crashS });
}

async function guide(): Promise<void> {
  await switchAndCrash(BY_THE_GUIDE);
  lab("boot", "node2");
  await until("node2 has booted", () => on("node2", "systemctl is-active pcsd").ok, 60, 1000);
  await measure(BY_THE_GUIDE, "return of node2", 2, () =>
    follow(/crashed primary/, () => ["node2"]),
  );
  BY_THE_GUIDE.client.stop();
}

async function patroni(): Promise<void> {
  for (const node of BY_THE_GUIDE.nodes) lab("kill", node);
  await switchAndCrash(PATRONI);
}

function prepare(): void {
  lab("reboots", "off");
  for (const node of [...PATRONI.nodes, CLIENT]) must(node, "systemctl stop pcsd postgresql");
}

withPackages("postgresql", "resource-agents-paf", "patroni", "python3-etcd", "etcd-server");
// Otherwise each machine would boot with an etcd cluster of its own.
appendFileSync(process.env["LAB_SETUP"] ?? "/dev/null", "systemctl -q disable etcd patroni\n");
await runChecks({ nodes: 7, bare: true, prepare }, [
  { name: "database", run: guide },
  { name: "patroni", run: patroni },
]);

const [ours, theirs] = [outages.get(BY_THE_GUIDE), outages.get(PATRONI)];
if (ours && theirs)
  for (const [key, what] of [
    ["switchS", "median switch"],
    ["crashS", "crash"],
  ] as const)
    console.log(
      `${what}: ${ours[key].toFixed(1)} s, and ${theirs[key].toFixed(1)} s with Patroni; ratio ${(ours[key] / theirs[key]).toFixed(2)}`,
    );
