/** `services:` in the file: what it expands to, what it keeps, what it refuses, and the way back. */
import { describe, expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { parse, stringify } from "yaml";
import {
  exampleFor,
  shortExample,
  siteOf,
} from "../../../../internal/administration/config-file/mod.ts";
import { servicesOf } from "../../../../internal/foundations/cib/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { startedCluster } from "../../../../internal/reports/check/mod.ts";
import { EMPTY_CIB, MemoryCluster } from "../../../harness/config-file.ts";
import { TIME } from "../../../harness/paper-cluster.ts";

const FORCE = { force: true };
const BASE = `resource-defaults: {resource-stickiness: 100}
alerts: {mail: {path: /bin/true}}
resources: {fence: {agent: "stonith:fence_sandbox", parameters: {pcmk_host_list: "node1,node2,node3", password: secret}}}`;
const GUIDE = /```yaml\n(services:.*?)```/s.exec(
  readFileSync(join(import.meta.dir, "../../../../packaging/docs/config-file.md"), "utf8"),
)![1]!;

function addNode({ cib }: MemoryCluster, id: number): void {
  cib.descendants("nodes")[0]!.append(new Element("node", { id: `${id}`, uname: `node${id}` }));
}

async function clusterWith(text: string, nodes = 3): Promise<MemoryCluster> {
  const memory = new MemoryCluster(EMPTY_CIB);
  if (nodes === 3) addNode(memory, 3);
  for (const file of [BASE, text]) await memory.apply(file, FORCE);
  return memory;
}

const changesOf = async (memory: MemoryCluster, text: string, prune = false) =>
  (await memory.plan(text, { ...FORCE, prune })).plan.changes;
const wordsIn = (line: string) =>
  new Map(line.split(" ").map((word) => word.split("=") as [string, string]));

/** In the spelling that the export has. */
const ADDRESSES = fc.constantFrom(
  { address: "10.0.0.8" },
  { address: ["10.0.0.8/24", "fd00::9/64@eth1"] },
  { "balancer-port": 62000 },
  { address: "10.0.0.8", "balancer-port": 62000, provider: "/bin/tell" },
);
const PAIR = { nodes: ["node2", "node3"] };
const OWN = fc.tuple(
  fc.constantFrom(
    { unit: "nginx" },
    { unit: ["php8.4-fpm", "nginx"] },
    { unit: "nginx", check: "http://localhost/" },
    { unit: ["a", "b"], "settings-files": ["/opt/a", "/opt/b"] },
    { unit: ["a", "b"], check: ["none", "tcp://localhost:25"] },
  ),
  fc.constantFrom(
    { data: "none" },
    { data: "none", ...PAIR },
    { data: "nfs", device: "nas:/shop", directory: ["/var/a", "/var/b"] },
    { data: "disk", device: "/dev/sdb", directory: "/var/a", fstype: "xfs" },
    { data: "drbd", drbd: "r1", device: "/dev/drbd1", directory: "/var/a", ...PAIR },
  ),
  fc.oneof(ADDRESSES, fc.constantFrom({}, { address: "10.0.0.8", "address-first": true })),
);
const OTHERS = fc.tuple(
  fc.constantFrom(
    { kind: "postgresql" },
    { kind: "postgresql", version: 16 },
    { kind: "redis" },
    { kind: "redis", server: "valkey", ...PAIR },
    {
      kind: "nfs",
      clients: "10.0.0.0/8",
      drbd: "r1",
      device: "/dev/drbd1",
      directory: "/srv/a",
      ...PAIR,
    },
  ),
  ADDRESSES,
);
const GALERA = fc.constant([
  { kind: "galera", address: "10.0.0.8", nodes: ["node1", "node2", "node3"] },
]);

test.each([
  ["own units", OWN, 60],
  ["the other kinds", OTHERS, 40],
  ["Galera", GALERA, 1],
] as const)(
  "%s: the words come back, and a second apply changes nothing",
  async (_, words, numRuns) => {
    const property = fc.asyncProperty(words as fc.Arbitrary<object[]>, async (all) => {
      const services = { shop: Object.assign({}, ...all) };
      const memory = await clusterWith(stringify({ services }));
      expect(servicesOf(memory.cib).map(({ name }) => name)).toEqual(["shop"]);
      expect(await changesOf(memory, stringify({ services }), true)).toEqual([]);
      const exported = parse((await memory.export(false, true)).text);
      expect([exported.services, Object.keys(exported.resources)]).toEqual([services, ["fence"]]);
    });
    await fc.assert(property, { numRuns, seed: 139 });
  },
);

test.each([
  ["service", "unit=nginx data=drbd directory=/var/a address=10.0.0.8,10.0.0.9"],
  ["haproxy", "address=10.0.0.8,10.0.0.9"],
  ["postgresql", "address=10.0.0.8,10.0.0.9"],
  ["redis", "address=10.0.0.8 server=valkey"],
  ["nfs", "address=10.0.0.8 clients=10.0.0.0/8"],
])(
  "a service of the example %s is recognized under another name, also in a cluster that has grown",
  async (kind, line) => {
    const long = exampleFor(kind, wordsIn(line), siteOf(new MemoryCluster().cib));
    const short = shortExample(kind, wordsIn(`${line} prefix=other`));
    if (!long.ok || !short.ok) throw new Error("no example");
    const memory = await clusterWith(long.value.text, 2);
    expect(await changesOf(memory, short.value, true)).toEqual([]);
    memory.cib.descendants("nodes")[0]!.append(new Element("node", { id: "0", uname: "node0" }));
    expect(await changesOf(memory, short.value, true)).toEqual([]);
  },
);

test.each([
  { unit: "a", data: "none", address: "10.0.0.8" },
  { unit: "a", data: "none", address: "10.0.0.8", nodes: ["node1", "node3"] },
  { unit: "a", data: "drbd", directory: "/a", address: "10.0.0.8" },
  { kind: "haproxy", address: ["10.0.0.8", "10.0.0.9"] },
  { kind: "nfs", clients: "10.0.0.0/8", address: "10.0.0.8" },
  { kind: "postgresql", address: "10.0.0.8" },
  { kind: "galera", address: "10.0.0.8" },
  { kind: "redis", address: "10.0.0.8" },
])("the file with %j changes nothing after a node is added or removed", async (shop) => {
  const file = stringify({ services: { shop } });
  for (const removed of [[], ["1"], ["1", "4"]]) {
    const memory = await clusterWith(file);
    addNode(memory, 4);
    for (const node of memory.cib.descendants("node")) if (removed.includes(node.id)) node.remove();
    expect(await changesOf(memory, file, true)).toEqual([]);
  }
});

test("another server for Redis is refused, since it would start empty", async () => {
  const file = "services:\n  a:\n    kind: redis\n    address: 10.0.0.8\n";
  const planned = (await clusterWith(file)).plan(`${file}    server: valkey\n`, FORCE);
  await expect(planned).rejects.toThrow(/f:5: .*would start without the data of a/);
});

const FOLDERS = { data: "nfs", device: "nas:/a", directory: ["/var/a", "/var/b"] };
const DATABASE = { kind: "postgresql", address: "10.0.0.8", version: "16" };
const ANY_VERSION = { kind: "postgresql", address: "10.0.0.8" };
const WORKER = { unit: "worker", data: "none" };

test.each([
  [{ a: DATABASE }, { a: { ...DATABASE, version: "17" } }, /version 17 would start without/],
  [{ a: DATABASE }, { b: { ...DATABASE, address: "10.0.0.9" } }, /same server .* service a/],
  [{ a: ANY_VERSION }, { a: DATABASE }, /a names no version/],
  [{ a: ANY_VERSION }, { b: { ...DATABASE, address: "10.0.0.9" } }, /same server .* service a/],
  [
    {},
    { a: { kind: "redis", address: "10.0.0.8" }, b: { kind: "redis", address: "10.0.0.9" } },
    /same server .* service a/,
  ],
  [{ a: WORKER }, { a: { ...WORKER, address: "10.0.0.8" } }, /would then run on all/],
  [{ a: { ...WORKER, address: "10.0.0.8" } }, { a: WORKER }, /would then run on one/],
])("%j does not become %j", async (before, services, message) => {
  const memory = await clusterWith(stringify({ services: before }));
  await expect(memory.plan(stringify({ services }), FORCE)).rejects.toThrow(message);
});

test.each([
  [DATABASE, { kind: "postgresql", address: "10.0.0.8" }, "version"],
  [{ unit: "nginx", ...FOLDERS }, { unit: ["php", "nginx"], ...FOLDERS }, "/srv/muster"],
  [WORKER, { ...WORKER, address: "10.0.0.8", "address-first": "yes" }, "clone"],
])("%j becomes %j without a change of %s", async (before, after, untouched) => {
  const memory = await clusterWith(stringify({ services: { a: before } }));
  const changes = await changesOf(memory, stringify({ services: { a: after } }), true);
  expect(JSON.stringify(changes)).not.toContain(untouched);
});

test.each(["../../README", "install", "own-application", "redis"])(
  "each file of %s.md is applied",
  async (guide) => {
    const page = readFileSync(
      join(import.meta.dir, `../../../../packaging/docs/${guide}.md`),
      "utf8",
    );
    const files = [...page.matchAll(/```yaml\n(\w.*?)```/gs)].map(([, text]) => text!);
    expect(files).not.toEqual([]);
    for (const file of files) expect(await changesOf(await clusterWith(file), file)).toEqual([]);
  },
);

describe("the guide's file", () => {
  test("gains an address and a check without a stop, and loses a service alone", async () => {
    const memory = await clusterWith(GUIDE);
    memory.cib = startedCluster(memory.cib, TIME);
    const more = GUIDE.replace(
      "address: 192.0.2.11",
      "address: [192.0.2.12, 192.0.2.11]\n    check: [none, http://localhost/]",
    );
    const { plan } = await memory.apply(more, FORCE);
    const steps = plan.forecast!.steps.filter(({ action }) => action !== "monitor");
    expect(steps.map(({ action }) => action)).toEqual(["start"]);
    expect(await changesOf(memory, more, true)).toEqual([]);
    const fewer = await memory.plan(more.replace(/ {2}db:.*/s, ""), { ...FORCE, prune: true });
    expect(fewer.text).toContain("db-clone");
    expect(fewer.text).not.toMatch(/- (resources\.(fence|shop|haproxy)|alerts|resource-defaults)/);
  });

  test("stays in the long form where pcs has changed a service", async () => {
    const memory = await clusterWith(GUIDE);
    await memory.apply(
      'resources: {haproxy-address: {agent: "ocf:heartbeat:IPaddr2", meta: {priority: 5}}}',
      FORCE,
    );
    const { text } = await memory.export(false, true);
    expect(Object.keys(parse(text).services)).toEqual(["shop", "db"]);
    expect(await changesOf(memory, text, true)).toEqual([]);
  });

  test.each([
    ["    unit: haproxy", "    units: haproxy", /f:3: .*did you mean 'unit'/],
    ["    address: 192.0.2.10", "    adress: 192.0.2.10", /f:5: .*did you mean 'address'/],
    ["    data: none\n", "", /f:2: .*needs 'data:'/],
    ["    data: none", "    data: local", /f:4: .*not 'local'/],
    ["    data: none", "    data: none\n    nodes: [node1, nod2]", /f:5: .*'nod2' is no node/],
    ["192.0.2.10", "192.0.2.300", /f:5: .*is not an address/],
    ["http://localhost/", "localhost", /f:6: .*the check is not understood/],
    ["kind: postgresql", "kind: postgres", /f:14: .*use service, haproxy, nfs, postgresql/],
    ["kind: postgresql", "kind: postgresql\n    data: nfs", /f:15: .*does not take this key/],
    ["\n    address: 192.0.2.20", "", /f:13: .*needs 'address:'/],
    ["kind: postgresql", "kind: postgresql\n    nodes: node1", /f:15: .*runs on all nodes/],
    ["kind: postgresql", "kind: redis\n    server: keydb", /f:15: .*'redis' or 'valkey'/],
    ["kind: postgresql", "type: postgresql", /f:14: .*type/],
    ["services:", "service:", /f:1: .*did you mean 'services'/],
    ["    directory:", "    directories:", /f:11: .*unknown key; use .* directory,/],
    ["    directory: /var/www/shop\n", "", /f:\d+: .*directory: /],
    ["    unit: haproxy", "    unit=haproxy", /f:3: /],
    ["    check:", "    health-check:", /f:6: .*unknown key; use .* check,/],
    ["/var/www/shop", "/srv/shop", /f:11: .*leave the data of shop behind/],
    ["nas.example.com", "other.example.com", /f:10: .*leave the data/],
    [
      "    data: none",
      "    data: disk\n    device: /dev/sdb\n    directory: /a",
      /f:4: .*leave the data/,
    ],
    ["services:", "services:\n  fence: {unit: a, data: none}", /f:2: .*needs the id 'fence'/],
    [
      "  db:\n    kind: postgresql",
      "  db:\n    unit: a\n    data: none",
      /f:13: .*of another kind/,
    ],
  ])("with %j as %j is refused at its line", async (right, wrong, message) => {
    const memory = await clusterWith(GUIDE);
    await expect(memory.plan(GUIDE.replace(right, wrong), FORCE)).rejects.toThrow(message);
  });
});
