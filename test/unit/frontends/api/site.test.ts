/** Who may use the page and the API, on a machine that only records. */
import { beforeEach, describe, expect, test } from "bun:test";
import { EventEmitter, on } from "node:events";
import { Validator } from "@seriousme/openapi-schema-validator";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { metricsApp, pcsdApp, siteRoutes } from "../../../../internal/frontends/api/mod.ts";
import { type Facts, judge, type Outcome } from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts, resource } from "../../../harness/overview.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

type Headers = Record<string, string>;
const OWN = { host: "node1:2224", origin: "https://node1:2224" };
const as = (user: string): Headers => ({ authorization: `Bearer ${user}` });

let machine: ReturnType<typeof madeUpMachine>;
let app: ReturnType<typeof pcsdApp>;
let facts: Facts;
let changes: EventEmitter;
let outcome: Outcome;
let asked: { argv: string[]; dryRun: boolean }[];
let nowMs: number;

beforeEach(() => {
  machine = madeUpMachine();
  [facts, changes, asked, nowMs] = [madeUpFacts(), new EventEmitter().setMaxListeners(0), [], 0];
  outcome = { output: "", messages: "", prediction: null };
  const { world } = machine;
  world.nowMs = () => nowMs;
  world.follow = async function* (environment) {
    machine.environments.push(environment);
    const later = on(changes, "change");
    yield JSON.stringify(judge(facts));
    for await (const [next] of later) yield JSON.stringify(judge(next));
  };
  world.run = async ([, , question], stdin, environment) => {
    machine.environments.push(environment);
    asked.push(JSON.parse(stdin));
    const settings = { resources: [], constraints: [] };
    const answer = question === "pcs" ? outcome : question === "settings" ? settings : [];
    return { code: 0, stdout: JSON.stringify(answer), stderr: "" };
  };
  for (const user of ["ann", "hacluster"]) world.tokens.add(user, user, 0);
  app = pcsdApp(world, false);
});

async function get(path: string, headers: Headers): Promise<Response> {
  return app.request(path, { headers });
}

async function post(
  path: string,
  headers: Headers,
  input: object = {},
  address = "a",
): Promise<Response> {
  const body = path.startsWith("/ui/")
    ? new URLSearchParams(input as Headers)
    : JSON.stringify(input);
  return app.request(path, { method: "POST", headers, body }, { address });
}

function logIn(password = "right", address = "a", back = "/"): Promise<Response> {
  return post("/ui/login", OWN, { username: "ann", password, back }, address);
}

async function session(): Promise<Headers> {
  return { ...OWN, cookie: (await logIn()).headers.get("set-cookie")!.split(";")[0]! };
}

function grant(...allow: string[]): void {
  machine.disk.writeAtomic(
    "/settings",
    JSON.stringify({ permissions: { local_cluster: [{ type: "user", name: "ann", allow }] } }),
    0o644,
  );
}

async function statusesOf(rights: string[], headers: Headers): Promise<number[]> {
  const answers = [...siteRoutes]
    .filter(([, { right }]) => rights.includes(right))
    .map(([path, { dialect }]) =>
      app.request(path.replace(/[{}]/g, ""), { method: dialect.methods[0]!, headers }),
    );
  return [...new Set((await Promise.all(answers)).map(({ status }) => status))];
}

async function stream(
  headers: Headers,
): Promise<{ next(): Promise<string>; cancel(): Promise<void> }> {
  const reader = (await get("/api/v1/events", headers)).body!.getReader();
  return {
    next: async () => new TextDecoder().decode((await reader.read()).value),
    cancel: () => reader.cancel(),
  };
}

test("the OpenAPI document passes a validator", async () => {
  const validator = new Validator();
  expect(
    await validator.validate(Object(await (await get("/api/openapi.json", {})).json())),
  ).toEqual({
    valid: true,
  });
  expect(validator.version).toBe("3.1");
});

test("the OpenAPI document tells which requests need a body", async () => {
  const { paths } = Object(await (await get("/api/openapi.json", {})).json());
  expect(paths["/api/v1/tokens"].post.requestBody.required).toBe(true);
  expect(paths["/api/v1/pcs/{noun}/{verb}"].post.requestBody.required).toBe(false);
});

