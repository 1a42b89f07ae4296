/**
 * PostgreSQL, Redis, MariaDB, RabbitMQ and HAProxy under faults, while a client writes to them. See
 * checks.ts for its use. SERVICES="redis haproxy" takes only some. `--table` compares the last
 * results of both stacks, and fails where ours was away for longer.
 */
import { join } from "node:path";
import { type Cluster, choose, ensure, runChecks } from "./checks.ts";
import { lab, seenTwice } from "./machines.ts";
import { whileWriting } from "./real-services/client.ts";
import { FAULTS, type Fault, gather, whole } from "./real-services/faults.ts";
import { installServices, SERVICES } from "./real-services/recipes.ts";
import { kept, printTable, resultOf } from "./results.ts";

const TOPIC = "real-services";
const PACKAGES =
  "resource-agents fence-agents-common haproxy iproute2 iptables curl python3 postgresql redis-server " +
  "mariadb-server rabbitmq-server e2fsprogs python3-psycopg2 python3-pymysql python3-pika python3-redis";
const ORIGINALS = "pacemaker pacemaker-cli-utils pacemaker-resource-agents corosync pcs";
/** Where a fault falls between two monitors is chance. */
const MONITOR_S = 5;

const services = choose(SERVICES, process.env["SERVICES"]?.split(" ") ?? []);

/** Built at the first run, which takes minutes. */
function root(stack: string): string {
  const name = `services-${stack}`;
  const packages = stack === "reference" ? `${PACKAGES} ${ORIGINALS}` : PACKAGES;
  const command = [join(process.env["MUSTER_SHARED"] ?? "", "lab/lab"), "rootfs", name, packages];
  ensure(Bun.spawnSync(command, { stderr: "inherit" }).success, `${name} could not be built`);
  return name;
}

async function prepare({ nodes }: Cluster): Promise<void> {
  lab("reboots", "off");
  await installServices(services, nodes);
  await whole({ nodes, services });
}

async function suffer(fault: Fault, { stack, nodes, fenced }: Cluster): Promise<string> {
  const scene = await gather(nodes, services);
  const tallies = await whileWriting(root(stack), services, async () => {
    await fault.run(scene);
    await whole(scene);
  });
  const seen = tallies
    .map(({ name, awayS, lost, rows }) => `${name} ${awayS.toFixed(1)} s (lost ${lost}/${rows})`)
    .join(", ");
  const twice = seenTwice(nodes);
  ensure(twice.length === 0, `active twice: ${twice.join(", ")}; ${seen}`);
  ensure(
    fenced().join() === (fault.fences ? `reboot ${scene.victim}` : ""),
    `fenced: ${fenced().join() || "nobody"}; ${seen}`,
  );
  ensure(
    tallies.every(({ lost }) => lost === 0),
    seen,
  );
  return seen;
}

function compare(fault: string, service: string): string {
  const [theirs = Number.NaN, ours = Number.NaN] = ["reference", "local"].map((stack) =>
    Number(new RegExp(`${service} ([\\d.]+) s`).exec(resultOf(TOPIC, stack, fault))?.[1]),
  );
  if (ours <= theirs + MONITOR_S) return `${theirs} / ${ours}`;
  process.exitCode = 1;
  return `**${theirs} / ${ours}**`.replaceAll("NaN", "none");
}

if (process.argv[2] === "--table") {
  const names = services.map(({ name }) => name);
  const rows = FAULTS.map(({ name }) => [name, ...names.map((service) => compare(name, service))]);
  printTable(["seconds away: reference / local", ...names], rows);
} else {
  process.env["LAB_SETUP"] = join(import.meta.dir, "real-services/setup.sh");
  const checks = FAULTS.map((fault) =>
    kept(TOPIC, { name: fault.name, run: (cluster) => suffer(fault, cluster) }),
  );
  await runChecks({ nodes: 3, root, prepare }, checks);
}
