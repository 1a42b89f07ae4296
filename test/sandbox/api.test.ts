/** The API on a real cluster. MUSTER_API_CALLS=200 goes on reading until so many answers were checked. */
import { expect, test } from "bun:test";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type {
  Forecast,
  Outcome,
  Overview,
  ProblemBody,
} from "../../internal/reports/status/mod.ts";
import type { Cluster } from "../harness/cluster.ts";
import { type OpenApi, OpenApiClient } from "../harness/openapi-client.ts";
import { until, withCluster } from "../harness/sandbox-fixture.ts";
import { siteOn } from "../harness/site.ts";

const SECRET = "kept-from-ann";
const MARKUP = `<b a="1">&amp;'\\ 中\nline`;
const SECTIONS = [
  "resources",
  "resource-defaults",
  "operation-defaults",
  "fence-devices",
  "fencing-levels",
  "properties",
  "tags",
  "corosync",
];
const READS: [string, Record<string, string>][] = [
  ...[
    "getCluster",
    "listNodes",
    "getNode",
    "listResources",
    "getResource",
    "explainResource",
    "listConstraints",
    "getFencing",
    "getQuorum",
    "getHistory",
    "getTimeline",
    "whatIf",
    "getCib",
    "getMetrics",
  ].map((name): [string, Record<string, string>] => [
    name,
    { name: "node1", id: "web", event: "node-dies", subject: "node2" },
  ]),
  ...SECTIONS.map((section): [string, Record<string, string>] => ["getConfiguration", { section }]),
];

function pcs(
  client: OpenApiClient,
  line: string,
  more: object = {},
  headers: object = {},
): Promise<Outcome & ProblemBody> {
  const [noun = "", verb = "", ...words] = line.split(" ");
  return client.call("runPcs", { noun, verb, ...headers }, { arguments: words, ...more });
}

async function must(...call: Parameters<typeof pcs>): Promise<Outcome> {
  const outcome = await pcs(...call);
  expect(outcome.cause).toBeUndefined();
  return outcome;
}

async function makesAndMoves(admin: OpenApiClient): Promise<void> {
  const runsOn = async (node: string): Promise<void> =>
    expect(await admin.call<object>("getResource", { id: "web" })).toMatchObject([
      { instances: [{ node, state: "started" }] },
    ]);
  await must(admin, "stonith create power fence_sandbox pcmk_host_list=node1,node2");
  await must(admin, "resource defaults update resource-stickiness=100");
  const create = `resource create web ocf:pacemaker:Dummy passwd=${SECRET}`;
  for (const _ of ["first", "retry"])
    await must(admin, create, { options: { wait: 120 } }, { "Idempotency-Key": "k" });
  expect(await pcs(admin, create)).toMatchObject({
    layer: "pcs",
    cause: expect.stringContaining("already exists"),
  });
  await runsOn("node2");
  const { prediction } = await must(admin, "resource move web node1", { dryRun: true });
  expect(prediction?.forecast?.outages).toMatchObject([
    { resource: "web", from: "node2", to: "node1" },
  ]);
  expect(
    (await admin.call<Forecast>("whatIf", { event: "link-cut", subject: "node2" })).outages,
  ).toMatchObject([{ resource: "web", to: "node1" }]);
  await runsOn("node2");
  await must(admin, "resource move web node1");
  await runsOn("node1");
  await must(admin, "resource cleanup web", { dryRun: true });
}

async function keepsText(admin: OpenApiClient, cluster: Cluster): Promise<void> {
  await must(admin, "node attribute", { arguments: ["node1", `note=${MARKUP}`] });
  expect(JSON.stringify(await admin.call("getCib"))).toContain(
    `"@value":${JSON.stringify(MARKUP)}`,
  );
  const metrics = await admin.call<string>("getMetrics");
  expect(metrics).toContain(
    `node_attributes{name="note",node="node1",value=${JSON.stringify(MARKUP)}} 1`,
  );
  expect(metrics).toContain(
    'resources{agent="ocf:pacemaker:Dummy",clone="",group="",managed="true",node="node1",resource="web",role="started",status="active"} 1',
  );
  for (const kind of ["pair-without-delay", "no-alert"])
    cluster.exec("node1", "muster", "check", "--acknowledge", kind);
  expect(cluster.exec("node1", "muster", "check", "--quiet", "--timeout", "90").output).toBe("");
  expect(cluster.exec("node1", "muster", "top").output).toMatch(/All is well.*\nweb +started/s);
}

