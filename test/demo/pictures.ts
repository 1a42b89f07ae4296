/** `pictures.ts FOLDER`: each view of the page around a failover in a sandbox; dark and light, wide and narrow. */
import { join } from "node:path";
import { launchChromium } from "../harness/browser.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";
import { makeServices } from "../harness/site.ts";

const [folder = "dist/pictures"] = process.argv.slice(2);
const SCREENS = { wide: { width: 1280, height: 800 }, narrow: { width: 390, height: 800 } };

await withCluster({ net: 143 }, async (cluster) => {
  makeServices(cluster);
  const link = cluster.sandbox("page").trim();
  await using browser = await launchChromium();
  const page = await browser.newPage({ baseURL: link, locale: "en", reducedMotion: "reduce" });
  page.setDefaultTimeout(120_000);
  const pcs = (line: string): void => cluster.show("node1", "pcs", ...line.split(" "));
  const take = async (name: string, address?: string): Promise<void> => {
    if (address !== undefined) await page.goto(address);
    for (const [screen, size] of Object.entries(SCREENS)) {
      await page.setViewportSize(size);
      if (await page.evaluate("document.documentElement.scrollWidth > innerWidth")) {
        console.error(`${name} does not fit the ${screen} screen`);
        process.exitCode = 1;
      }
      for (const colorScheme of ["dark", "light"] as const) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({
          path: join(folder, `${name}-${screen}-${colorScheme}.png`),
          fullPage: true,
        });
      }
    }
  };

  await take("log-in", "/");
  await take("well", link);
  await take("what-if", "/ui/what-if?event=node-dies&subject=node2");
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
  await take("timeline", "/ui/timeline");
  await take("api", "/api/docs");
  await take("chinese", "/ui/prefer?language=zh");
});