describe("refused", () => {
  test.each<[string, Headers]>([
    ["no cookie", {}],
    ["a forged cookie", { cookie: "__Host-muster=ann" }],
    ["a forged token", as("eve")],
    ["a forged peer", { "x-muster-peer": "root" }],
  ])("%s, on every route", async (_, headers) => {
    expect(await statusesOf(["member", "read"], { ...OWN, ...headers })).toEqual([401]);
    expect(machine.environments).toEqual([]);
  });

  test.each<Headers>([
    { origin: "https://other.example" },
    { origin: "https://node1:8443" },
    { origin: "http://node1:2224" },
    { origin: "null" },
    { "sec-fetch-site": "same-site", "sec-fetch-dest": "script" },
  ])("another site, on every route: %j", async (headers) => {
    expect(
      await statusesOf(["anybody", "member", "read"], { ...(await session()), ...headers }),
    ).toEqual([403]);
  });

  test("a session's POST that names no origin, and a session on the routes of pcs", async () => {
    const { origin: _, ...headers } = await session();
    expect((await post("/api/v1/pcs/node/standby", headers)).status).toBe(403);
    expect((await get("/remote/cluster_stop", headers)).status).toBe(401);
  });

  test("a user without rights, and a read-only user who writes", async () => {
    grant();
    expect(await statusesOf(["read"], as("ann"))).toEqual([403]);
    grant("read");
    for (const verb of [
      "node/standby",
      "cluster/cib-push",
      "acl/disable",
      "cluster/destroy",
      "new/verb",
    ])
      expect((await post(`/api/v1/pcs/${verb}`, as("ann"))).status).toBe(403);
    expect(
      (await post("/ui/do", await session(), { command: "node standby", plan: "p", key: "k" }))
        .status,
    ).toBe(403);
    expect(asked).toEqual([]);
    expect((await post("/api/v1/pcs/resource/config", as("ann"))).status).toBe(200);
    expect(await (await get("/ui/nodes/node1", as("ann"))).text()).not.toContain("/ui/dry-run");
    expect(machine.environments).toEqual(
      Array(2).fill({ CIB_user: "ann", CIB_user_groups: "haclient" }),
    );
  });

  test.each<[string, object]>([
    ["resource/config", { options: { f: "cib.xml" } }],
    ["quorum/config", { options: { corosync_c: "a" } }],
    ["status/status", { options: { deb: true } }],
    ["status/status", { options: { node: true } }],
    ["resource/cleanup", { arguments: ["--output-to=a"] }],
    ["cluster/cib-push", { arguments: ["a", "diff-against=b"] }],
    ["config/backup", {}],
    ["node/standby", { dry_run: true }],
    ["stonith/update", { arguments: ["ipmi", "password=gr\udcfcn"] }],
    ["cluster/cib-push", { arguments: ["a"], files: { a: "gr\udcfcn" } }],
    ["node/standby?dryRun=true", {}],
    ["node/standby", { arguments: Array(Limits.pcsdCommandWords + 1).fill("a") }],
  ])("a file, or a command that is not as meant: %s", async (verb, input) => {
    expect(await (await post(`/api/v1/pcs/${verb}`, as("hacluster"), input)).json()).toMatchObject({
      status: 400,
      layer: "request",
    });
    expect(asked).toEqual([]);
  });

  test.each([
    ["/ui/login", {}],
    ["/api/v1/tokens", {}],
    ["/api/v1/pcs/node/standby", as("hacluster")],
  ])("a body of 100 MB, unread: %s", async (path, headers) => {
    let sent = 0;
    const body = new ReadableStream({
      pull: (source) => (sent++ < 100 ? source.enqueue(new Uint8Array(1e6)) : source.close()),
    });
    expect((await app.request(path, { method: "POST", headers, body })).status).toBe(413);
    expect(sent).toBeLessThan(20);
  });

  test("10,000 log-ins: few reach PAM, and nobody else is locked out", async () => {
    const guess = { username: "ann", password: "wrong" };
    const answers = await Promise.all(
      Array.from({ length: 10_000 }, () => post("/api/v1/tokens", {}, guess)),
    );
    expect(answers.filter(({ status }) => status === 429)).toHaveLength(
      10_000 - Limits.pcsdWrongPasswords,
    );
    expect(machine.logged).toHaveLength(Limits.pcsdWrongPasswords);
    expect([(await logIn()).status, (await logIn("right", "b")).status]).toEqual([429, 303]);
    nowMs += 60_000;
    expect((await logIn()).status).toBe(303);
  });

  test("a sandbox's link on a node; all but the metrics on their port; a revoked token", async () => {
    expect((await get("/ui/enter?ticket=", {})).headers.has("set-cookie")).toBe(false);
    expect(
      (await metricsApp(machine.world).request("/api/v1/cib", { headers: as("ann") })).status,
    ).toBe(404);
    await post("/api/v1/tokens/revoke", as("ann"));
    expect((await get("/", as("ann"))).status).toBe(401);
  });
});

