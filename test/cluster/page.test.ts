import { expect, test } from "bun:test";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import type { Page } from "playwright-core";
import { HttpServer } from "../../internal/command-support/pcsd/http-server.ts";
import { makeCertificate } from "../../internal/host/pcsd/certificate.ts";
import { chromiumPath, launchChromium } from "../harness/browser.ts";
import type { Cluster } from "../harness/cluster.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";
import { makeServices, siteOn } from "../harness/site.ts";

if (chromiumPath === null)
  console.log("SKIPPED: the page in a browser needs chromium on the PATH, or MUSTER_CHROMIUM");

const heading = (page: Page, name: string): Promise<void> =>
  page.getByRole("heading", { name }).waitFor();
const press = (page: Page, name: string): Promise<void> =>
  page.getByRole("button", { name }).first().click();
const open = (page: Page, name: string): Promise<void> =>
  page.getByRole("link", { name, exact: true }).first().click();
const webOn = (page: Page, node: number): Promise<void> =>
  page.locator(`td:nth-of-type(${node}) > .ok[data-moves=web]`).waitFor();

async function serve(cluster: Cluster, opened: DisposableStack): Promise<string> {
  const { app } = opened.use(siteOn(cluster, "node1"));
  const http = opened.adopt(new HttpServer((request) => app.fetch(request)), (each) =>
    each.close(),
  );
  const { certificate: cert, key } = await makeCertificate("node1", Date.now());
  const server = createServer({ cert, key }, (socket) => http.accept(socket, ""));
  opened.defer(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `https://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

async function logInByKeyboard(page: Page): Promise<void> {
  await page.getByLabel("User").fill("hacluster");
  await page.keyboard.press("Tab");
  await page.keyboard.type("right\n");
  await heading(page, "All is well");
}

async function askAndChange(page: Page, cluster: Cluster): Promise<void> {
  await open(page, "web");
  await heading(page, "Why web belongs on node2");
  await open(page, "node2");
  await open(page, "What if it dies?");
  await page.getByText("fence node2").waitFor();
  await open(page, "Overview");
  await open(page, "node3");
  await press(page, "Standby");
  await page.getByText("stop database on node3").waitFor();
  expect(cluster.configuration("node1")).not.toContain("standby");
  await page.getByText("+ nodes.node3.attributes.standby: on").waitFor();
  await press(page, "Do it");
  await heading(page, "Done");
  await open(page, "Watch the cluster");
  await page.getByText("node3 is on standby").waitFor();
}

/** The agent cannot start with a state file that cannot be created. */
async function breakService(page: Page): Promise<void> {
  await open(page, "web");
  await open(page, "Edit");
  await page.locator('[name$=".state"]:not([type=hidden])').fill("/dev/null/web.state");
  await press(page, "Dry run");
  await page
    .getByText("+ resources.shop.group.web.parameters.state: /dev/null/web.state")
    .waitFor();
  await press(page, "Do it");
  await heading(page, "The change was made, but the cluster needs attention");
  await page.getByText("web is not running after a failure").waitFor();
}

async function enterSandbox(page: Page, cluster: Cluster): Promise<void> {
  const link = cluster.sandbox("page").trim();
  await page.goto(link);
  await webOn(page, 1);
  await breakService(page);
  await open(page, "Overview");
  await open(page, "中文");
  await heading(page, "资源分布");
  await press(page, "退出");
  await heading(page, "登录");
  expect((await page.goto(link))?.status()).toBe(401);
}

test.skipIf(chromiumPath === null)(
  "an administrator logs in, asks why and what if, changes something, and sees a node die",
  () =>
    withCluster({ net: 142 }, async (cluster) => {
      makeServices(cluster);
      cluster.exec("node1", "pcs", "property", "set", "independent-recovery=true");
      for (const kind of ["no-stickiness", "no-alert", "unchecked"])
        cluster.exec("node1", "muster", "check", "--acknowledge", kind);
      using opened = new DisposableStack();
      await using browser = await launchChromium();
      const page = await browser.newPage({ ignoreHTTPSErrors: true, locale: "en" });
      page.setDefaultTimeout(120_000);
      const complaints: string[] = [];
      page.on("pageerror", ({ message }) => complaints.push(message));
      page.on(
        "console",
        (line) => /Content Security/.test(line.text()) && complaints.push(line.text()),
      );
      await page.goto(await serve(cluster, opened));
      await logInByKeyboard(page);
      await askAndChange(page, cluster);

      await webOn(page, 2);
      await page.getByRole("link", { name: "web", exact: true }).focus();
      cluster.sandbox("kill", "node2");
      await heading(page, "node2 is offline");
      await webOn(page, 1);
      expect(await page.locator(":focus").textContent()).toBe("web");
      opened.dispose();
      await page.getByText("No contact with this node").waitFor();
      expect(await page.title()).toStartWith("No contact with node1");
      const other = await page.locator("#stale a").last().getAttribute("href");
      expect(other).toBe(`https://node3:${new URL(page.url()).port}/`);

      await enterSandbox(page, cluster);
      expect(complaints).toEqual([]);
    }),
  600_000,
);
