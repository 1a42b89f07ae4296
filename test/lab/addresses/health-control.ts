#!/usr/bin/env bun
/**
 * health-control.ts local [ROUND …]: applications that work, but are busy or have lost their back end, once without any
 * health check and once with the default settings. With the check, no acknowledged write may be lost, no process may be
 * stopped, and each address may move once. In a round, the five applications have their episodes at the same time.
 */
import { join } from "node:path";
import { type Check, ensure, runChecks } from "../harness/checks.ts";
import { labAsync, must, on } from "../harness/machines.ts";
import {
  APPLICATIONS,
  type Application,
  REDIS,
  rootWithApplications,
  SQL,
  setUpApplications,
} from "../harness/web-service/applications.ts";
import { holder, NODES } from "../harness/web-service/site.ts";

const SECONDS = 120;
type Id = keyof typeof APPLICATIONS;
/** Lasts for about SECONDS, and may tell what its clients saw. */
type Episode = [name: string, run: (application: Application) => Promise<string | undefined>];

async function repeat(line: string): Promise<string> {
  const loop = `end=$(($(date +%s) + ${SECONDS})); while [ $(date +%s) -lt $end ]; do ${line}; done`;
  return (await labAsync("exec", "node3", loop)).out;
}

function repeatedly(name: string, line: string): Episode {
  return [name, () => repeat(`{ ${line}; } >/dev/null 2>&1; sleep 1`).then(() => undefined)];
}

function crowd(name: string, port: number, count: number, path: string): Episode {
  const program = join(import.meta.dir, "../harness/web-service/crowd.py");
  return [
    name,
    async ({ address }) => {
      const words = [address, port, count, path, SECONDS].map(String);
      return `${(await labAsync("net", "python3", program, ...words)).out.trim()} answers`;
    },
  ];
}

/** The clients ask for a page that needs no back end. */
function deadBackEnd(port: number, unit: string): Episode {
  const [name, run] = crowd("dead back end", port, 2, "/other");
  const all = (verb: string): Promise<unknown> =>
    Promise.all(NODES.map((node) => labAsync("exec", node, `systemctl ${verb} ${unit}`)));
  return [
    name,
    (application) =>
      all("stop")
        .then(() => run(application))
        .finally(() => all("start")),
  ];
}

const ROUNDS: Record<string, Record<Id, Episode>> = {
  first: {
    haproxy: crowd("overload", 80, 45, "/other"),
    nginx: deadBackEnd(81, "back-end@9001"),
    gunicorn: crowd("slow requests", 8000, 1, "/sleep/20"),
    redis: repeatedly("backups of 20 s", `${REDIS} save`),
    mariadb: repeatedly(
      "backups of 40 s",
      `${SQL} "flush tables with read lock; select sleep(40)"`,
    ),
  },
  second: {
    haproxy: deadBackEnd(80, "back-end@9000"),
    nginx: crowd("overload", 81, 45, "/sleep/5"),
    gunicorn: crowd("overload", 8000, 10, "/sleep/3"),
    redis: repeatedly(
      "slow scripts",
      `${REDIS} eval "local to = redis.call('time')[1] + 8; while redis.call('time')[1] + 0 < to do end" 0; sleep 10`,
    ),
    mariadb: repeatedly(
      "overload",
      `for n in $(seq 25); do ${SQL} "select sleep(30)" & done; wait`,
    ),
  },
};

/** It changes whenever the unit is started or stopped on any node. */
function processesOf({ unit }: Application): string {
  return NODES.map((node) => must(node, `systemctl show -P MainPID ${unit}`).trim()).join();
}

let firstNumber = 0;

async function observe(id: Id, [name, run]: Episode, isChecked: boolean) {
  const application: Application = APPLICATIONS[id];
  const { address, data } = application;
  const before = processesOf(application);
  const holders = [holder(address)];
  const watch = setInterval(() => {
    const node = holder(address);
    if (NODES.includes(node) && node !== holders.at(-1)) holders.push(node);
  }, 500);
  firstNumber += 1_000;
  const [seen, written] = await Promise.all([
    run(application),
    data &&
      repeat(`n=$((\${n:-${firstNumber}} + 1)); ${data.write} >/dev/null 2>&1 && echo $n; sleep 1`),
  ]);
  // A late reaction counts too.
  await Bun.sleep(35_000);
  clearInterval(watch);
  const acknowledged = written?.match(/^\d+$/gm) ?? [];
  const stored = new Set(data && on("node3", data.read).out.split("\n"));
  const lost = acknowledged.filter((each) => !stored.has(each)).length;
  const [isStopped, moves] = [processesOf(application) !== before, holders.length - 1];
  const words = [
    seen,
    data && `${lost} of ${acknowledged.length} writes lost`,
    `${moves} moves`,
    isStopped && "STOPPED",
  ];
  return {
    text: `${id}, ${name}, ${isChecked ? "with" : "without"} a check: ${words.filter(Boolean).join(", ")}`,
    isRight: lost === 0 && !isStopped && moves <= 1 && (!data || acknowledged.length > 0),
  };
}

/** How often each application has failed its check. */
function failedChecks(): number[] {
  const { out } = on("node1", "muster incident timeline");
  return Object.keys(APPLICATIONS).map((id) => out.split(` ${id} failed its health check`).length);
}

function round(name: string, episodes: Record<Id, Episode>): Check {
  return {
    name,
    async run({ fenced }) {
      const results = [];
      const before = failedChecks();
      for (const isChecked of [false, true]) {
        for (const [id, { check }] of Object.entries(APPLICATIONS))
          must("node1", `pcs resource meta ${id} health-check=${isChecked ? check : ""}`);
        await Bun.sleep(15_000);
        const passing = Number(
          on("node1", "cibadmin -Q | grep -c 'check-service.*\"passing\"'").out,
        );
        ensure(
          passing === (isChecked ? 9 : 0),
          `${passing} checks pass:\n${on("node1", "muster status").out}`,
        );
        const all = Object.entries(episodes).map(([id, each]) =>
          observe(id as Id, each, isChecked),
        );
        results.push(...(await Promise.all(all)));
      }
      // An episode that no check has noticed would prove nothing.
      const after = failedChecks();
      const unnoticed = Object.keys(episodes).filter((_, at) => after[at] === before[at]);
      const report = `\n${results
        .map(({ text }) => `        ${text}`)
        .sort()
        .join("\n")}`;
      ensure(unnoticed.length === 0, `the checks of ${unnoticed} never failed${report}`);
      ensure(results.every(({ isRight }) => isRight) && fenced().length === 0, report);
      return report;
    },
  };
}

await runChecks(
  { nodes: 3, bare: true, root: rootWithApplications, prepare: setUpApplications },
  Object.entries(ROUNDS).map(([name, episodes]) => round(name, episodes)),
);
