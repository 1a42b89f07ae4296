/** `machine-pictures.ts ADDRESS FOLDER`: some views, from a node of the lab. `test/lab/reports/availability.ts` runs it. */
import { join } from "node:path";
import { launchChromium } from "../harness/browser.ts";

const [address = "", folder = ""] = process.argv.slice(2);
await using browser = await launchChromium(address);
const page = await browser.newPage({
  baseURL: `https://${address}:2224`,
  ignoreHTTPSErrors: true,
  locale: "en",
  viewport: { width: 1100, height: 800 },
});
page.setDefaultTimeout(120_000);
await page.goto("/");
await page.getByLabel("User").fill("hacluster");
await page.getByLabel("Password").fill("lab");
await page.keyboard.press("Enter");
await page.locator(".days").first().waitFor();
for (const [name, path] of Object.entries({
  overview: "/",
  service: "/ui/services/haproxy",
  timeline: "/ui/timeline?hours=1",
})) {
  await page.goto(path);
  await page.screenshot({ path: join(folder, `${name}.png`), fullPage: true });
}
