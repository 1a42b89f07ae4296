/**
 * Sets a cluster up through the page's forms in Chromium, once by mouse and once by keyboard alone.
 * It adds real addresses and stands in for systemd, so it runs itself with a network and a /run of its own.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { FORMS } from "../../internal/frontends/web/mod.ts";
import { SYSTEM_BUS } from "../../internal/host/systemd/dbus.ts";
import { launchChromium } from "../harness/browser.ts";
import type { Cluster } from "../harness/cluster.ts";
import { FakeSystemd } from "../harness/fake-systemd.ts";
import { UNSHARE } from "../harness/network-namespace.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";

interface Hands {
  press(target: Locator): Promise<void>;
  /** Replaces the text of a field. */
  type(field: Locator, text: string): Promise<void>;
  choose(menu: Locator, label: string): Promise<void>;
}

function mouse(page: Page): Hands {
  return {
    press: (target) => target.click(),
    async type(field, text) {
      await field.click({ clickCount: 3 });
      await page.keyboard.insertText(text);
    },
    // A headless browser draws no menu that could be clicked.
    choose: async (menu, label) => void (await menu.selectOption({ label })),
  };
}

function keyboard(page: Page): Hands {
  const tabTo = async (target: Locator): Promise<void> => {
    const element = await target.elementHandle();
    const nextKey = (): Promise<string | null> =>
      element!.evaluate((each) => {
        const focused = each.ownerDocument.activeElement;
        if (focused === each) return null;
        const isAbove = focused.compareDocumentPosition(each) & each.DOCUMENT_POSITION_PRECEDING;
        return isAbove ? "Shift+Tab" : "Tab";
      });
    for (let tabs = 0, key = await nextKey(); key !== null; tabs++, key = await nextKey()) {
      assert.ok(tabs < 100, `the Tab key does not reach ${target}`);
      await page.keyboard.press(key);
    }
  };
  const type = async (field: Locator, text: string): Promise<void> => {
    await tabTo(field);
    await page.keyboard.type(text);
  };
  return {
    async press(target) {
      await tabTo(target);
      await page.keyboard.press("Enter");
    },
    type,
    async choose(menu, label) {
      // Typing finds the first entry that begins so.
      await type(menu, label);
      const chosen = () => menu.locator("option:checked").textContent();
      for (let steps = 0; (await chosen()) !== label; steps++) {
        assert.ok(steps < 20, `the arrow key does not reach ${label}`);
        await page.keyboard.press("ArrowDown");
      }
    },
  };
}

class Administrator {
  readonly page: Page;
  readonly hands: Hands;

  constructor(page: Page, hands: Hands) {
    this.page = page;
    this.hands = hands;
  }

  /** Presses a link or button, and waits for the next page. */
  async go(name: string, within: Page | Locator = this.page): Promise<void> {
    const target = within
      .getByRole("link", { name, exact: true })
      .or(within.getByRole("button", { name, exact: true }));
    await Promise.all([this.page.waitForEvent("load"), this.hands.press(target.first())]);
  }

  async fill(values: Record<string, string>): Promise<void> {
    for (const [label, value] of Object.entries(values)) {
      const field = this.page.getByLabel(label, { exact: true });
      const isMenu = await field.evaluate((each) => each.tagName === "SELECT");
      await (isMenu ? this.hands.choose(field, value) : this.hands.type(field, value));
    }
  }

  async sees(text: string): Promise<void> {
    const shown = (await this.page.locator("main").textContent()) ?? "";
    assert.ok(shown.includes(text), `'${text}' is not on ${this.page.url()}:\n${shown}`);
  }

  /** On the page of a dry run. */
  async agree(command: string): Promise<void> {
    await this.sees(command);
    await this.go("Do it");
    await this.page.locator("#outcome:not([data-busy])").waitFor();
    console.log(`done: ${command}`);
    await this.go("Configuration");
  }

  async submit(values: Record<string, string>, command: string): Promise<void> {
    await this.fill(values);
    await this.go("Dry run");
    await this.agree(command);
  }

  async add(what: string, agent: string): Promise<void> {
    await this.go(what);
    await this.fill({ Agent: agent });
    await this.go("Next");
  }
}

function nodeOf(cluster: Cluster, id: string): string {
  cluster.exec("node1", "crm_resource", "--wait");
  return cluster.exec("node1", "crm_resource", "--locate", "-Q", "-r", id).output.trim();
}

