/**
 * The database of the guide on the default cluster of `muster init`, under random faults and with no command typed.
 * It has an archive, a subscriber, and clients behind pgbouncer (`database/application.ts`).
 * See harness/checks.ts for its use. SEED and FAULTS (40, or 20 for the pair) choose the faults; ONLY=NAME,... names the kinds.
 * `faults` has three nodes, and `pair` two with an arbitrator, which then shut down together SHUTDOWNS (10) times.
 * `control` only keeps the primary busy, and passes if it stays.
 * The check `planted` lets the client commit without a standby, and passes if writes are then missed.
 */
import { loadavg } from "node:os";
import { ensure, runChecks } from "../harness/checks.ts";
import { labAsync, must, on, until } from "../harness/machines.ts";
import { VIP } from "../harness/services.ts";
import {
  addHardware,
  removeHardware,
  resets,
  setSwitch,
  WATCHDOG,
} from "../harness/watchdogs/hardware.ts";
import {
  APPLICATION,
  backUp,
  configureArchive,
  ensureApplication,
  startApplication,
} from "./postgresql/application.ts";
import { addressOf, Client, primaryOf, sql } from "./postgresql/client.ts";
import { addDisk, FAULTS, LIMIT_S, powerOn, type Scene } from "./postgresql/faults.ts";
import {
  configure,
  createDatabase,
  databaseRoot,
  inSync,
  NODES,
  PAIR,
  setUpByGuide,
} from "./postgresql/guide.ts";
import { PAIR_FAULTS } from "./postgresql/pair-faults.ts";

const SEED = Number(process.env["SEED"] ?? 1);

let transactions = 0;
let draws = 0;
const random = (): number => Number(Bun.hash(`${SEED} ${draws++}`) % 1_000_000n) / 1_000_000;

function shuffled<T>(items: readonly T[]): T[] {
  const keyed = items.map((item) => ({ item, key: random() }));
  return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
}

async function setUp(nodes: string[]): Promise<Client> {
  for (const node of nodes) addDisk(node);
  await addHardware(NODES);
  setSwitch("boots", true);
  for (const node of nodes) createDatabase(node);
  configureArchive(nodes);
  // So that a little log is enough to throw off a standby that nothing else protects.
  configure(nodes, "wal_keep_size = 32MB", "min_wal_size = 32MB", "max_wal_size = 64MB");
  const arbitrator = nodes === PAIR ? "--arbitrator node3" : "";
  must("node1", `echo lab | muster init ${nodes.join(" ")} ${arbitrator} --watchdog ${WATCHDOG}`);
  // The nodes see the load of the whole host.
  must("node1", "pcs property set load-threshold=0%");
  setUpByGuide(nodes);
  await inSync(nodes, LIMIT_S);
  backUp();
  // A second primary would not have the floating address.
  const client = await Client.start(primaryOf(nodes)!, [...nodes, APPLICATION].map(addressOf));
  await startApplication(nodes);
  await inSync(nodes, LIMIT_S);
  return client;
}

/** Returns how many acknowledged writes the primary lacks once all nodes replicate again. */
async function suffer(
  nodes: string[],
  client: Client,
  kind: string,
  number: number,
  draw = random,
): Promise<number> {
  const [fromS, earlierResets] = [Date.now() / 1000, resets().length];
  const primary = primaryOf(nodes)!;
  const standbys = shuffled(nodes.filter((node) => node !== primary)) as Scene["standbys"];
  const fault = (nodes === PAIR ? PAIR_FAULTS : FAULTS)[kind]!;
  const told = await fault({ client, primary, standbys, random: draw });
  powerOn(...NODES);
  await client.writes(LIMIT_S);
  await inSync(nodes, LIMIT_S);
  await client.writes(LIMIT_S);
  const [writes, next] = [client.acknowledged(), primaryOf(nodes)!];
  const lost = client.lacking(next, writes);
  const reset = resets().slice(earlierResets);
  console.log(
    `${number}. ${kind}${told ? ` (${told})` : ""}: ${primary} -> ${next}, no write for ${client.outageS(fromS).toFixed(0)} s, ` +
      `whole after ${(Date.now() / 1000 - fromS).toFixed(0)} s, ${lost} of ${writes.length} lost${reset.length > 0 ? `, reset: ${reset}` : ""}`,
  );
  const second = client.ofSecondPrimary();
  ensure(second === undefined, `two primaries committed: ${JSON.stringify(second)}`);
  for (const node of lost === 0 ? nodes : [])
    await until(`${node} has all writes`, () => client.lacking(node, writes) === 0, 60, 1000);
  if (lost === 0) transactions = await ensureApplication(client, LIMIT_S);
  return lost;
}

