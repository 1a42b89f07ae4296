/**
 * The database of the guide on the default cluster of `muster init`, under random faults and with no command typed.
 * It has an archive, a subscriber, and clients behind pgbouncer (`database/application.ts`).
 * See checks.ts for its use. SEED and FAULTS (40) choose the faults; ONLY=NAME,... names the kinds.
 * The check `planted` lets the client commit without a standby, and passes if writes are then missed.
 */
import { ensure, runChecks } from "./checks.ts";
import {
  APPLICATION,
  backUp,
  configureArchive,
  ensureApplication,
  startApplication,
} from "./database/application.ts";
import { addressOf, Client, primaryOf, sql } from "./database/client.ts";
import { addDisk, FAULTS, LIMIT_S, powerOn } from "./database/faults.ts";
import { createDatabase, databaseRoot, inSync, NODES, setUpByGuide } from "./database/guide.ts";
import { must, on, until } from "./machines.ts";
import { addHardware, removeHardware, resets, setSwitch, WATCHDOG } from "./sbd/hardware.ts";

const SEED = Number(process.env["SEED"] ?? 1);
const COUNT = Number(process.env["FAULTS"] ?? 40);
const KINDS = process.env["ONLY"]?.split(",") ?? Object.keys(FAULTS);

let transactions = 0;
let draws = 0;
const random = (): number => Number(Bun.hash(`${SEED} ${draws++}`) % 1_000_000n) / 1_000_000;

function shuffled<T>(items: readonly T[]): T[] {
  const keyed = items.map((item) => ({ item, key: random() }));
  return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
}

async function setUp(): Promise<Client> {
  for (const node of NODES) addDisk(node);
  await addHardware(NODES);
  setSwitch("boots", true);
  for (const node of NODES) createDatabase(node);
  configureArchive();
  must("node1", `echo lab | muster init ${NODES.join(" ")} --watchdog ${WATCHDOG}`);
  // The nodes see the load of the whole host.
  must("node1", "pcs property set load-threshold=0%");
  setUpByGuide(NODES);
  await inSync(NODES, LIMIT_S);
  backUp();
  // A second primary would not have the floating address.
  const client = await Client.start(primaryOf(NODES)!, [...NODES, APPLICATION].map(addressOf));
  await startApplication();
  await inSync(NODES, LIMIT_S);
  return client;
}

/** Returns how many acknowledged writes the primary lacks once all nodes replicate again. */
async function suffer(
  client: Client,
  kind: string,
  number: number,
  draw = random,
): Promise<number> {
  const [fromS, earlierResets] = [Date.now() / 1000, resets().length];
  const primary = primaryOf(NODES)!;
  const standbys = shuffled(NODES.filter((node) => node !== primary)) as [string, string];
  const told = await FAULTS[kind]!({ client, primary, standbys, random: draw });
  powerOn(...NODES);
  await client.writes(LIMIT_S);
  await inSync(NODES, LIMIT_S);
  await client.writes(LIMIT_S);
  const [writes, next] = [client.acknowledged(), primaryOf(NODES)!];
  const lost = client.lacking(next, writes);
  const reset = resets().slice(earlierResets);
  console.log(
    `${number}. ${kind}${told ? ` (${told})` : ""}: ${primary} -> ${next}, no write for ${client.outageS(fromS).toFixed(0)} s, ` +
      `whole after ${(Date.now() / 1000 - fromS).toFixed(0)} s, ${lost} of ${writes.length} lost${reset.length > 0 ? `, reset: ${reset}` : ""}`,
  );
  const second = client.ofSecondPrimary();
  ensure(second === undefined, `two primaries committed: ${JSON.stringify(second)}`);
  for (const node of lost === 0 ? NODES : [])
    await until(`${node} has all writes`, () => client.lacking(node, writes) === 0, 60, 1000);
  if (lost === 0) transactions = await ensureApplication(client, LIMIT_S);
  return lost;
}

/** Each kind comes once before any comes again. */
async function faults(): Promise<string> {
  const rounds = Array.from({ length: Math.ceil(COUNT / KINDS.length) }, () => shuffled(KINDS));
  const client = await setUp();
  for (const [at, kind] of rounds.flat().slice(0, COUNT).entries()) {
    const lost = await suffer(client, kind, at + 1).catch((error: Error) => {
      const states = NODES.map((node) => on(node, "muster status; crm_mon -1A").out);
      console.log(states.join("\n"));
      throw new Error(`fault ${at + 1}, ${kind}: ${error.message}`);
    });
    ensure(lost === 0, `${kind} lost acknowledged writes`);
  }
  client.stop();
  return `${COUNT} faults with seed ${SEED}, and none of ${client.acknowledged().length} acknowledged writes is lost; the subscriber has them, and ${transactions} transactions of pgbench`;
}

async function planted(): Promise<string> {
  const client = await setUp();
  sql(
    primaryOf(NODES)!,
    "alter user app set synchronous_commit = local; select pg_terminate_backend(pid) from pg_stat_activity where usename = 'app'",
  );
  // With this draw the primary stays off until the failover. If it returned sooner, it would be promoted again with all its writes.
  const lost = await suffer(client, "primary-crashes", 1, () => 0);
  client.stop();
  ensure(lost > 0, "the planted bug was not seen");
  return `the crash lost ${lost} writes`;
}

await runChecks({ nodes: 4, bare: true, root: databaseRoot }, [
  { name: "faults", run: faults, spoils: true },
  { name: "planted", run: planted, spoils: true },
]);
removeHardware();
