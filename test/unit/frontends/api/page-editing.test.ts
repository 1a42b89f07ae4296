/** The page's views of the configuration and its forms, on a CIB in memory. */
import { beforeEach, describe, expect, test } from "bun:test";
import {
  describeAgent,
  describeConfiguration,
  describeProperties,
} from "../../../../internal/administration/config-file/mod.ts";
import { pcsdApp } from "../../../../internal/frontends/api/mod.ts";
import { Dependencies } from "../../../../internal/frontends/web/dependencies.ts";
import { FORMS } from "../../../../internal/frontends/web/mod.ts";
import { type Facts, judge } from "../../../../internal/reports/status/mod.ts";
import { MemoryCluster } from "../../../harness/config-file.ts";
import { madeUpFacts, resource } from "../../../harness/overview.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

const MARKUP = `"'></title></textarea><script>x()</script><img src=x onerror=x()>`;
const quoted = JSON.stringify(MARKUP);
const AGENT = `<resource-agent name="odd"><version>1.1</version><shortdesc>${Bun.escapeHTML(MARKUP)}</shortdesc>
<parameters><parameter name="${Bun.escapeHTML(MARKUP)}"><shortdesc>${Bun.escapeHTML(MARKUP)}</shortdesc>
<content type="select" default="${Bun.escapeHTML(MARKUP)}"><option value="${Bun.escapeHTML(MARKUP)}"/></content></parameter>
<parameter name="code" private="1"><content type="string"/></parameter></parameters><actions/></resource-agent>`;

const cluster = new MemoryCluster(undefined, { "ocf:test:odd": AGENT });
await cluster.apply(`
resource-defaults: {note: ${quoted}}
resources:
  shop:
    group:
      web:
        agent: ocf:pacemaker:Dummy
        parameters: {fake: ${quoted}, passwd: hunter2, envfile: "two\\nlines"}
        meta: {${quoted}: ${quoted}}
        operations: [{name: monitor, interval: 10s, timeout: 20s, on-fail: block}]
  odd: {agent: ocf:test:odd, parameters: {code: hunter2}}
  a: {agent: ocf:pacemaker:Dummy}
  b: {agent: ocf:pacemaker:Dummy}
tags: {both: [a, b]}
constraints:
  order: [{first: odd, then: web}, {sets: [{resources: [shop, a]}]}]
  colocation: [{resource: both, with: shop}, {resource: odd, with: a, score: -5}]
  ticket: [{ticket: ${quoted}, resource: web}]
`);

const ANSWERS: Record<string, (input: never) => unknown> = {
  settings: () => describeConfiguration(cluster.cib, cluster.env.agents),
  agent: async (name) =>
    ((await describeAgent(cluster.env.agents, name)) as { value: unknown }).value,
  apply: async (call: { text: string }) => {
    applied.push(call);
    return { applied: false, ...(await cluster.plan(call.text, { force: true })).plan };
  },
  agents: () => [`ocf:test:${MARKUP}`, `stonith:${MARKUP}`],
  export: () => ({ text: "resources: {}\n", leftOut: ["node1: standby=on", "note=two\nlines"] }),
  properties: () => describeProperties(cluster.env),
  log: () => ({
    lines: [{ atMs: 1, level: MARKUP, text: MARKUP }],
    leftOut: 0,
    output: [MARKUP],
    outputProblems: [MARKUP],
  }),
};

let facts: Facts;
let commands: { argv: string[]; dryRun: boolean }[];
let applied: object[];
let orders: string[];
/** What a daily command prints. */
let ordered: object;
let prediction: object | null;
let app: ReturnType<typeof pcsdApp>;

