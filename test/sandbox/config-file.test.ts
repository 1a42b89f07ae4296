/** `muster export`, `diff` and `apply` on a running cluster, by command and through the API. */
import { expect, test } from "bun:test";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "../harness/cluster.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";
import { siteOn } from "../harness/site.ts";

const FILE = `resource-defaults: {resource-stickiness: 100}
resources:
  power: {agent: stonith:fence_sandbox, parameters: {pcmk_host_list: "node1,node2"}}
  shop:
    group:
      disk: {agent: ocf:pacemaker:Dummy}
      web: {agent: ocf:pacemaker:Dummy}
  mail: {agent: ocf:pacemaker:Dummy, parameters: {envfile: /dev/null}}
`;
const LONELY = (id: string) => `resources: {${id}: {agent: ocf:pacemaker:Dummy}}`;

let files = 0;

function run(cluster: Cluster, verb: string, text: string, ...options: string[]) {
  const path = join(cluster.dir, `file-${files++}.yaml`);
  writeFileSync(path, text);
  return cluster.execAsync("node1", "muster", verb, path, ...options);
}

/** The number of each resource's last start, stop or probe, on each node. */
function lastCalls(cluster: Cluster): string[] {
  const { output } = cluster.exec("node1", "cibadmin", "-Q", "--scope", "status");
  return [...output.matchAll(/id="(\w+)_last_0".*?on_node="(\w+)".*?call-id="(\d+)"/g)].map(
    (match) => match.slice(1).join(" "),
  );
}

async function firstApply(cluster: Cluster): Promise<void> {
  expect((await run(cluster, "diff", FILE)).code).toBe(2);
  expect((await run(cluster, "apply", FILE, "--yes", "--prune=no")).output).toContain(
    "takes no value",
  );
  const unasked = await run(cluster, "apply", FILE);
  expect([unasked.code, unasked.output]).toEqual([1, expect.stringContaining("add --yes")]);
  const first = await run(cluster, "apply", FILE, "--yes", "--wait");
  expect([first.code, first.output]).toEqual([0, expect.stringContaining("start web on node")]);
  const stored = cluster.configuration("node1");
  expect((await run(cluster, "apply", FILE, "--yes", "--prune")).output).toStartWith("No changes");
  expect(cluster.configuration("node1")).toBe(stored);
  expect(
    (await run(cluster, "diff", cluster.exec("node2", "muster", "export").output, "--prune")).code,
  ).toBe(0);
}

async function changeBesideStandby(cluster: Cluster): Promise<void> {
  cluster.exec("node2", "pcs", "node", "standby", "node2", "--wait");
  const before = lastCalls(cluster);
  const edited = FILE.replace("envfile: /dev/null", `state: ${join(cluster.dir, "mail.state")}`);
  const { code, output } = await run(
    cluster,
    "apply",
    edited,
    "--yes",
    "--wait",
    "--prune",
    "--json",
  );
  const steps = JSON.parse(output).forecast.steps.map(
    (step: Record<string, string>) => `${step["action"]} ${step["resource"]}`,
  );
  expect([code, steps]).toEqual([0, ["stop mail", "start mail"]]);
  expect(lastCalls(cluster).filter((call) => !before.includes(call))).toEqual([
    expect.stringMatching(/^mail node1/),
  ]);
  expect(cluster.configuration("node1")).toContain('name="standby" value="on"');
}

async function twoAtOnce(cluster: Cluster): Promise<void> {
  const ids = ["one", "two"];
  const results = await Promise.all(ids.map((id) => run(cluster, "apply", LONELY(id), "--yes")));
  for (const [i, id] of ids.entries()) {
    const isThere = cluster.configuration("node2").includes(`id="${id}"`);
    expect([id, results[i]!.code]).toEqual([id, isThere ? 0 : 3]);
  }
  const { version } = JSON.parse((await run(cluster, "diff", LONELY("three"), "--json")).output);
  cluster.exec("node2", "pcs", "node", "unstandby", "node2");
  expect(
    (await run(cluster, "apply", LONELY("three"), "--yes", "--if-version", version)).code,
  ).toBe(3);
}