/** Each kind comes once before any comes again. */
async function faults(nodes: string[]): Promise<string> {
  const count = Number(process.env["FAULTS"] ?? (nodes === PAIR ? 20 : 40));
  const kinds =
    process.env["ONLY"]?.split(",") ?? Object.keys(nodes === PAIR ? PAIR_FAULTS : FAULTS);
  const rounds = Array.from({ length: Math.ceil(count / kinds.length) }, () => shuffled(kinds));
  const shutdowns = nodes === PAIR ? Number(process.env["SHUTDOWNS"] ?? 10) : 0;
  const drawn = [...rounds.flat().slice(0, count), ...Array(shutdowns).fill("both-shut-down")];
  const client = await setUp(nodes);
  for (const [at, kind] of drawn.entries()) {
    const lost = await suffer(nodes, client, kind, at + 1).catch((error: Error) => {
      const states = nodes.map((node) => on(node, "muster status; crm_mon -1A").out);
      console.log(states.join("\n"));
      throw new Error(`fault ${at + 1}, ${kind}: ${error.message}`);
    });
    ensure(lost === 0, `${kind} lost acknowledged writes`);
  }
  client.stop();
  return `${count} faults with seed ${SEED}${shutdowns > 0 ? ` and ${shutdowns} shutdowns` : ""}, and none of ${client.acknowledged().length} acknowledged writes is lost; the subscriber has them, and ${transactions} transactions of pgbench`;
}

/** Clients on the application's machine overload the primary, and then take all of its connections. */
async function control(): Promise<string> {
  const client = await setUp(NODES);
  const primary = primaryOf(NODES)!;
  configure([primary], "max_parallel_workers_per_gather = 0");
  sql(primary, "alter user app superuser; select pg_reload_conf()");
  const server = (): string =>
    must(primary, "head -n 3 /var/lib/postgresql/17/main/postmaster.pid");
  const before = server();
  const psql = `/usr/lib/postgresql/17/bin/psql -h ${VIP} -U app postgres -qc`;
  const loads = {
    overload: [
      40,
      "select count(md5(a || ' ' || b)) from generate_series(1, 1000) a, generate_series(1, 3000) b",
    ],
    "max_connections is full": [120, "select pg_sleep(120)"],
  };
  for (const [name, [clients, statement]] of Object.entries(loads)) {
    const fromS = Date.now() / 1000;
    const each = `timeout 120 sh -c 'while :; do ${psql} "$0" || sleep 5; done' "${statement}"`;
    const running = labAsync(
      "exec",
      APPLICATION,
      `for n in $(seq ${clients}); do ${each} >/dev/null 2>&1 & done; wait`,
    );
    await Bun.sleep(60_000);
    const isFull = !sql(primary, "select").ok;
    console.log(
      `${name}: load ${loadavg()[0]!.toFixed(0)}, ${isFull ? "no" : "a"} free connection`,
    );
    ensure(isFull || name === "overload", "the server is not full");
    await running;
    await client.writes(LIMIT_S);
    console.log(`${name}: no write for ${client.outageS(fromS).toFixed(0)} s`);
    ensure(server() === before, `${name}: the primary was stopped`);
  }
  await inSync(NODES, LIMIT_S);
  must(primary, "! crm_mon -1 | grep -A9 Failed");
  client.stop();
  return `${primary} has stayed the primary, and no operation has failed`;
}

async function planted(): Promise<string> {
  const client = await setUp(NODES);
  sql(
    primaryOf(NODES)!,
    "alter user app set synchronous_commit = local; select pg_terminate_backend(pid) from pg_stat_activity where usename = 'app'",
  );
  // With this draw the primary stays off until the failover. If it returned sooner, it would be promoted again with all its writes.
  const lost = await suffer(NODES, client, "primary-crashes", 1, () => 0);
  client.stop();
  ensure(lost > 0, "the planted bug was not seen");
  return `the crash lost ${lost} writes`;
}

await runChecks({ nodes: 4, bare: true, root: databaseRoot }, [
  { name: "faults", run: () => faults(NODES), spoils: true },
  { name: "pair", run: () => faults(PAIR), spoils: true },
  { name: "control", run: control, spoils: true },
  { name: "planted", run: planted, spoils: true },
]);
removeHardware();
