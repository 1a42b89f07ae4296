/**
 * `muster check` on machines. Usage: bun test/lab/reports/check.ts local [mistakes] [failures] [pair] [guides] [size] [others]
 * With `reference pacemaker`, dist/muster checks a cluster of the originals.
 * EARLIER=FILE also counts the mistakes that another build finds. OLD=FILE is the executable of 0.2.0.
 * ONLY=TEXT plants only the mistakes with that in their name.
 */
import { loadavg } from "node:os";
import { join } from "node:path";
import type { Finding } from "../../../internal/reports/status/mod.ts";
import { distFolder } from "../../harness/debian-root.ts";
import { type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on, until } from "../harness/machines.ts";
import { withPackages } from "../harness/more-packages.ts";
import { allOnline, rest } from "../harness/services.ts";
import { compare, OF_PAIR, OF_THREE, restore } from "./check/failures.ts";
import {
  check,
  databaseGuide,
  haproxyGuide,
  installGuide,
  lineOf,
  twoNodesGuide,
} from "./check/guides.ts";
import { MISTAKES, STAND_INS } from "./check/mistakes.ts";

const { EARLIER, OLD, ONLY = "" } = process.env;

function noFindings(guide: string): void {
  const { findings, seconds } = check();
  console.log(`  ${guide}: ${findings.length} findings in ${seconds} s`);
  for (const finding of findings) console.log(`    ${lineOf(finding)}`);
  if (findings.length > 0) process.exitCode = 1;
}

function runLines(lines: string[]): void {
  for (const line of lines) {
    const ran = line.startsWith("node2: ") ? on("node2", line.slice(7)) : on("node1", line);
    if (!ran.ok) console.log(`    failed: ${line}: ${ran.out.trim()}`);
  }
}

/** Runs the command that a finding prints, and says whether the finding is gone then. */
async function tryFix({ id, fix }: Finding): Promise<string> {
  if (fix === "") return "it has advice, and no command";
  const ran = on("node1", fix);
  if (!ran.ok) return `its command FAILS: ${ran.out.trim()}`;
  await rest("node1");
  const stays = check().findings.some((each) => each.id === id);
  return stays ? "it STAYS after its command" : "its command removes it";
}

async function mistakes({ nodes }: Cluster): Promise<string> {
  for (const node of nodes) must(node, STAND_INS);
  on("node1", "pcs resource move web node1");
  must("node1", "pcs cluster cib /root/good.xml");
  if (EARLIER) lab("put", "node1", EARLIER, "/root/muster");
  const programs = EARLIER ? ["/root/muster", "muster"] : ["muster"];
  const counts = programs.map(() => 0);
  const chosen = MISTAKES.filter(({ name }) => name.includes(ONLY));
  const missed: string[] = [];
  for (const { name, plant, remove, right, knownMiss } of chosen) {
    runLines(plant);
    await rest("node1");
    const results = programs.map((program) => check(program).findings);
    const found = results.map((all) => all.find((finding) => right.test(lineOf(finding))));
    for (const [at, is] of found.entries()) counts[at]! += Number(is !== undefined);
    console.log(`  ${found.map((is) => (is ? "found " : "MISSED")).join(" ")} ${name}`);
    for (const finding of results.at(-1)!) console.log(`      ${lineOf(finding)}`);
    if (found.at(-1)) console.log(`    ${await tryFix(found.at(-1)!)}`);
    else if (knownMiss) console.log(`    as expected: ${knownMiss}`);
    else missed.push(name);
    runLines([...remove, "pcs cluster cib-push /root/good.xml --config --wait"]);
    on("node1", "pcs resource cleanup; pcs resource move web node1");
  }
  await rest("node1");
  noFindings("afterwards");
  ensure(missed.length === 0, `not found: ${missed.join("; ")}`);
  return `${counts.join(", then ")} of ${chosen.length}`;
}

async function guides({ nodes }: Cluster): Promise<void> {
  await haproxyGuide();
  noFindings("haproxy.md");
  await databaseGuide(nodes);
  noFindings("database.yaml");
}

/** Each has a parameter of its own, so that each is validated. */
async function size(): Promise<string> {
  const each = Array.from(
    { length: 100 },
    (_, n) =>
      `<primitive id="r${n}" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="i${n}"><nvpair id="p${n}" name="fake" value="${n}"/></instance_attributes><operations><op id="m${n}" name="monitor" interval="600s"/></operations></primitive>`,
  );
  must("node1", `cibadmin --create -o resources -X '<resources>${each.join("")}</resources>'`);
  await rest("node1", 240);
  const times = [check(), check(), check()].map(({ seconds }) => seconds);
  return `${times.join(", ")} s at load ${loadavg()[0]!.toFixed(0)}`;
}

async function others(): Promise<string> {
  const about = (): string => {
    const { findings, seconds } = check();
    return `${findings.map(({ id }) => id).join(" ")} in ${seconds} s`;
  };
  must("node3", "systemctl kill -s STOP pcsd");
  const silent = about();
  must("node3", "systemctl kill -s CONT pcsd");
  // The nodes have the load of the whole machine.
  ensure(/node-(silent|slow):node3/.test(silent), silent);
  if (!OLD) return silent;
  lab("put", "node3", OLD, "/usr/sbin/muster.old");
  must(
    "node3",
    "pcs cluster stop && mv /usr/sbin/muster.old /usr/sbin/muster && systemctl restart pcsd && pcs cluster start",
  );
  await until("node3 is back", () => allOnline("node1", 3), 120, 1000);
  const older = about();
  ensure(older.includes("node-older:node3"), older);
  return `a pcsd that stands still: ${silent}; a node of 0.2.0: ${older}`;
}

async function pair({ nodes }: Cluster): Promise<string> {
  await restore(nodes, "web");
  must("node1", "pcs cluster destroy --all --yes");
  const auth = "pcs host auth node1 node2 node3 -u hacluster -p lab";
  await until("pcsd answers", () => on("node1", auth).ok, 60, 1000);
  await twoNodesGuide();
  noFindings("two-nodes.md");
  return `${await compare(OF_PAIR, ["node1", "node2"], "address")} of ${OF_PAIR.length}`;
}

function pacemaker(): string {
  lab("put", "node1", join(distFolder(), "muster"), "/root/muster");
  must(
    "node1",
    "systemctl enable haproxy && cibadmin --modify -X '<cib remote-clear-port=\"9898\"/>'",
  );
  const kinds: string[] = check("/root/muster").findings.map(({ kind }) => kind);
  ensure(kinds.includes("enabled-at-boot") && kinds.includes("remote-cib"), kinds.join());
  return `\n${on("node1", "/root/muster check").out}`;
}

const wanted = process.argv.slice(3);
if (process.argv[2] !== "reference" && (wanted.length === 0 || wanted.includes("guides")))
  withPackages("postgresql");
await runChecks(
  {
    nodes: 3,
    bare: true,
    async prepare({ stack }) {
      await installGuide();
      if (stack === "local") noFindings("install.md");
    },
  },
  [
    { name: "mistakes", run: mistakes },
    {
      name: "failures",
      run: async ({ nodes }: Cluster) =>
        `${await compare(OF_THREE, nodes, "web")} of ${OF_THREE.length}`,
    },
    { name: "pair", run: pair, spoils: true },
    { name: "guides", run: guides, spoils: true },
    { name: "size", run: size },
    { name: "others", run: others, spoils: true },
    { name: "pacemaker", run: pacemaker, spoils: true },
  ].filter(({ name }) => (name === "pacemaker") === (process.argv[2] === "reference")),
);
