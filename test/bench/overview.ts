/**
 * `bun test/bench/overview.ts EARLIER [PICTURES]`: the page's overview with 100 services and a year of outages, beside that
 * of the executable EARLIER. It also saves pictures of that page into the folder PICTURES.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { asMessage } from "../../internal/foundations/messages/mod.ts";
import { byMonth, type Lane, printLanes } from "../../internal/reports/availability/mod.ts";
import { launchChromium } from "../harness/browser.ts";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";
import { nodeVariables } from "../harness/site.ts";
import { median } from "./median.ts";

const [earlier = "", pictures] = process.argv.slice(2);
const NAMES = Array.from({ length: 100 }, (_, at) => `service${at}`);
const DAY_MS = 86_400_000;
const scratch = mkdtempSync(join(tmpdir(), "muster-bench-"));

/** Each service has an outage and a move about every week. */
function laneOf(number: number, endMs: number): Lane {
  const lane: Lane = [];
  for (let at = 0, fromMs = endMs - 365 * DAY_MS; fromMs < endMs; at++) {
    const toMs = Math.min(endMs, fromMs + (3 + ((7 * at + number) % 9)) * DAY_MS + number * 60_000);
    const cause = asMessage(`cause ${(at + number) % 50}`);
    const state = (at + number) % 3 ? "planned" : "unplanned";
    lane.push({ state: "serving", node: `node${1 + ((at + number) % 3)}`, fromMs, toMs });
    if (toMs < endMs - 20_000) lane.push({ state, cause, fromMs: toMs, toMs: toMs + 20_000 });
    fromMs = toMs + 20_000;
  }
  return lane;
}

function start(binary: string, net: string): Cluster {
  const cluster = new Cluster(binary, join(scratch, net), net);
  cluster.sandbox("up", "--nodes", "3", "--net", net);
  const resources = Object.fromEntries(
    NAMES.map((name) => [name, { agent: "ocf:pacemaker:Dummy", operations: [] }]),
  );
  const file = join(scratch, "services.yaml");
  writeFileSync(
    file,
    JSON.stringify({ properties: { "stonith-enabled": false, "load-threshold": "0%" }, resources }),
  );
  cluster.exec("node1", "muster", "apply", file, "--yes", "--wait");
  const endMs = Math.floor(Date.now() / 1000) * 1000 - 600_000;
  const folder = join(cluster.root("node1"), "var/lib/pacemaker/availability");
  mkdirSync(folder, { recursive: true });
  for (const [month, lanes] of byMonth(
    new Map(NAMES.map((name, at) => [`service ${name}`, laneOf(at, endMs)])),
  ))
    writeFileSync(join(folder, `${month}.json`), printLanes(lanes));
  return cluster;
}

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return performance.now() - begun;
}

/** A user's first view waits for the process that follows the cluster. */
async function firstOverview(cluster: Cluster): Promise<void> {
  await using child = Bun.spawn([cluster.muster, "look", "follow"], {
    env: { ...process.env, ...nodeVariables(cluster, "node1") },
    stdin: "pipe",
  });
  await child.stdout.getReader().read();
}

async function viewer(cluster: Cluster): Promise<() => Promise<void>> {
  const link = cluster.sandbox("page").trim();
  const cookie = (await fetch(link, { redirect: "manual" })).headers
    .get("set-cookie")!
    .split(";")[0]!;
  return async () => {
    const html = await (await fetch(new URL("/", link), { headers: { cookie } })).text();
    if (!html.includes("service0")) throw new Error(`this is no overview: ${html}`);
  };
}

async function photograph(cluster: Cluster, folder: string): Promise<void> {
  await using browser = await launchChromium();
  const link = cluster.sandbox("page").trim();
  const page = await browser.newPage({ baseURL: link, locale: "en" });
  page.setDefaultTimeout(120_000);
  await page.goto(link);
  for (const [name, path] of Object.entries({
    overview: "/",
    month: "/ui/timeline?hours=720",
    year: "/ui/timeline?hours=8760",
  })) {
    await page.goto(path);
    for (const [width, colorScheme] of [
      [1280, "dark"],
      [390, "light"],
    ] as const) {
      await page.setViewportSize({ width, height: 1200 });
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: join(folder, `${name}-${width}.png`) });
    }
  }
}

const clusters: Cluster[] = [];
try {
  clusters.push(start(musterBinary, "146"));
  clusters.push(start(earlier, "147"));
  const views = await Promise.all(clusters.map(viewer));
  const kinds = {
    "the first view": clusters.map((each) => () => firstOverview(each)),
    "a further view": views,
  };
  for (const [kind, works] of Object.entries(kinds)) {
    const times: number[][] = [[], []];
    for (let round = 0; round < 11; round++)
      for (const [at, work] of works.entries()) times[at]!.push(await timeOf(work));
    const [ours, theirs] = times.map(median) as [number, number];
    console.log(
      `${kind}: ${ours.toFixed(1)} ms, earlier ${theirs.toFixed(1)} ms, ratio ${(ours / theirs).toFixed(2)}`,
    );
  }
  if (pictures !== undefined) await photograph(clusters[0]!, pictures);
} finally {
  for (const cluster of clusters) cluster.sandbox("down");
  rmSync(scratch, { recursive: true, force: true });
}