async function setUp(user: Administrator, cluster: Cluster): Promise<void> {
  const [name, ip] = ["shop", "192.0.2.80"];
  await user.go("Configuration");
  await user.add("Add a fence device", "fence_sandbox");
  await user.submit(
    { Name: `${name}-power`, pcmk_host_list: "node1,node2" },
    `pcs stonith create ${name}-power fence_sandbox pcmk_host_list=node1,node2`,
  );

  await user.add("Add a resource", "IPaddr2");
  await user.fill({ Name: `${name} ip`, Group: name, ip, cidr_netmask: "24" });
  await user.go("Dry run");
  await user.sees("invalid resource name");
  // The refused form has kept the other fields.
  await user.submit({ Name: `${name}-ip` }, `IPaddr2 ip=${ip} cidr_netmask=24 group ${name}`);

  await user.go(name);
  await user.add("Create a new member", "Dummy");
  await user.submit(
    { Name: `${name}-web`, fake: "one", passwd: "hunter2" },
    `'passwd=********' fake=one group ${name}`,
  );

  await user.go("Add a location constraint");
  await user.submit(
    { Resource: name, Node: "node1" },
    `pcs constraint location ${name} prefers node1=100`,
  );
  assert.equal(nodeOf(cluster, `${name}-ip`), "node1");

  await user.go(`${name}-web`);
  await user.go("Edit");
  await user.submit({ fake: "<b>two</b>" }, `pcs resource update ${name}-web 'fake=<b>two</b>'`);
  await user.sees("passwd=(secret)");
  await user.sees("fake=<b>two</b>");
  assert.ok(!(await user.page.content()).includes("hunter2"));
  assert.match(
    cluster.configuration("node1"),
    new RegExp(`${name}-web[\\w-]*" name="passwd" value="hunter2"`),
  );

  cluster.exec("node1", "crm_resource", "--wait");
  await user.page.goto(`/ui/services/${name}`);
  await user.go("Move…");
  await user.sees("This cannot be done now");
  await user.go("Change");
  await user.fill({ "A command of pcs": `pcs resource move-with-constraint ${name} node2` });
  await user.go("Dry run");
  await user.agree(`pcs resource move-with-constraint ${name} node2`);
  assert.equal(nodeOf(cluster, `${name}-web`), "node2");
  assert.ok(cluster.exec("node2", "ip", "address").output.includes(`${ip}/24`));
}

async function moveAndSwitchOver(user: Administrator, cluster: Cluster): Promise<void> {
  await user.go("Configuration");
  await user.go("Edit the resource defaults");
  await user.submit(
    { "resource-stickiness": "1000" },
    "pcs resource defaults update resource-stickiness=1000",
  );
  await user.page.goto("/ui/change");
  await user.fill({ "A command of pcs": "pcs resource clear shop" });
  await user.go("Dry run");
  await user.agree("pcs resource clear shop");
  await user.page.goto("/ui/services/shop");
  await user.go("Move…");
  await user.agree("muster move shop");
  assert.equal(nodeOf(cluster, "shop-web"), "node1");

  await user.add("Add a resource", "Stateful");
  await user.submit({ Name: "db", "Runs on": "every node, and is promoted on one" }, "promotable");
  const promoted = (): string =>
    /(node\d) Promoted/.exec(
      nodeOf(cluster, "db-clone") &&
        cluster.exec("node1", "crm_resource", "--locate", "-r", "db-clone").output,
    )![1]!;
  const before = promoted();
  await user.page.goto("/ui/services/db");
  await user.go("Move…");
  await user.agree("muster move db");
  assert.notEqual(promoted(), before);
}

async function turnFencingOff(user: Administrator, cluster: Cluster): Promise<void> {
  await user.go("Edit the properties");
  await user.fill({ "stonith-enabled": "false" });
  await user.go("Dry run");
  await user.sees("This turns fencing off");
  await user.page.getByRole("button", { name: "Do it" }).click();
  assert.ok(!cluster.configuration("node1").includes("stonith-enabled"));
  await user.page.getByLabel("sandbox is the cluster that I want to change").check();
  await user.agree("pcs property set stonith-enabled=false");
}

async function readFailure(user: Administrator, cluster: Cluster): Promise<void> {
  cluster.show(
    "node1",
    "pcs",
    "resource",
    "create",
    "lost",
    "ocf:heartbeat:IPaddr2",
    "ip=203.0.113.9",
  );
  cluster.exec("node1", "crm_resource", "--wait");
  await user.page.goto("/ui/resources/lost");
  await user.go("The service's whole output, and the log");
  for (const node of ["node1", "node2"]) {
    await user.go(node);
    await user.sees(`Log of ${node}`);
    assert.match((await user.page.locator("pre").textContent()) ?? "", /203\.0\.113\.9/);
  }
  const downloading = user.page.waitForEvent("download");
  await user.page.getByRole("button", { name: "Download the incident file" }).click();
  const path = join(cluster.dir, "incident");
  await (await downloading).saveAs(path);
  assert.match(
    cluster.exec("node1", "muster", "incident", "replay", "--brief", path).output,
    /lost/,
  );
}

