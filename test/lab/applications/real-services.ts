/**
 * PostgreSQL, Redis, MariaDB, RabbitMQ and HAProxy under faults, while a client writes to them. See
 * harness/checks.ts for its use. SERVICES="redis haproxy" takes only some. TIMES=5 causes each fault five
 * times and gives the median. `--table` compares the last results of both stacks, and fails where
 * ours was away for longer.
 */
import { join } from "node:path";
import { type Cluster, choose, ensure, runChecks } from "../harness/checks.ts";
import { lab, seenTwice } from "../harness/machines.ts";
import { kept, printTable, resultOf } from "../harness/results.ts";
import { ensureNoDataStayBehind } from "./own-application/finding.ts";
import { type Tally, whileWriting } from "./real-services/client.ts";
import { FAULTS, type Fault, gather, whole } from "./real-services/faults.ts";
import { installServices, rootOf, SERVICES } from "./real-services/recipes.ts";

const TOPIC = "real-services";
const TIMES = Number(process.env["TIMES"] ?? 1);
ensure(Number.isInteger(TIMES) && TIMES > 0, "TIMES must be a whole number of at least 1");

const services = choose(SERVICES, process.env["SERVICES"]?.split(" ") ?? []);

async function prepare({ stack, nodes }: Cluster): Promise<void> {
  lab("reboots", "off");
  await installServices(services, nodes);
  await whole({ nodes, services });
  if (stack !== "reference") ensureNoDataStayBehind();
}

async function sufferOnce(fault: Fault, { stack, nodes, fenced }: Cluster): Promise<Tally[]> {
  const fencedBefore = fenced().length;
  const scene = await gather(nodes, services);
  const tallies = await whileWriting(rootOf(stack), services, async () => {
    await fault.run(scene);
    await whole(scene);
  });
  const seen = summary(tallies);
  const twice = seenTwice(nodes);
  ensure(twice.length === 0, `active twice: ${twice.join(", ")}; ${seen}`);
  const fencings = fenced().slice(fencedBefore).join();
  ensure(
    fencings === (fault.fences ? `reboot ${scene.victim}` : ""),
    `fenced: ${fencings || "nobody"}; ${seen}`,
  );
  ensure(
    tallies.every(({ lost }) => lost === 0),
    seen,
  );
  return tallies;
}

async function suffer(fault: Fault, cluster: Cluster): Promise<string> {
  const tallies: Tally[] = [];
  for (let time = 0; time < TIMES; time++) tallies.push(...(await sufferOnce(fault, cluster)));
  return summary(tallies);
}

/** For each service: the median outage, all outages if there are several, and the rows lost. */
function summary(tallies: Tally[]): string {
  const lines = [...Map.groupBy(tallies, ({ name }) => name)].map(([name, runs]) => {
    const away = runs.map(({ awayS }) => awayS).sort((a, b) => a - b);
    const median = (away[(away.length - 1) >> 1]! + away[away.length >> 1]!) / 2;
    const all = runs.length > 1 ? `${away.map((one) => one.toFixed(1)).join(" ")}; ` : "";
    const sum = (field: "lost" | "rows"): number => runs.reduce((n, run) => n + run[field], 0);
    return `${name} ${median.toFixed(1)} s (${all}lost ${sum("lost")}/${sum("rows")})`;
  });
  return lines.join(", ");
}

function compare(fault: string, service: string): string {
  const [theirs = Number.NaN, ours = Number.NaN] = ["reference", "local"].map((stack) =>
    Number(new RegExp(`${service} ([\\d.]+) s`).exec(resultOf(TOPIC, stack, fault))?.[1]),
  );
  if (ours <= theirs) return `${theirs} / ${ours}`;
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
  await runChecks({ nodes: 3, root: rootOf, prepare }, checks);
}
