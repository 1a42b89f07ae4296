/**
 * The distribution's unchanged agents `pgsql` and `mysql` on the cluster of `muster init`, while a client writes. Their
 * primary loses power, or is cut off for less and for more time than a failover takes. See harness/checks.ts for its use.
 */
import { join } from "node:path";
import { whileWriting } from "../applications/real-services/client.ts";
import { whole } from "../applications/real-services/faults.ts";
import {
  installServices,
  REPLICATED_MARIADB,
  rootOf,
  SERVICES,
  type Service,
} from "../applications/real-services/recipes.ts";
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on, peek, until } from "../harness/machines.ts";
import { holderOf } from "../harness/services.ts";
import {
  addHardware,
  removeHardware,
  resets,
  setSwitch,
  WATCHDOG,
} from "../harness/watchdogs/hardware.ts";

const DATABASES = [
  {
    service: SERVICES.find(({ name }) => name === "postgres")!,
    ask: "psql -U postgres -Atc",
    isWritable: "select (not pg_is_in_recovery())::int",
    table: "written",
  },
  {
    service: REPLICATED_MARIADB,
    ask: "mariadb -Nse",
    isWritable: "select @@read_only in ('0', 'OFF')",
    table: "mysql.written",
  },
];
const services = DATABASES.map(({ service }) => service);

async function prepare({ nodes }: Cluster): Promise<void> {
  await addHardware(nodes);
  for (const node of nodes) must(node, "systemctl enable pcsd");
  must("node1", `echo lab | muster init ${nodes.join(" ")} --yes --watchdog ${WATCHDOG}`);
  await installServices(services, nodes);
  await whole({ nodes, services });
}

/** The nodes on which it has been promoted, in the order of time. */
function promotions({ name }: Service, nodes: string[]): string[] {
  const lines = nodes.flatMap((node) =>
    (peek(node, "root/var/log/pacemaker/pacemaker.log") ?? "").split("\n"),
  );
  const result = new RegExp(`Result of promote operation for ${name} on (node\\d): ok`, "i");
  return lines.toSorted().flatMap((line) => result.exec(line)?.[1] ?? []);
}

/** Strikes the node that has this database's primary. */
function check(
  database: (typeof DATABASES)[number],
  fault: string,
  strike: (node: string) => Promise<void>,
): Check {
  async function run({ stack, nodes }: Cluster): Promise<string> {
    // A machine without power stays off, although its simulated watchdog runs out.
    setSwitch("boots", fault !== "power-loss");
    const victim = holderOf(`${database.service.name}-ip`, "node1")!;
    const before = services.map((service) => promotions(service, nodes).length - 1);
    const resetsBefore = resets().length;
    const tallies = await whileWriting(rootOf(stack), services, async () => {
      await strike(victim);
      await whole({ nodes, services });
    });
    const seen: string[] = [];
    for (const [at, { service, ask, isWritable, table }] of DATABASES.entries()) {
      const answers = (query: string): string[] =>
        nodes.map((node) => on(node, `${ask} "${query}"`).out.trim());
      const { lost, rows, awayS } = tallies[at]!;
      const primaries = promotions(service, nodes).slice(before[at]);
      const changes = primaries.filter((node, place) => place > 0 && node !== primaries[place - 1]);
      const text = `${service.name} on ${primaries.join(", ")}, away ${awayS.toFixed(0)} s, lost ${lost} of ${rows}`;
      ensure(primaries.length > 0 && changes.length <= 1, text);
      ensure(answers(isWritable).toSorted().join() === "0,0,1", `not one primary: ${text}`);
      // MariaDB's replication is asynchronous, so its last rows may stay on the former primary.
      ensure(lost === 0 || service === REPLICATED_MARIADB, text);
      const hasNewest = (): boolean => new Set(answers(`select max(n) from ${table}`)).size === 1;
      await until(`the replicas of ${service.name} have the last row`, hasNewest, 60, 2_000);
      seen.push(text);
    }
    return `${victim} struck; ${seen.join("; ")}; resets: ${resets().slice(resetsBefore).join() || "none"}`;
  }
  return { name: `${database.service.name}-${fault}`, run };
}

const lasting =
  (begin: string, seconds: number, end: string) =>
  async (node: string): Promise<void> => {
    lab(begin, node);
    await Bun.sleep(1000 * seconds);
    lab(end, node);
  };

process.env["LAB_SETUP"] = join(import.meta.dir, "../applications/real-services/setup.sh");
await runChecks(
  { nodes: 3, bare: true, root: rootOf, prepare },
  DATABASES.flatMap((database) => [
    check(database, "power-loss", lasting("kill", 60, "boot")),
    check(database, "short-cut", lasting("cut", 10, "heal")),
    check(database, "long-cut", lasting("cut", 40, "heal")),
  ]),
);
removeHardware();
