/**
 * `pictures.ts FOLDER [GROUPS]`: each view of the page around a failover in a sandbox, on a wide
 * light screen and a narrow dark one. GROUPS adds so many groups of five resources.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { launchChromium } from "../harness/browser.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";
import { makeServices } from "../harness/site.ts";

const [folder = "dist/pictures", groups = "0"] = process.argv.slice(2);
const SCREENS = [
  { screen: "wide", width: 1280, colorScheme: "light" },
  { screen: "narrow", width: 390, colorScheme: "dark" },
] as const;

/** A file with some constraints, and groups that start in chains of four. */
function manyGroups(count: number): string {
  const numbers = (length: number): number[] => Array.from({ length }, (_, i) => i);
  const member = { agent: "ocf:pacemaker:Dummy", operations: [] };
  const group = (n: number) =>
    Object.fromEntries(numbers(5).map((i) => [`app${n}-part${i}`, member]));
  return JSON.stringify({
    resources: Object.fromEntries(numbers(count).map((n) => [`app${n}`, { group: group(n) }])),
    constraints: {
      order: [
        {
          first: "database-clone",
          "first-action": "promote",
          then: "shop",
          "then-action": "start",
          kind: "Optional",
        },
        ...numbers(count).flatMap((n) =>
          n % 4 === 0 ? [] : { first: `app${n - 1}`, then: `app${n}`, kind: "Optional" },
        ),
      ],
      colocation: [{ resource: "power", with: "shop", score: -10 }],
    },
    "resource-defaults": { "resource-stickiness": 100 },
  });
}

await withCluster({ net: 143 }, async (cluster) => {
  makeServices(cluster);
  writeFileSync(join(cluster.dir, "more.yaml"), manyGroups(Number(groups)));
  cluster.exec("node1", "muster", "apply", join(cluster.dir, "more.yaml"), "--yes", "--wait");
  const link = cluster.sandbox("page").trim();
  await using browser = await launchChromium();
  const page = await browser.newPage({ baseURL: link, locale: "en", reducedMotion: "reduce" });
  page.setDefaultTimeout(120_000);
  const pcs = (line: string): void => cluster.show("node1", "pcs", ...line.split(" "));
  const take = async (name: string, address?: string): Promise<void> => {
    if (address !== undefined) await page.goto(address);
    for (const { screen, width, colorScheme } of SCREENS) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme });
      if (await page.evaluate("document.documentElement.scrollWidth > innerWidth")) {
        console.error(`${name} does not fit the ${screen} screen`);
        process.exitCode = 1;
      }
      await page.screenshot({ path: join(folder, `${name}-${screen}.png`), fullPage: true });
    }
  };

  await take("log-in", "/");
  await take("well", link);
  await take("service", "/ui/services/shop");
  await page.getByRole("button", { name: "Move" }).click();
  await page.getByText("Do it").waitFor();
  await take("preview");
  await page.getByText("Do it").click();
  await page.getByRole("heading", { name: "Done" }).waitFor();
  await take("done");
  await take("what-if", "/ui/what-if?event=node-dies&subject=node2");
  await take("unfolded", "/ui/resources?open=app1#fold-app1");
  await take("configuration", "/ui/configuration");
  await take("dependencies", "/ui/dependencies");
  await take("group", "/ui/resources/shop");
  await take("clone", "/ui/resources/database-clone");
  await take("new-resource", "/ui/forms/resource?agent=ocf:heartbeat:IPaddr2");
  await take("new-device", "/ui/forms/fence-device?agent=stonith:fence_sandbox");
  await take("edit", "/ui/forms/edit?id=web");
  await take("colocation", "/ui/forms/colocation?id=shop");
  await take("properties", "/ui/forms/properties");
  await page.goto("/ui/nodes/node1");
  await page.getByRole("button", { name: "Fence" }).click();
  await page.getByText("Do it").waitFor();
  await take("dangerous");
  await take("change", "/ui/change");
  await page.getByLabel("A command of pcs").fill("pcs node standby node2");
  await page.keyboard.press("Enter");
  await page.getByText("Do it").waitFor();
  await take("dry-run");

  // Without its fence device the failover stands still for the camera.
  pcs("stonith update power pcmk_host_list=node1,node3");
  await page.goto("/");
  cluster.sandbox("kill", "node2");
  await page.getByRole("heading", { name: "node2 could not be fenced" }).waitFor();
  await take("failover");
  await take("fencing", "/ui/fencing");
  await take("node", "/ui/nodes/node2");
  pcs("stonith update power pcmk_host_list=node1,node2,node3");
  pcs("status wait");
  const host = cluster.exec("node1", "crm_resource", "--locate", "-Q", "-r", "web").output.trim();
  cluster.show("node1", "crm_resource", "--fail", "-r", "web", "-N", host);
  pcs("status wait");
  await take("recovered", "/");
  await take("resource", "/ui/resources/web");
  await page.getByText("whole output").first().click();
  await page.getByText("All lines of this period").waitFor();
  await take("log");
  await take("timeline", "/ui/timeline?hours=1");
  await page.locator(".lane a:has(.unplanned)").first().click();
  await page.locator("#story").waitFor();
  await take("story");
  await take("api", "/api/docs");
  await take("chinese", "/ui/prefer?language=zh");
  await take("chinese-service", "/ui/services/shop");
  await take("chinese-timeline", "/ui/timeline?hours=1");
});
