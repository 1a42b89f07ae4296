/**
 * The daily commands on the cluster of `muster init`, judged by clients: the README's haproxy under load, the guide's
 * PostgreSQL, and the hurried administrator. See harness/checks.ts for its use.
 */
import { join } from "node:path";
import { type Ground, hurry } from "../../hurried/administrator.ts";
import { primaryOf, Client as Writer } from "../databases/postgresql/client.ts";
import {
  createDatabase,
  databaseRoot,
  inSync,
  NODES,
  setUpByGuide,
} from "../databases/postgresql/guide.ts";
import { ensure, runChecks } from "../harness/checks.ts";
import { install, LAB, lab, labAsync, must, STATE, until } from "../harness/machines.ts";
import { addHardware, removeHardware, WATCHDOG } from "../harness/watchdogs/hardware.ts";
import { Client, everywhere, holder, nowS, VIP } from "../harness/web-service/site.ts";

const SETTINGS = "/etc/haproxy/haproxy.cfg";
/** The client asks twenty times a second, and two moves on one machine differ by more than that. */
const TOLERANCE = { factor: 1.5, moreS: 0.2 };

async function prepare(): Promise<void> {
  lab("reboots", "off");
  await addHardware(NODES);
  must(
    "node1",
    `echo lab | muster init ${NODES.join(" ")} --yes --watchdog ${WATCHDOG}; pcs property set load-threshold=0%`,
  );
}

async function type(line: string): Promise<{ ok: boolean; out: string }> {
  const ran = await labAsync("exec", "node2", `${line} 2>&1`);
  console.error(`node2# ${line}\n${ran.out}`);
  return ran;
}

const answer = (text: string): string =>
  `defaults\n  mode http\n  timeout connect 1s\n  timeout client 60s\n  timeout server 5s\nlisten web\n  bind *:80\n  http-request return status 200 content-type text/plain string "${text}"\n`;

const nodesSaying = (text: string): string[] =>
  NODES.filter((node) => must(node, "curl -sm 5 http://localhost/ || true") === text);

async function haproxy(): Promise<string> {
  install(NODES, SETTINGS, answer("first"));
  everywhere("systemctl disable --now haproxy");
  must(
    "node1",
    `cd /tmp; muster example service unit=haproxy data=none address=${VIP} check=http://localhost/ >web.yaml; muster apply web.yaml --wait --yes`,
  );
  using client = new Client();
  const crowd = Bun.spawn(
    [
      LAB,
      "net",
      "python3",
      join(import.meta.dir, "../harness/web-service/crowd.py"),
      VIP,
      "80",
      "100",
      "/",
      "900",
    ],
    { env: process.env, stdout: "ignore" },
  );
  using _ = { [Symbol.dispose]: () => crowd.kill() };
  const gapOf = async (line: string, succeeds = true): Promise<number> => {
    await client.served(60);
    const sinceS = nowS();
    const { ok, out } = await type(line);
    ensure(ok === succeeds, `${line}\n${out}`);
    await client.served(60);
    return client.longestOutage(sinceS);
  };
  const moves = [
    await gapOf("muster move haproxy"),
    await gapOf("muster move haproxy"),
    await gapOf("muster move haproxy"),
  ];
  const gaps = new Map<string, number>();
  for (const verb of ["restart", "reload"]) {
    install(NODES, SETTINGS, answer(verb));
    gaps.set(verb, await gapOf(`muster ${verb} haproxy`));
    ensure(
      nodesSaying(verb).length === 3,
      `not every node has read its settings after the ${verb}`,
    );
  }
  everywhere(`echo 'no such line' >>${SETTINGS}`);
  const server = holder();
  gaps.set("broken reload", await gapOf("muster reload haproxy", false));
  gaps.set("refused restart", await gapOf("muster restart haproxy", false));
  ensure(nodesSaying("reload").length === 3, "broken settings have cost a copy");
  // These settings pass haproxy's own test, and fail only at its start.
  install(NODES, SETTINGS, `${answer("mended")}  bind 192.0.2.99:81\n`);
  for (const attempt of ["broken restart", "second broken restart"]) {
    gaps.set(attempt, await gapOf("muster restart haproxy", false));
    ensure(
      nodesSaying("reload").length === 2 && holder() === server,
      "broken settings have reached more than one idle node",
    );
  }
  install(NODES, SETTINGS, answer("mended"));
  gaps.set("restart after the repair", await gapOf("muster restart haproxy"));
  ensure(nodesSaying("mended").length === 3, "the restart has not brought the lost copy back");
  const figures = `moves ${moves.map((each) => each.toFixed(2))} s; ${[...gaps].map(([what, gapS]) => `${what} ${gapS.toFixed(2)} s`).join(", ")}`;
  ensure(
    Math.max(...gaps.values()) <= TOLERANCE.factor * Math.max(...moves) + TOLERANCE.moreS,
    figures,
  );
  ensure((await type("muster stop haproxy")).ok, "the stop has failed");
  ensure(
    !must("node1", "muster status --nagios || true").startsWith("CRITICAL"),
    "a stop is critical",
  );
  must("node1", "pcs resource delete haproxy-clone haproxy-address");
  return figures;
}