describe("a session", () => {
  test.each(["//other.example", "/\\other.example", "/ui/\r\nx: y"])(
    "has a secure cookie, and does not lead to %j",
    async (back) => {
      const { headers } = await logIn("right", "a", back);
      expect(headers.get("set-cookie")).toMatch(/^__Host-.*HttpOnly; Secure; SameSite=Lax/);
      expect(headers.get("location")).toBe("/");
    },
  );

  test.each<[string, (headers: Headers) => unknown]>([
    ["log-out", (headers) => post("/ui/logout", headers)],
    ["leaving the group", () => Object.assign(machine.groups, { ann: [] })],
    ["time", () => (nowMs += Limits.pcsdSessionMinutes.idle * 60_001)],
    [
      "too many newer ones",
      async () => {
        for (let i = 0; i < Limits.pcsdSessionsOfUser; i++) await logIn();
      },
    ],
  ])("and its events end by %s", async (_, end) => {
    const headers = await session();
    const events = await stream(headers);
    expect(await events.next()).toContain("event: state");
    await end(headers);
    changes.emit("change", { ...facts, quorate: false });
    expect(await events.next()).toBe("");
    expect((await get("/", headers)).status).toBe(401);
  });
});

describe("events", () => {
  test("resume after an id, or begin anew where it is too old or foreign", async () => {
    const events = await stream(as("ann"));
    const id = /id: (.*)/.exec(await events.next())![1]!;
    const after = async (last: string): Promise<string> =>
      (await stream({ ...as("ann"), "last-event-id": last })).next();
    changes.emit("change", { ...facts, resources: [] });
    const change = await events.next();
    expect(change).toContain('"gone":{"nodes":[],"resources":["web"]}');
    expect(await after(id)).toBe(change);
    expect(await after("other.0")).toContain("event: state");
    changes.emit("change", {
      ...facts,
      resources: [resource({ description: "x".repeat(Limits.pcsdEventCharacters) })],
    });
    await events.next();
    expect((await after(id)).slice(0, 50)).toContain("event: state");
  });

  test("a user's streams share one process, up to a limit", async () => {
    const all = await Promise.all(
      Array.from({ length: Limits.pcsdStreams.user }, () => stream(as("ann"))),
    );
    expect(machine.environments).toHaveLength(1);
    expect((await get("/api/v1/events", as("ann"))).status).toBe(503);
    expect((await get("/api/v1/events", as("hacluster"))).status).toBe(200);
    await all[0]!.cancel();
    expect((await get("/api/v1/events", as("ann"))).status).toBe(200);
  });
});

test("only so many users are followed; one who no longer watches makes room", async () => {
  const users = Array.from({ length: Limits.pcsdWatchingUsers }, (_, i) => `user${i}`);
  for (const user of users) {
    machine.groups[user] = ["haclient"];
    machine.world.tokens.add(user, user, 0);
  }
  const all = await Promise.all(users.map((user) => stream(as(user))));
  expect((await get("/", as("ann"))).status).toBe(503);
  await all[0]!.cancel();
  expect((await get("/", as("ann"))).status).toBe(200);
});

test("a key for retries belongs to one user and one command, until too many follow", async () => {
  const send = async (user: string, key: number, verb: string): Promise<number> =>
    (await post(`/api/v1/pcs/node/${verb}`, { ...as(user), "idempotency-key": String(key) }))
      .status;
  for (let key = 0; key < Limits.pcsdRetryKeys; key++) await send("ann", key, "standby");
  expect(await send("ann", 0, "unstandby")).toBe(409);
  expect(await send("hacluster", 0, "unstandby")).toBe(200);
  expect(await send("ann", 0, "unstandby")).toBe(200);
});

