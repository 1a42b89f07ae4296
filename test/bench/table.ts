/**
 * `npm run bench`: the figures of measurements.md, with the originals beside muster in one run. It
 * needs root and an otherwise idle machine, and builds a package unless LAB_DEB names one.
 *
 *   npm run bench [-- keepalived ipmi sbd watchdog failover recover beside dummies100 dummies100-independent commands idle ring]
 *
 * RUNS sets how often each measurement is repeated; the table has the medians.
 */

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { LAB, lab, quickPackage, unusable } from "../lab/harness/machines.ts";
import { ipmiOutages, sbdOutages } from "./fence-devices.ts";
import { besideKeepalived, isChosen } from "./keepalived.ts";
import { median as medianOf } from "./median.ts";
import { watchdogOutage } from "./watchdogs.ts";

const CLUSTER_PARTS = [
  "failover",
  "recover",
  "beside",
  "dummies100",
  "dummies100-independent",
  "commands",
  "idle",
];
const PARTS = ["keepalived", "ipmi", "sbd", "watchdog", ...CLUSTER_PARTS, "ring"];
/** The stacks of keepalived.ts, by part. The part `watchdog` also has the stack `proven`: a service that waits for the fencing. */
const WEB_STACKS: Record<string, string[]> = {
  keepalived: ["haproxy", "service", "quick", "stateless"],
  watchdog: ["three", "pair"],
};
/** How much longer the loss of the first node of an SBD pair may take than that of the second. */
const SBD_HEAD_START_S = 10;
const RING_SIZES = [64, 1024, 8192];

/** One line of bench-cluster's results. */
interface Figure {
  name: string;
  median: number;
  /** By systemd unit, for each node: processes, RSS, PSS and CPU. */
  units?: Record<string, Record<string, number[][]>>;
}

interface Row {
  title: string;
  unit: "s" | "ms" | "%";
  /** The highest ratio that is aimed at. */
  aim: number;
  /** How the name of its figure begins. */
  figure: string;
  value?(figure: Figure): number;
}

const command = (line: string): Row => ({
  title: `\`${line}\``,
  unit: "ms",
  aim: 1,
  figure: `command: ${line}`,
  value: ({ median }) => median * 1000,
});

function ringCpu({ units }: Figure): number {
  const shares = Object.values(units!["corosync.service"]!)[0]!.map((node) => node[3]!);
  return medianOf(shares);
}

const ROWS: Row[] = [
  { title: "a node is powered off", unit: "s", aim: 0.3, figure: "failover: node killed" },
  { title: "an OCF daemon is killed", unit: "s", aim: 0.4, figure: "recover: ocf" },
  { title: "haproxy is killed", unit: "s", aim: 1, figure: "recover: systemd" },
  {
    title: "an OCF daemon is killed beside a start of 20 s",
    unit: "s",
    aim: 0.1,
    figure: "beside: ocf",
  },
  { title: "100 new resources start", unit: "s", aim: 0.12, figure: "dummies: 100" },
  {
    title: "the same with independent-recovery",
    unit: "s",
    aim: 0.12,
    figure: "independent dummies: 100",
  },
  ...["crm_resource -L", "crm_mon -1 --output-as=xml", "crm_mon -1"].map(command),
  ...["crm_verify -L", "crm_simulate -sL", "cibadmin -Q", "pcs status"].map(command),
  { title: "the ring at rest, of a core", unit: "%", aim: 1, figure: "idle: CPU", value: ringCpu },
  { title: "a node at rest, of a core", unit: "%", aim: 0.5, figure: "idle: CPU" },
];