beforeEach(() => {
  const { world } = madeUpMachine();
  facts = {
    ...madeUpFacts(),
    name: "north",
    resources: [resource({ parents: ["shop"] }), resource({ id: "odd" })],
  };
  commands = [];
  applied = [];
  orders = [];
  ordered = { ok: true, steps: [], messages: [] };
  prediction = null;
  world.follow = async function* () {
    yield JSON.stringify(judge(facts));
    await new Promise(() => {});
  };
  world.run = async (argv, stdin) => {
    const [, verb, question = ""] = argv;
    if (verb !== "look") {
      orders.push(argv.join(" "));
      return { code: 0, stdout: JSON.stringify(ordered), stderr: "" };
    }
    if (question === "pcs") commands.push(JSON.parse(stdin));
    if (stdin === '"systemd:wikki"') {
      const problem = { status: 404, layer: "request", cause: "No such agent", next: "" };
      return { code: 1, stdout: JSON.stringify(problem), stderr: "" };
    }
    const answer =
      question === "pcs"
        ? { output: "", messages: "", prediction }
        : await ANSWERS[question]?.(JSON.parse(stdin) as never);
    return { code: 0, stdout: JSON.stringify(answer ?? []), stderr: "" };
  };
  world.tokens.add("ann", "ann", world.nowMs());
  app = pcsdApp(world, false);
});

async function visit(path: string, fields?: Record<string, string>, language = "en") {
  const response = await app.request(path, {
    headers: { authorization: "Bearer ann", "accept-language": language },
    ...(fields && { method: "POST", body: new URLSearchParams(fields) }),
  });
  return { status: response.status, html: await response.text() };
}

/** Sends a form as a browser would, with these fields edited; the command that it makes. */
async function send(form: string, edits: Record<string, string>): Promise<string | undefined> {
  const fields: Record<string, string> = {};
  const decoded = (text: string) =>
    text.replace(
      /&(quot|#39|lt|gt|amp);/g,
      (_, name) => ({ quot: '"', "#39": "'", lt: "<", gt: ">", amp: "&" })[name as "lt"],
    );
  const { html } = await visit(`/ui/forms/${form}`);
  for (const [tag] of html.matchAll(/<input [^>]*>/g)) {
    const [name, value] = ["name", "value"].map((key) =>
      decoded(new RegExp(` ${key}="([^"]*)"`).exec(tag)?.[1] ?? ""),
    );
    fields[name!] = tag.includes('type="hidden"') ? value! : value!.replaceAll("\n", "");
  }
  const [name, query = ""] = form.split("?");
  commands.length = 0;
  await visit(`/ui/forms/${name}/dry-run?${query}`, { ...fields, ...edits });
  return commands[0]?.argv.join(" ");
}

test("a service is added by the example's file, as its dry run has shown it", async () => {
  const fields = { unit: "wiki", address: "10.0.0.8", data: "nfs", directory: "/srv/wiki" };
  const incomplete = await visit("/ui/forms/service/dry-run", fields);
  expect([incomplete.status, applied]).toEqual([400, []]);
  expect(incomplete.html).toMatch(/needs more words.*value="\/srv\/wiki"/s);
  const whole = { ...fields, device: "nas:/wiki" };
  const { html } = await visit("/ui/forms/service/dry-run", whole);
  expect(html).toContain("muster example service unit=wiki address=10.0.0.8 data=nfs");
  const hidden = [...html.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)];
  const agreed = Object.fromEntries(hidden.map(([, name, value]) => [name, value]));
  expect((await visit("/ui/forms/service/do", agreed)).status).toBe(200);
  const text = expect.stringContaining("services:\n  wiki:\n    unit: wiki\n");
  expect(applied).toMatchObject([
    { text, dryRun: true },
    { text, dryRun: false, ifVersion: agreed["version"], force: false },
  ]);
  expect((await visit("/ui/forms/service/dry-run", { ...whole, unit: "odd" })).html).toContain(
    "already has odd",
  );
  const mistyped = await visit("/ui/forms/service/dry-run", { ...whole, unit: "wikki" });
  expect([mistyped.status, applied.length]).toEqual([422, 2]);
  expect(mistyped.html).toMatch(/has no systemd unit .*wikki.*Correct the name/s);
});