async function postgres(): Promise<string> {
  for (const node of NODES) createDatabase(node);
  setUpByGuide(NODES);
  await inSync(NODES, 300);
  const writer = await Writer.start(primaryOf(NODES)!, [VIP]);
  using _ = { [Symbol.dispose]: () => writer.stop() };
  const pids = () =>
    NODES.map((node) => must(node, "head -n 1 /var/lib/postgresql/17/main/postmaster.pid"));
  const outages: string[] = [];
  for (const verb of ["move", "restart"]) {
    await inSync(NODES, 300);
    const [before, fromS, { timeline }] = [pids(), nowS(), writer.acknowledged().at(-1)!];
    const { ok, out } = await type(`muster ${verb} postgres`);
    ensure(ok, out);
    await writer.writes(60);
    const switches = writer.acknowledged().at(-1)!.timeline - timeline;
    ensure(switches === 1, `the ${verb} has cost ${switches} switches`);
    ensure(
      verb === "move" || pids().every((pid, at) => pid !== before[at]),
      "a server was not restarted",
    );
    outages.push(`${verb} ${writer.outageS(fromS).toFixed(1)} s`);
  }
  const writes = writer.acknowledged();
  ensure(writer.lacking(primaryOf(NODES)!, writes) === 0, "acknowledged writes are lost");
  must("node1", "pcs resource delete postgres-clone primary-address");
  return `one switch each; longest wait for a write: ${outages.join(", ")}; none of ${writes.length} writes lost`;
}

async function hurried(): Promise<string> {
  const ground: Ground = {
    folder: { here: join(STATE, "fence/world"), there: "/lab/world" },
    async run(node, line) {
      const child = Bun.spawn([LAB, "exec", node, line], {
        env: process.env,
        stdio: ["ignore", "pipe", "pipe"],
      });
      const [stdout, stderr] = await Promise.all([child.stdout.text(), child.stderr.text()]);
      return { code: await child.exited, stdout, stderr };
    },
    install: (path, text) => install(NODES, path, text),
    powerOff: (node) => void lab("kill", node),
    boot: (node) => void lab("boot", node),
  };
  await until(
    "the cluster is idle",
    () => lab("exec", "node1", "crm_resource --wait").ok,
    120,
    1_000,
  );
  const seed = Number(process.env["SEED"] ?? 1);
  const { faults, typed, endings } = await hurry(ground, { seed, count: 35, tell: console.error });
  ensure(faults.length === 0, faults.join("\n"));
  return `${typed} commands, by their ends ${JSON.stringify(endings)}`;
}

await runChecks({ nodes: 3, bare: true, root: databaseRoot, prepare }, [
  { name: "haproxy", run: haproxy },
  { name: "postgres", run: postgres },
  { name: "hurried", run: hurried },
]);
removeHardware();