function measureCluster(stack: string, parts: string[]): Figure[] {
  const folder = mkdtempSync(join(tmpdir(), "muster-bench-"));
  const results = join(folder, "figures");
  const env = { ...process.env, BENCH_OUT: results, ...(stack === "reference" && { LAB_DEB: "" }) };
  try {
    Bun.spawnSync([join(LAB, "../bench-cluster"), stack, ...parts], {
      env,
      stdout: 2,
      stderr: 2,
    });
    const lines = readFileSync(results, "utf8").trim().split("\n");
    return lines.map((line) => JSON.parse(line));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function tableLine(title: string, unit: string, aim: number, ours: number, theirs: number): string {
  const shown = (value: number): string => `${Number(value.toPrecision(2))} ${unit}`;
  const ratio = ours / theirs;
  const verdict = `${Number(aim.toFixed(2))}${ratio <= aim ? "" : ", missed"}`;
  return `| ${title} | ${shown(ours)} | ${shown(theirs)} | ${ratio.toFixed(2)} | ${verdict} |`;
}

function clusterLines(parts: string[]): string[] {
  if (parts.length === 0) return [];
  const stacks = ["local", "reference"].map((stack) => measureCluster(stack, parts));
  return ROWS.flatMap(({ title, unit, aim, figure, value = ({ median }) => median }) => {
    const [ours, theirs] = stacks.map((all) => all.find(({ name }) => name.startsWith(figure)));
    return ours && theirs ? tableLine(title, unit, aim, value(ours), value(theirs)) : [];
  });
}

async function ipmiLines(): Promise<string[]> {
  const ours = await ipmiOutages("local");
  const deb = process.env["LAB_DEB"];
  delete process.env["LAB_DEB"];
  const theirs = await ipmiOutages("reference");
  process.env["LAB_DEB"] = deb;
  return [
    tableLine("IPMI: node off, board alive", "s", 0.25, ours.off, theirs.off),
    tableLine(
      "IPMI: node and board dead, the outlet says off",
      "s",
      0.15,
      ours.pulled,
      theirs.pulled,
    ),
    tableLine("IPMI: board dead, the outlet says on", "s", 1, ours.deadBoard, theirs.deadBoard),
  ];
}

async function keepalivedLines(stacks: string[]): Promise<string[]> {
  const rows = await besideKeepalived(stacks);
  if (rows.some(({ ours }) => ours === Infinity)) process.exitCode = 1;
  return rows.map(({ title, aim, ours, theirs }) => tableLine(title, "s", aim, ours, theirs));
}

async function sbdLine(): Promise<string> {
  const [first, second] = await sbdOutages();
  const aim = Number(((second + SBD_HEAD_START_S) / second).toFixed(2));
  return tableLine(
    "SBD pair: first node lost, beside muster's second node",
    "s",
    aim,
    first,
    second,
  );
}

async function watchdogLine(title: string, nodes: 2 | 3, aimS: number): Promise<string> {
  const [ours, theirs] = [
    await watchdogOutage("local", nodes),
    await watchdogOutage("reference", nodes),
  ];
  return tableLine(
    `watchdog of 10 s, ${title}: node off`,
    "s",
    Number((aimS / theirs).toFixed(2)),
    ours,
    theirs,
  );
}

function ringLines(): string[] {
  delete process.env["LAB_DEB"];
  const env = { ...process.env, LAB, SIZES: RING_SIZES.join() };
  try {
    lab("up", "reference", "3");
    const ring = [process.execPath, join(import.meta.dir, "ring.ts")];
    const printed = Bun.spawnSync(ring, { env, stderr: 2 }).stdout.toString();
    console.error(printed);
    // A row begins with the size, and ends with the 99.9th percentiles in microseconds.
    return [...printed.matchAll(/^(\d+) .* (\d+)\/(\d+)$/gm)].map(([, size, theirs, ours]) => {
      const title = `a message of ${size} B on the ring, 99.9th percentile`;
      return tableLine(title, "ms", 1.5, Number(ours) / 1000, Number(theirs) / 1000);
    });
  } finally {
    lab("down");
  }
}

const parts = process.argv.length > 2 ? process.argv.slice(2) : PARTS;
const obstacle = unusable();
if (obstacle !== null || !parts.every((part) => PARTS.includes(part))) {
  console.error(`cannot run: ${obstacle ?? `the parts are ${PARTS.join(", ")}`}`);
  process.exit(1);
}
process.env["LAB_DEB"] ??= quickPackage();
console.log(`Load at the start: ${loadavg()[0]!.toFixed(2)}\n`);
const lines = parts.includes("ipmi") ? await ipmiLines() : [];
const webStacks = parts.flatMap((part) => WEB_STACKS[part] ?? []);
if (webStacks.length > 0) lines.push(...(await keepalivedLines(webStacks)));
if (parts.includes("sbd")) lines.push(await sbdLine());
if (parts.includes("watchdog") && isChosen("STACKS", "proven"))
  lines.push(
    await watchdogLine("three nodes", 3, 20),
    await watchdogLine("pair with arbitrator", 2, 25),
  );
lines.push(...clusterLines(parts.filter((part) => CLUSTER_PARTS.includes(part))));
if (parts.includes("ring")) lines.push(...ringLines());
console.log(
  ["| | muster | originals | ratio | aim |", "|---|---|---|---|---|", ...lines].join("\n"),
);