describe("the page", () => {
  test.each(["/ui/login", "/ui/logout", "/ui/dry-run", "/ui/do"])(
    "a bookmark of the form's target %s leads to the first screen",
    async (path) => {
      const answer = await get(`${path}?command=node+standby`, as("ann"));
      expect([answer.status, answer.headers.get("location"), asked]).toEqual([303, "/", []]);
    },
  );

  test("shows names and agent output full of markup as text", async () => {
    const text = `"'></title></pre><script>x()</script><img src=x onerror=x()>`;
    facts = madeUpFacts(text);
    facts.resources = [resource({ id: text, agent: text, description: text, parents: [text] })];
    facts.failures = [
      {
        resource: text,
        node: text,
        action: text,
        result: text,
        reason: text,
        at: 1e30,
        intervalMs: 0,
        durationMs: 0,
      },
    ];
    outcome.messages = text;
    const name = encodeURIComponent(text);
    const pages = [
      "/",
      `/ui/nodes/${name}`,
      `/ui/nodes/x${name}`,
      `/ui/resources/${name}`,
      "/ui/fencing",
      "/ui/what-if",
    ].map((path) => get(path, as("ann")));
    for (const page of await Promise.all([
      ...pages,
      post("/ui/dry-run", as("ann"), { command: `node ${text}"` }),
    ])) {
      const html = await page.text();
      expect(html).toContain("&lt;script&gt;");
      expect(html).not.toMatch(/<script>|<img src=x|"'>/);
      expect(page.headers.get("content-security-policy")).toStartWith(
        "default-src 'none'; script-src 'self';",
      );
    }
  });

  test("stays under 100 KB with its assets for 5,000 resources on 32 nodes, and puts trouble first", async () => {
    facts.nodes = Array.from({ length: 32 }, (_, i) => ({ ...facts.nodes[0]!, name: `node${i}` }));
    const instances = facts.nodes.map(({ name }) => ({ node: name, state: "started" as const }));
    facts.resources = Array.from({ length: 5_000 }, (_, i) =>
      resource({ id: `r${i}`, ...(i < 60 && { instances }) }),
    );
    facts.resources.push(resource({ id: "last", instances: [], serving: false }));
    facts.services = facts.resources.map(({ id, serving, instances: own }) => ({
      name: id,
      kind: "cloned",
      state: serving ? "running" : "down",
      nodes: own.map(({ node }) => node),
      servesOn: own.map(({ node }) => node),
      promoted: [],
      addresses: [],
      resources: [id],
      needs: [],
      managed: true,
    }));
    for (const [page, first] of [
      ["/", '<tbody><tr data-service="last">'],
      ["/ui/resources", '<tbody><tr><th scope="row"><a href="/ui/resources/last"'],
    ]) {
      const texts = await Promise.all(
        [page!, "/ui/assets/page.css", "/ui/assets/live.js"].map(async (path) =>
          (await get(path, as("ann"))).text(),
        ),
      );
      expect(Buffer.byteLength(texts.join())).toBeLessThan(100_000);
      expect(texts[0]).toContain(first!);
    }
  });

  test("speaks the browser's language", async () => {
    expect(
      await (await get("/", { ...as("ann"), "accept-language": "de,zh-CN;q=0.9,en;q=0.8" })).text(),
    ).toContain("<h1>一切正常");
  });

  const lost = { resource: "web", part: "service", from: "node1", to: null, duration: null };
  test.each<[string, object, string[], number]>([
    ["another outage", { outages: [lost] }, [], 409],
    ["another warning", { warnings: ["node1 is up"] }, [], 409],
    ["more to delete", {}, ['-   <primitive id="new"/>'], 409],
    ["a later end of a ban", {}, ['+   <date_expression end="2030-01-01"/>'], 200],
  ])("the same steps with %s", async (key, news, configuration, status) => {
    const command = "pcs stonith fence node1";
    const forecast = { steps: [], outages: [], placement: [], warnings: [], unknowns: [] };
    const shown = { configuration: [], files: [], effects: [], unknowns: [], forecast };
    outcome.prediction = shown;
    const html = await (await post("/ui/dry-run", as("ann"), { command })).text();
    const plan = /name="plan" value="(\w+)"/.exec(html)![1];
    outcome.prediction = { ...shown, configuration, forecast: { ...forecast, ...news } };
    expect((await post("/ui/do", as("ann"), { command, plan, key })).status).toBe(status);
  });

  test("makes a change once, and only as its dry run foretold", async () => {
    const command = `pcs node attribute node1 'a=b c' "d=\\"e"`;
    const html = await (await post("/ui/dry-run", as("ann"), { command })).text();
    const plan = /name="plan" value="(\w+)"/.exec(html)![1];
    const doIt = async (key: string): Promise<number> =>
      (await post("/ui/do", as("ann"), { command, plan, key })).status;
    expect(await Promise.all([doIt("k"), doIt("k")])).toEqual([200, 200]);
    const steps = [{ action: "stop", resource: "web", node: "node1", anyway: false }];
    outcome.prediction = {
      configuration: [],
      files: [],
      effects: [],
      unknowns: [],
      forecast: { steps, outages: [], placement: [], warnings: [], unknowns: [] },
    };
    expect(await doIt("later")).toBe(409);
    expect(asked.filter(({ dryRun }) => !dryRun)).toMatchObject([
      { argv: ["node", "attribute", "node1", "a=b c", 'd="e'] },
    ]);
  });
});

test.each([
  ["property/set", "enable-acl=false", 403],
  ["property/unset", "enable-acl", 403],
  ["cluster/cib-push", "new.xml", 403],
  ["property/set", "maintenance-mode=true", 200],
  ["property/config", "enable-acl", 200],
])("without the right grant, %s %s gets %d", async (verb, word, status) => {
  const send = () => post(`/api/v1/pcs/${verb}`, as("ann"), { arguments: [word] });
  expect((await send()).status).toBe(200);
  grant("write");
  expect((await send()).status).toBe(status);
});

test.each([
  ["constraint/location", ["config"], 200],
  ["constraint/location", [], 200],
  ["resource/op", ["defaults", "config"], 200],
  ["node/attribute", [], 200],
  ["node/attribute", ["a", "b=c"], 403],
  ["node/standby", [], 403],
  ["constraint/location", ["web", "prefers", "a"], 403],
])("with the right read, %s %j gets %d", async (verb, words, status) => {
  grant("read");
  expect((await post(`/api/v1/pcs/${verb}`, as("ann"), { arguments: words })).status).toBe(status);
});

test("a password that could not be checked does not count as wrong", async () => {
  const { login } = machine.world;
  machine.world.login = () => Promise.reject(new Error("busy"));
  for (let i = 0; i < Limits.pcsdWrongPasswords; i++) await logIn();
  machine.world.login = login;
  expect((await logIn()).status).toBe(303);
});

test("a mistaken path to a command is not answered with 200, however the caller is known", async () => {
  const cookie = { cookie: "token=ann" };
  expect((await post("/api/v1/pcs/stonith/history/cleanup", cookie)).status).toBe(404);
  const ofPcs = await post("/api/v1/no-such-command/v1", cookie);
  expect(await ofPcs.json()).toMatchObject({ status: "unknown_cmd" });
});

describe("behind a proxy that passes Host without its port", () => {
  const logInFrom = (origin: string, more: Headers = {}) =>
    post(
      "/ui/login",
      { host: "node1", origin, ...more },
      { username: "ann", password: "right", back: "/" },
    );

  test("the page's own forms work", async () => {
    expect((await logInFrom(OWN.origin)).status).toBe(303);
    expect((await logInFrom(OWN.origin, { "sec-fetch-site": "same-origin" })).status).toBe(303);
  });

  test("those of another host, or another port of this one, do not", async () => {
    expect((await logInFrom("https://node2:2224")).status).toBe(403);
    const neighbour = { "sec-fetch-site": "same-site", "sec-fetch-dest": "document" };
    expect((await logInFrom("https://node1:8443", neighbour)).status).toBe(403);
  });
});

test.each(["/api/v1/cluster", "/remote/status", "/"])(
  "401 of %s names the scheme",
  async (path) => {
    const { status, headers } = await get(path, {});
    expect([status, headers.get("www-authenticate")]).toEqual([401, 'Bearer realm="muster"']);
  },
);

test.each([
  ["POST", "/api/v1/cluster", "GET, HEAD"],
  ["GET", "/api/v1/tokens", "POST"],
  ["DELETE", "/metrics", "GET, HEAD"],
])("%s %s is a wrong method", async (method, path, allowed) => {
  const { status, headers } = await app.request(path, { method, headers: as("ann") });
  expect([status, headers.get("allow")]).toEqual([405, allowed]);
});