async function prune(cluster: Cluster): Promise<void> {
  const less = FILE.replace(/ {2}shop:.*web: .*?\n/s, "");
  cluster.exec("node1", "pcs", "resource", "unmanage", "web");
  const stored = cluster.configuration("node1");
  const refused = await run(cluster, "apply", less, "--yes", "--prune");
  expect([refused.code, refused.output]).toEqual([1, expect.stringContaining("Cannot stop")]);
  expect(cluster.configuration("node1")).toBe(stored);
  cluster.exec("node1", "pcs", "resource", "manage", "web");
  const done = await run(cluster, "apply", less, "--yes", "--prune", "--wait");
  expect([done.code, done.output]).toEqual([
    0,
    expect.stringMatching(/stop web on node1\n.*stop disk on node1/s),
  ]);
  expect(cluster.configuration("node1")).not.toMatch(/"(shop|web|disk|one|two)"/);
  const log = ["node1", "node2"].map((node) =>
    readFileSync(join(cluster.root(node), "var/log/pacemaker/pacemaker.log"), "utf8"),
  );
  expect(log.join("")).not.toMatch(/orphan/i);
}

async function failedStart(cluster: Cluster): Promise<void> {
  const broken =
    "resources: {broken: {agent: ocf:muster:process, parameters: {command: /bin/false, port: 1}}}";
  const { code, output } = await run(cluster, "apply", broken, "--yes", "--wait");
  expect([code, output]).toEqual([1, expect.stringContaining("Not running: broken")]);
}

async function throughApi(cluster: Cluster): Promise<void> {
  using site = siteOn(cluster, "node1");
  const call = async (user: string, path: string, body?: object) => {
    const login = { method: "POST", body: JSON.stringify({ username: user, password: "right" }) };
    const { token } = JSON.parse(await (await site.app.request("/api/v1/tokens", login)).text());
    const response = await site.app.request(`/api/v1/${path}`, {
      headers: { authorization: `Bearer ${token}` },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    return [response.status, JSON.parse(await response.text())];
  };
  const text = `properties: {enable-acl: true}
resources: {mail: {agent: ocf:pacemaker:Dummy, parameters: {passwd: {env: HOME}}}}
acls:
  roles: {mailer: {permissions: [{kind: read, xpath: /cib}, {kind: write, reference: mail}]}}
  users: {ann: {roles: [mailer]}}`;
  // The server's own variables and files are not the caller's.
  expect(await call("hacluster", "apply", { text })).toMatchObject([
    422,
    { cause: expect.stringContaining("HOME is not set") },
  ]);
  expect(
    await call("hacluster", "apply", { text: text.replace("env: HOME", "file: /etc/hostname") }),
  ).toMatchObject([422, { cause: expect.stringContaining("send its text") }]);
  const request = { text, variables: { HOME: "hunter2" } };
  const [, plan] = await call("hacluster", "apply", { ...request, dryRun: true });
  expect(cluster.configuration("node1")).not.toContain("hunter2");
  expect((await call("hacluster", "apply", { ...request, ifVersion: "0.1" }))[0]).toBe(409);
  expect(await call("hacluster", "apply", { ...request, ifVersion: plan.version })).toMatchObject([
    200,
    { applied: true },
  ]);
  const [, exported] = await call("ann", "export");
  expect(exported.text).toContain("passwd: {env: MUSTER_SECRET_MAIL_PASSWD}");
  const own = exported.text.replace("envfile: /dev/null", "envfile: /dev/null\n      fake: anns");
  expect(
    (await call("ann", "apply", { text: own.replace("stickiness: 100", "stickiness: 1") }))[0],
  ).toBe(403);
  expect(cluster.configuration("node1")).not.toContain("anns");
  expect(await call("ann", "apply", { text: own })).toMatchObject([200, { applied: true }]);
}

test(
  "a file sets a cluster up, changes only what differs, and prunes after an orderly stop",
  () =>
    withCluster({ nodes: 2, net: 165 }, async (cluster) => {
      await firstApply(cluster);
      await changeBesideStandby(cluster);
      await twoAtOnce(cluster);
      await prune(cluster);
      await failedStart(cluster);
      await throughApi(cluster);
    }),
  600_000,
);