async function namesNoFile(admin: OpenApiClient, cluster: Cluster): Promise<void> {
  const file = join(cluster.dir, "cib.xml");
  expect((await pcs(admin, `cluster cib ${file}`)).cause).toContain("may not refer to a file");
  expect(existsSync(file)).toBe(false);
  const { output } = await must(admin, "cluster cib");
  writeFileSync(file, output);
  for (const dryRun of [true, false])
    expect((await pcs(admin, `cluster cib-push ${file}`, { dryRun })).cause).toContain(
      "may not refer to a file",
    );
  await must(admin, "cluster cib-push sent", {
    files: { sent: output },
    options: { config: true },
  });
  writeFileSync(join(cluster.dir, "bin/no-agent"), `#!/bin/sh\ntouch ${file}.ran\n`, {
    mode: 0o700,
  });
  expect((await pcs(admin, "stonith describe no-agent")).status).toBe(422);
  expect(existsSync(`${file}.ran`)).toBe(false);
}

async function heedsAcls(
  admin: OpenApiClient,
  ann: OpenApiClient,
  cluster: Cluster,
): Promise<void> {
  await must(admin, "acl enable");
  expect(await ann.call<object>("getCluster")).toMatchObject({ engine: "hidden", resources: [] });
  await must(admin, "acl role create looking read xpath /cib deny xpath //nvpair[@name='passwd']");
  await must(admin, "acl user create ann looking");
  expect(JSON.stringify(await admin.call("getCib"))).toContain(SECRET);
  for (const name of [
    "getCib",
    "getCluster",
    "getConfiguration",
    "getTimeline",
    "explainResource",
  ]) {
    const answer = JSON.stringify(await ann.call(name, { section: "resources", id: "web" }));
    expect([name, answer.includes('"web"'), answer.includes(SECRET)]).toEqual([name, true, false]);
  }
  const before = cluster.configuration("node1");
  for (const line of [
    "resource disable web",
    "acl disable",
    "stonith fence node2",
    "resource debug-stop web",
    "config checkpoint view 1",
  ]) {
    expect([line, await pcs(ann, line)]).toMatchObject([line, { status: 403 }]);
  }
  expect(cluster.configuration("node1")).toBe(before);
}

async function trustsNoFrozenRing(admin: OpenApiClient, cluster: Cluster): Promise<void> {
  // Alone, so that nobody fences it meanwhile.
  cluster.sandbox("kill", "node2");
  process.kill(cluster.pid("node1", "ring")!, "SIGSTOP");
  expect(await admin.call<Overview>("getCluster")).toMatchObject({
    health: "critical",
    findings: [{ kind: "silent" }],
    nodes: [],
  });
}

async function answersWhenStopped(admin: OpenApiClient, cluster: Cluster): Promise<void> {
  for (const node of ["node2", "node1"]) cluster.sandbox("kill", node);
  expect((await admin.call<Overview>("getCluster")).findings).toMatchObject([{ kind: "stopped" }]);
  for (const name of ["listNodes", "listConstraints"])
    expect(await admin.call<object>(name)).toMatchObject({ status: 503, layer: "engine" });
  await until("the metrics say so", 60_000, async () =>
    (await admin.call<string>("getMetrics")).includes('scrape_success{collector="pacemaker"} 0'),
  );
}

test(
  "a client that has only the document manages a cluster",
  () =>
    withCluster({ nodes: 2, net: 141 }, async (cluster) => {
      using site = siteOn(cluster, "node1");
      const document = (await (await site.app.request("/api/openapi.json")).json()) as OpenApi;
      const logIn = async (username: string): Promise<OpenApiClient> => {
        const client = new OpenApiClient(document, site.app.request);
        client.token = (
          await client.call<{ token: string }>("createToken", {}, { username, password: "right" })
        ).token;
        return client;
      };
      const admin = await logIn("hacluster");
      await makesAndMoves(admin);
      await keepsText(admin, cluster);
      do {
        for (const read of READS)
          expect([read, (await admin.call<ProblemBody>(...read)).cause]).toEqual([
            read,
            undefined as never,
          ]);
      } while (admin.calls < Number(process.env["MUSTER_API_CALLS"]));
      await namesNoFile(admin, cluster);
      await heedsAcls(admin, await logIn("ann"), cluster);
      await trustsNoFrozenRing(admin, cluster);
      await answersWhenStopped(admin, cluster);
    }),
  600_000,
);
