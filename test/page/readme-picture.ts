/**
 * `readme-picture.ts FILE`: the picture in the project's README. The cluster is a sandbox whose services are
 * stand-ins. Its outage is real, and the weeks before it are simulated.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Paths } from "../../internal/host/os/mod.ts";
import {
  byMonth,
  type Lanes,
  laneKey,
  printLanes,
  rounded,
} from "../../internal/reports/availability/mod.ts";
import { launchChromium } from "../harness/browser.ts";
import type { Cluster } from "../harness/cluster.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";

const [file = "packaging/docs/page.png"] = process.argv.slice(2);
const DAY_MS = 86_400_000;
const WIDTH = 1100;
const NODES = ["node1", "node2", "node3"];
/** The node of each service, and its age in days. */
const SERVICES = { shop: ["node2", 40], mail: ["node1", 40], wiki: ["node3", 18] } as const;

function writeHistory(cluster: Cluster): void {
  const toMs = rounded(Date.now());
  const lanes: Lanes = new Map(
    Object.entries(SERVICES).map(([name, [node, days]]) => [
      laneKey("service", name),
      [{ fromMs: toMs - days * DAY_MS, toMs, state: "serving", node }],
    ]),
  );
  for (const node of NODES) {
    const folder = join(cluster.root(node), Paths.availabilityFolder);
    mkdirSync(folder, { recursive: true });
    for (const [month, part] of byMonth(lanes))
      writeFileSync(join(folder, `${month}.json`), printLanes(part));
  }
}

await withCluster({ net: 144 }, async (cluster) => {
  const pcs = (line: string): void => cluster.show("node1", "pcs", ...line.split(" "));
  pcs("stonith create power fence_sandbox pcmk_host_list=node1,node2,node3");
  pcs("alert create id=notify path=/bin/true");
  const resources = Object.keys(SERVICES).map((name, at) => {
    const agent = "ocf:pacemaker:Dummy";
    // The address does not exist, so no node may try to reach it.
    const meta = { "reach-port": "none" };
    const address = { agent, parameters: { ip: `192.0.2.${10 + at}` }, meta };
    return [name, { group: { [`${name}-server`]: { agent }, [`${name}-address`]: address } }];
  });
  const location = Object.entries(SERVICES).map(([resource, [node]]) => ({
    resource,
    node,
    score: 50,
  }));
  const services = join(cluster.dir, "services.yaml");
  writeFileSync(
    services,
    JSON.stringify({
      properties: { "independent-recovery": true },
      "resource-defaults": { "resource-stickiness": 100 },
      resources: Object.fromEntries(resources),
      constraints: { location },
    }),
  );
  cluster.show("node1", "muster", "apply", services, "--yes", "--force", "--wait");
  writeHistory(cluster);

  await using browser = await launchChromium();
  const page = await browser.newPage({ locale: "en", viewport: { width: WIDTH, height: 600 } });
  page.setDefaultTimeout(120_000);
  await page.goto(cluster.sandbox("page").trim());
  cluster.sandbox("kill", "node2");
  await page.locator("main li.entry").first().waitFor();
  pcs("status wait");
  cluster.sandbox("boot", "node2");
  await cluster.untilOnline(NODES.length, 120_000);
  pcs("status wait");
  cluster.show("node1", "muster", "status");
  await page.getByRole("heading", { name: "All is well" }).waitFor();
  await page.locator(".days .unplanned").waitFor();
  const { y, height } = (await page.locator("main").boundingBox())!;
  const clip = { x: 0, y: 0, width: WIDTH, height: y + height };
  await page.screenshot({ path: file, clip, fullPage: true });
});