const VIEWS = [
  "/ui/configuration",
  "/ui/dependencies",
  "/ui/resources/web",
  "/ui/resources/shop",
  "/ui/resources/odd",
];
const FORM_PAGES = [
  ...Object.keys(FORMS).map((name) => `/ui/forms/${name}?id=web`),
  "/ui/forms/edit?id=odd",
  "/ui/forms/resource?agent=ocf:test:odd",
];
const LOG = "/ui/log?fromMs=0&toMs=9&resource=web";

test.each(["en", "zh"])(
  "in %s every view names the cluster, shows markup as text, and has no secret",
  async (language) => {
    let all = "";
    for (const path of [...VIEWS, ...FORM_PAGES, LOG, "/ui/change", "/api/docs"]) {
      const { status, html } = await visit(path, undefined, language);
      expect([path, status, /· north<\/title>/.test(html)]).toEqual([path, 200, true]);
      all += html;
    }
    expect(all).toContain("&lt;script&gt;");
    expect(all.includes("机器翻译")).toBe(language === "zh");
    expect(all).not.toMatch(/<script>|<img src=x|"'>|hunter2/);
  },
);

test("a user whom the ACLs let only read gets no form and no log", async () => {
  facts.readOnly = true;
  for (const path of ["/", "/ui/fencing", "/ui/nodes/node1", ...VIEWS]) {
    const { status, html } = await visit(path);
    expect([
      path,
      status,
      /\/ui\/(forms|dry-run|change|log\?|incident)|hunter2/.exec(html),
    ]).toEqual([path, 200, null]);
  }
  for (const path of [...FORM_PAGES, LOG]) expect((await visit(path)).status).toBe(403);
});

test.each(["status", "cluster start"])(
  "such a user can still type '%s', which the ACLs do not govern",
  async (command) => {
    facts.readOnly = true;
    expect((await visit("/ui/change")).status).toBe(200);
    const { html } = await visit("/ui/dry-run", { command });
    const plan = /name="plan" value="(\w+)"/.exec(html)![1]!;
    expect((await visit("/ui/do", { command, plan, key: "1" })).status).toBe(200);
    expect(commands.at(-1)).toMatchObject({ argv: command.split(" "), dryRun: false });
  },
);

test("the downloaded file names in comments what it leaves out", async () => {
  expect((await visit("/ui/export")).html).toBe(
    "# Operational state was left out:\n#   node1: standby=on\n#   note=two\n#   lines\n\nresources: {}\n",
  );
});

test("the dry run of a form does not show the new password", async () => {
  prediction = { configuration: ["~ nvpair[@id='p'] value: '(secret)' becomes 'swordfish'"] };
  const { html } = await visit("/ui/forms/edit/dry-run?id=web", {
    "parameter.passwd": "swordfish",
  });
  const shown = html.replace(/<input type="hidden"[^>]*>/g, "");
  expect(shown).toContain("becomes");
  expect(shown).not.toContain("swordfish");
});

test("a node's view masks an attribute that is a password", async () => {
  facts.nodes[0]!.attributes = { ipmi_password: "hunter2", rack: "north-7" };
  const { html } = await visit("/ui/nodes/node1");
  expect([html.includes("north-7"), html.includes("hunter2")]).toEqual([true, false]);
});

test.each([
  [{ delegate: null, exitReason: null }, "No fence device could fence this node"],
  [{ delegate: "node1", exitReason: null }, "The fence device gave no reason"],
  [{ delegate: "node1", exitReason: "Login refused" }, "Login refused"],
])("the history says why a fencing failed: %j", async (end, reason) => {
  const request = { id: "1", target: "node2", action: "off", client: "c", origin: "node1" };
  facts.fencing.history = [{ ...request, state: "failed", completedMs: 1, ...end }];
  expect((await visit("/ui/fencing")).html).toContain(reason);
});

describe("a form's command", () => {
  test.each<[string, Record<string, string>, string | undefined]>([
    ["edit?id=web", {}, undefined],
    ["edit?id=web", { "parameter.fake": "" }, "resource update web fake="],
    [
      "edit?id=web",
      { "parameter.passwd": "new", "meta.priority": "5" },
      "resource update web passwd=new meta priority=5",
    ],
    [
      "edit?id=web",
      { "op.web-monitor-interval-10s.timeout": "40s" },
      "resource update web op monitor id=web-monitor-interval-10s interval=10s timeout=40s on-fail=block",
    ],
    [
      "edit?id=web",
      { "meta.health-check": "tcp://localhost:80" },
      "resource update web meta health-check=tcp://localhost:80",
    ],
    ["edit?id=shop", { "meta.priority": "5" }, "resource meta shop priority=5"],
    [
      "resource?agent=ocf:pacemaker:Stateful",
      { name: "db", copies: "promotable", interval: "1min" },
      "resource create db ocf:pacemaker:Stateful op monitor interval=1min monitor interval=61s role=Promoted promotable",
    ],
    ["group", { name: "g", member0: "b", member2: "a" }, "resource group add g b a"],
    ["member?id=shop", { member: "a", before: "web" }, "resource group add shop a --before web"],
    ["clone?id=a", { copies: "clone", "meta.clone-max": "2" }, "resource clone a meta clone-max=2"],
    [
      "location",
      { resource: "a", node: "node1", strength: "-N", score: "7" },
      "constraint location a avoids node1=7",
    ],
    [
      "location",
      { resource: "a", node: "node1", strength: "-N", score: "-7" },
      "constraint location a avoids node1=7",
    ],
    [
      "colocation",
      { resource: "a", with: "b", strength: "-N", score: "-7" },
      "constraint colocation add a with b score=-7",
    ],
    [
      "colocation",
      { resource: "a", with: "b", strength: "-INFINITY" },
      "constraint colocation add a with b score=-INFINITY",
    ],
    [
      "order",
      {
        first: "a",
        "first-action": "promote",
        second: "b",
        "then-action": "start",
        kind: "Optional",
      },
      "constraint order promote a then start b kind=Optional",
    ],
    ["colocation", { resource: "a", with: "b", strength: "INFINITY", score: "50" }, undefined],
    ["operation-defaults", { "meta.timeout": "1min" }, "resource op defaults update timeout=1min"],
    [
      "properties",
      { "property.no-quorum-policy": "freeze" },
      "property set no-quorum-policy=freeze",
    ],
  ])("%s with %j", async (form, edits, command) => {
    expect(await send(form, edits)).toBe(command);
  });
});

test.each([
  ["property set stonith-enabled=off", "turns fencing off"],
  ["property set fencing-enabled=0", "turns fencing off"],
  ["--yes stonith confirm node2", "tells the cluster that node2 is off"],
  ["stonith fence node1", "which serves this page"],
])(
  "'%s' looks dangerous, and the browser asks for a second confirmation",
  async (command, words) => {
    const { html } = await visit("/ui/dry-run", { command });
    expect(html).toContain(words);
    const fields = { command, plan: /name="plan" value="(\w+)"/.exec(html)![1]! };
    expect(html).toMatch(/<input type="checkbox" name="understood"[^>]* required/);
    // A script that sends only the fields of 0.2.0 works as well.
    expect((await visit("/ui/do", { ...fields, key: "1" })).status).toBe(200);
    expect((await visit("/ui/do", { ...fields, key: "2", understood: "yes" })).status).toBe(200);
  },
);

test("in the picture a resource stands to the right of what it starts after, also with a loop of links", async () => {
  const dependencies = new Dependencies(
    await describeConfiguration(cluster.cib, cluster.env.agents),
  );
  const { boxes, links } = dependencies.picture(dependencies.connected("web"));
  const x = Object.fromEntries(boxes.map((box) => [box.id, box.x]));
  expect([x["odd"]! < x["shop"]!, x["shop"]! < x["a"]!, x["a"] === x["b"]]).toEqual([
    true,
    true,
    true,
  ]);
  expect(links.map(({ from, kind, to }) => `${from} ${kind} ${to}`).sort()).toEqual([
    "a apart odd",
    "odd order shop",
    "shop order a",
    "shop together a",
    "shop together b",
  ]);
});

describe("a large cluster", () => {
  beforeEach(() => {
    facts.resources = Array.from({ length: 500 }, (_, i) =>
      resource({ id: `r${i}`, parents: [`g${Math.floor(i / 5)}`] }),
    );
  });

  test("has its groups folded, until one is unfolded or searched for", async () => {
    const members = async (query: string) =>
      (await visit(`/ui/resources?${query}`)).html.match(/(?<=resources\/)r\d+/g);
    expect(await members("")).toBeNull();
    expect(await members("open=g1")).toEqual(["r5", "r6", "r7", "r8", "r9"]);
    expect(await members("find=r499")).toEqual(["r499"]);
  });

  test("folds the long list of a dry run's steps", async () => {
    const steps = facts.resources.map(({ id }) => ({
      action: "stop",
      resource: id,
      node: "node1",
    }));
    prediction = {
      forecast: { steps, outages: [], placement: [], warnings: [], unknowns: [] },
      configuration: [],
    };
    const { html } = await visit("/ui/dry-run", { command: "node standby node1" });
    expect(html).toMatch(
      /stop r14 on.*<details>.*485 more.*stop r15 on.*stop r499 on.*<\/details>/s,
    );
  });

  test("names the lost node in a failover, and the 40 stopped resources once", async () => {
    facts.nodes.push({ ...facts.nodes[0]!, name: "node2", state: "offline" });
    for (const each of facts.resources.slice(-40))
      Object.assign(each, { instances: [], serving: false });
    const { html } = await visit("/");
    expect(html).toContain("<h1>node2 is offline</h1>");
    expect(html.match(/is not running/g)).toHaveLength(1);
    expect(html).toContain("The same finding for 39 more");
  });
});

const REFUSED = {
  ok: false,
  exitCode: 2,
  error: "not started",
  steps: [],
  messages: [],
  gate: { refusals: [{ code: "english", values: { text: MARKUP } }], questions: [], warnings: [] },
};

test("a button shows the gate's objection, and overrides it only on request", async () => {
  const wish = { verb: "move", subject: "shop", node: "node2" };
  ordered = REFUSED;
  const { html } = await visit("/ui/order", wish);
  expect(html).toMatch(/shop will move to node2.*This can do harm.*name="force"/s);
  expect(html).not.toContain("<script>x()");
  expect(orders.at(-1)).toBe("muster move shop node2 --dry-run --force --json");
  const plan = /name="plan" value="(\w+)"/.exec(html)![1]!;
  for (const fields of [
    { key: "1" },
    { key: "1" },
    { key: "2", force: "yes" },
    { key: "3", plan: "outdated" },
  ]) {
    await visit("/ui/order/do", { ...wish, plan, ...fields });
    await visit(`/ui/order/outcome?${new URLSearchParams({ ...wish, key: fields.key })}`);
  }
  expect(orders.filter((line) => !line.includes("--dry-run"))).toEqual([
    "muster move shop node2 --yes --json",
    "muster move shop node2 --force --yes --json",
  ]);
});

test("a button runs nothing but a daily command, with no option of the caller's", async () => {
  for (const wish of [
    { verb: "sync", subject: "shop" },
    { verb: "maintenance", subject: "--all" },
    { verb: "move", subject: "shop", node: "--force" },
  ])
    expect((await visit("/ui/order", wish)).status).toBe(400);
  expect((await visit("/ui/order", { verb: "reload", subject: "shop" })).status).toBe(403);
  expect(orders).toEqual([]);
});