/** No command may block this process while the cluster waits for the stand-in's answer. */
async function addService(user: Administrator, cluster: Cluster): Promise<void> {
  cluster.show(
    "node1",
    "pcs",
    "stonith",
    "create",
    "power",
    "fence_sandbox",
    "pcmk_host_list=node1,node2",
  );
  using opened = new DisposableStack();
  const systemd = opened.adopt(new FakeSystemd(SYSTEM_BUS), (each) => each.stop());
  const [data, ip] = ["Where do its data live?", "192.0.2.81"];
  await user.go("Configuration");
  await user.go("Add a service");
  await user.fill({
    "systemd unit": "missing",
    "Floating addresses": ip,
    [data]: "On an NFS server",
  });
  await user.go("Dry run");
  await user.sees("data=nfs needs more words");
  // The refused form has kept the other fields.
  await user.fill({ [data]: "It has no data" });
  await user.go("Dry run");
  await user.sees("This node has no systemd unit 'missing'");
  await user.fill({ "systemd unit": "wiki" });
  await user.go("Dry run");
  await user.sees("unit: wiki");
  assert.ok(!cluster.configuration("node1").includes("wiki"));
  await user.agree(`muster example service unit=wiki address=${ip} data=none --short`);
  await user.page.goto("/ui/services/wiki");
  await user.page.locator(".ok[data-moves=wiki-address]").waitFor();
  assert.equal(systemd.state, "active");
  assert.ok(cluster.exec("node1", "ip", "address").output.includes(`${ip}/24`));
}

const MARKUP = `"'></textarea><img/src=x><b>bold</b>`;

/** Fills each text field of each form with markup. pcs refuses most; either way the page prints it. */
async function typeMarkup(page: Page): Promise<void> {
  const agents: Record<string, string> = {
    resource: "ocf:pacemaker:Dummy",
    "fence-device": "stonith:fence_sandbox",
  };
  for (const form of Object.keys(FORMS)) {
    const id = ["member", "clone"].includes(form) ? "shop" : "shop-web";
    await page.goto(`/ui/forms/${form}?${new URLSearchParams({ id, agent: agents[form] ?? "" })}`);
    const filled = await page.locator("main input[type=text]").evaluateAll((fields, value) => {
      for (const field of fields) Object.assign(field, { value });
      return fields.length;
    }, MARKUP);
    if (filled === 0) continue;
    await Promise.all([
      page.waitForEvent("load"),
      page.evaluate("document.querySelector('main form').submit()"),
    ]);
    assert.ok((await page.content()).includes("src=x"), `the form '${form}' has lost its text`);
    assert.equal(await page.locator("main :is(img, b)").count(), 0, `markup in '${form}'`);
  }
}

const WALKS: Record<string, (page: Page, cluster: Cluster) => Promise<void>> = {
  keyboard: (page, cluster) => setUp(new Administrator(page, keyboard(page)), cluster),
  mouse: (page, cluster) => setUp(new Administrator(page, mouse(page)), cluster),
  service: (page, cluster) => addService(new Administrator(page, mouse(page)), cluster),
  async more(page, cluster) {
    for (const command of [
      "stonith create power fence_sandbox pcmk_host_list=node1,node2",
      "resource create shop-web ocf:pacemaker:Dummy --group shop",
      "constraint location shop prefers node2=100",
    ])
      cluster.show("node1", "pcs", ...command.split(" "));
    await typeMarkup(page);
    const user = new Administrator(page, mouse(page));
    await moveAndSwitchOver(user, cluster);
    await turnFencingOff(user, cluster);
    await readFailure(user, cluster);
  },
};

function walk(name: string): Promise<void> {
  assert.ok(Object.hasOwn(WALKS, name), `Usage: forms.ts [${Object.keys(WALKS).join("|")}]...`);
  return withCluster({ nodes: 2, net: 197 }, async (cluster) => {
    const link = cluster.sandbox("page").trim();
    await using browser = await launchChromium();
    const viewport = { width: 800, height: 500 };
    const page = await browser.newPage({ baseURL: link, locale: "en", viewport });
    page.setDefaultTimeout(120_000);
    await page.goto(link);
    await WALKS[name]!(page, cluster);
    console.log(`${name}: passed`);
  });
}

const SURROUNDINGS = `mount -t tmpfs run /run && mkdir /run/dbus &&
  ip link set lo up && ip link add d0 type veth peer name d1 && ip link set d0 up &&
  ip link set d1 up && ip address add 192.0.2.1/24 dev d0`;

const [first, ...names] = process.argv.slice(2);
if (first === "--in-namespace") {
  for (const name of names.length > 0 ? names : Object.keys(WALKS)) {
    await walk(name);
    // All nodes share this interface, so those of the next cluster would each find the address running.
    Bun.spawnSync(["ip", "address", "flush", "dev", "d0", "secondary"]);
  }
} else {
  const self = [process.execPath, import.meta.path, "--in-namespace", ...process.argv.slice(2)];
  const child = Bun.spawn(
    [...UNSHARE, "--mount", "sh", "-c", `${SURROUNDINGS} && exec "$@"`, "sh", ...self],
    {
      env: { ...process.env, PATH: `${process.env["PATH"]}:/usr/sbin:/sbin` },
      stdio: ["ignore", "inherit", "inherit"],
    },
  );
  process.exitCode = await child.exited;
}
