/** The files that `muster example service` and its special cases build. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import {
  exampleIds,
  haproxyExample,
  nfsExample,
  readWishes,
  serviceExample,
} from "../../../../internal/administration/config-file/mod.ts";
import {
  checkCluster,
  checkFailures,
  clusterOf,
  startedCluster,
} from "../../../../internal/reports/check/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { factsOf, judge } from "../../../../internal/reports/status/mod.ts";
import { EMPTY_CIB, MemoryCluster } from "../../../harness/config-file.ts";
import { TIME } from "../../../harness/paper-cluster.ts";

const SITE = { nodes: ["node1", "node2", "node3"], agents: ["stonith:fence_virsh"] };
const BASE = `resource-defaults: {resource-stickiness: 100}
alerts: {notify: {path: "muster:incidents"}}
resources: {fence: {agent: "stonith:fence_sandbox", parameters: {pcmk_host_list: "node1,node2,node3"}}}`;
const [ONE, TWO] = ["address=10.0.0.8", "address=10.0.0.8,10.0.1.8/24@eth1"];
const NFS = "data=nfs device=nas:/shop directory=/var/lib/shop";
const DISK = "data=disk device=/dev/sdb directory=/var/lib/shop";
const DRBD = "data=drbd directory=/var/lib/shop";

/** An error is returned as the text. */
function build(line: string, example = serviceExample, site = SITE) {
  const words = new Map(
    line.match(/\S+/g)?.map((word) => word.split(/=(.*)/, 2) as [string, string]),
  );
  const wishes = readWishes(words);
  const built = wishes.ok ? example(words, wishes.value, site) : wishes;
  return built.ok ? built.value : { text: built.error, warnings: [] };
}

async function clusterWith(base: string, line: string) {
  const memory = new MemoryCluster(EMPTY_CIB.replace("</nodes>", '<node id="3" uname="node3"/>$&'));
  await memory.apply(base, { force: true });
  await memory.apply(build(line).text, { force: true });
  return clusterOf({ cib: startedCluster(memory.cib, TIME), conf: null, options: TIME });
}

test.each([
  ["shop", `data=none ${TWO}`, 3],
  ["shop", "data=none", 1],
  ["shop.timer", "data=none", 1],
  ["shop.timer", `data=none ${ONE}`, 1],
  ["shop.timer", NFS, 1],
  ["shop", `${NFS} ${ONE} check=http://localhost/`, 1],
  ["shop", `${DISK} ${TWO}`, 1],
  ["mariadb", `${DISK} ${ONE}`, 1],
  ["shop", `${DISK} ${ONE} nodes=node1,node2,node3`, 1],
  ["shop", `${DRBD} ${ONE}`, 1],
  ["shop", `${DRBD} ${TWO} drbd=web`, 1],
  ["shop,shop-worker", `data=none ${TWO}`, 3],
  ["shop,shop.socket", `${DISK},/var/spool/shop ${ONE}`, 1],
  ["shop,shop-worker", `${NFS},/var/spool/shop ${TWO}`, 1],
  ["shop", `${DRBD},/var/spool/shop ${TWO} address-first=yes`, 1],
  ["shop", `data=none ${ONE} check=tcp://10.0.0.8:53`, 1],
  ["shop", `data=none ${ONE} check=tcp://10.0.0.8:53 address-first=no`, 3],
])(
  "%s with %s runs on %d nodes, survives each failure, and has no finding",
  async (unit, words, copies) => {
    const cluster = await clusterWith(BASE, `unit=${unit} ${words}`);
    const { findings } = checkFailures(cluster);
    expect(judge(cluster.state, [...findings, ...checkCluster(cluster)]).findings).toEqual([]);
    const stem = unit.replace(/[.,].*/, "");
    const own = cluster.state.resources.filter(
      ({ id }) => id.startsWith(stem) && id !== "shop-drbd",
    );
    expect(own.find(({ id }) => id === stem)!.instances).toHaveLength(copies);
    expect(new Set(own.flatMap(({ instances }) => instances.map(({ node }) => node))).size).toBe(
      copies,
    );
  },
);

test("the data come before the unit, and the addresses after it and at the same time", async () => {
  const { relations } = await clusterWith(BASE, `unit=shop ${DISK} ${TWO}`);
  const pairs = [
    "shop-data shop",
    "shop shop-address",
    "shop shop-address-2",
    "shop-address shop-address-2",
  ];
  expect(
    pairs.map((pair) => relations.startsBefore(...(pair.split(" ") as [string, string]))),
  ).toEqual([true, true, true, false]);
  expect(
    parse(build(`unit=shop ${DISK} ${TWO}`).text).resources["shop-addresses"].group[
      "shop-address-2"
    ].parameters,
  ).toEqual({
    ip: "10.0.1.8",
    cidr_netmask: 24,
    nic: "eth1",
  });
});

test.each([
  [`${DISK} ${ONE} check=tcp://10.0.0.8:1884`, "shop-data shop-address shop"],
  [`${DISK} address=2001:DB8::8 check=http://[2001:db8:0::8]/`, "shop-data shop-address shop"],
  [`data=none ${TWO} address-first=yes`, "shop-address shop-address-2 shop"],
  [`${DISK} ${ONE} check=tcp://localhost:1884`, "shop-data shop shop-address"],
])("with %s, the order is %s", (words, order) => {
  const { group } = parse(build(`unit=shop ${words}`).text).resources["shop-group"];
  expect(Object.keys(group).join(" ")).toBe(order);
});

test("several folders lie on one disk, and each unit has its own check", () => {
  const { group } = parse(
    build(`unit=postfix,rspamd,dovecot data=disk device=/dev/sdb directory=/var/mail,/var/spool/postfix
      check=tcp://localhost:25?greeting=220&send=a,b&expect=5,none,http://localhost/a,b`).text,
  ).resources["postfix-group"];
  const members: { parameters?: Record<string, string>; meta: Record<string, string> }[] =
    Object.values(group);
  expect(
    members.map(({ parameters: mount, meta }) =>
      mount
        ? [mount["device"], mount["directory"], mount["options"]]
        : [meta["health-check"], meta["health-check-interval"]],
    ),
  ).toEqual([
    ["/dev/sdb", "/srv/muster/postfix", undefined],
    ["/srv/muster/postfix/var/mail", "/var/mail", "bind"],
    ["/srv/muster/postfix/var/spool/postfix", "/var/spool/postfix", "bind"],
    ["tcp://localhost:25?greeting=220&send=a,b&expect=5", "10s"],
    [undefined, undefined],
    ["http://localhost/a,b", undefined],
  ]);
});

test("the service leaves a node that has lost the network of any of its addresses", async () => {
  const { working, state } = await clusterWith(BASE, `unit=shop ${DISK} ${TWO}`);
  const { node } = state.resources.find(({ id }) => id === "shop")!.instances[0]!;
  const copy = new ClusterCopy(working.cib, TIME);
  copy.setAttribute(node, "#avoid-network-shop-address-2", "0");
  const own = factsOf(copy.settle(), "").resources.filter(({ id }) => id.startsWith("shop"));
  const nodes = own.flatMap(({ instances }) => instances.map((each) => each.node));
  expect([nodes.length, nodes.includes(node)]).toEqual([4, false]);
});

test.each([
  ["unit=shop data=local", "data is 'none', 'nfs', 'disk' or 'drbd'"],
  ["data=none", "name the systemd unit"],
  ["unit=shop data=nfs", "such as directory=/var/lib/shop device=SERVER:/export/shop"],
  ["unit=shop data=nfs directory=/a device=/dev/sdb", "SERVER:/FOLDER"],
  ["unit=shop data=disk directory=a device=/dev/sdb", "absolute path"],
  ["unit=shop data=disk directory=/a device=nas:/a", "a path in /dev"],
  ["unit=shop data=drbd directory=/a,b", "absolute path, not 'b'"],
  ["unit=shop data=drbd directory=/a/b,/a/", "/a/ includes /a/b"],
  ["unit=shop,shop.service data=none", "only once"],
  ["unit=a,b data=none check=none,none,http://localhost/", "more checks than units"],
  ["unit=shop data=none address-first=yes", "needs an address"],
  [`unit=shop data=none ${ONE} address-first=maybe`, "'yes' or 'no'"],
  ["unit=shop data=none directory=/a", "does not take directory"],
  [`unit=shop ${DISK} ${ONE} failover=fast`, "only for a service with an address and data=none"],
  ["unit=shop.timer data=none failover=fast", "only for a service with an address and data=none"],
  ["unit=shop data=none address=10.0.0.256", "is not an address"],
  ["unit=shop data=none address=10.0.0.1/33", "is not an address"],
])("%s is refused", (line, said) => {
  expect(build(line).text).toContain(said);
});

test("a shared disk beside watchdogs alone, and a database without data, get a warning", () => {
  const watchdogs = { ...SITE, agents: ["stonith:fence_watchdog"] };
  expect(build(`unit=shop ${DISK}`, serviceExample, watchdogs).warnings.join()).toContain(
    "softdog",
  );
  expect(build(`unit=shop ${NFS}`, serviceExample, watchdogs).warnings).toEqual([]);
  expect(build(`unit=shop ${DISK}`).warnings).toEqual([]);
  expect(build(`unit=mariadb data=none ${ONE}`).warnings.join()).toContain("is a database");
});

test("any unit's name gives ids, and a prefix comes before each", () => {
  const ids = (words: string) =>
    exampleIds(build(`unit=389ds@a:b.service ${DRBD} ${TWO} ${words}`).text);
  expect(ids("").filter((id) => !/^_389ds-a-b[\w-]*$/.test(id))).toEqual([]);
  expect(ids("prefix=p")).toEqual(ids("").map((id) => `p-${id}`));
});

test.each([
  ["haproxy", haproxyExample, "check=http://localhost/"],
  ["nfs", nfsExample, ""],
])("the shipped %s.yaml is what 'muster example' prints", (name, example, words) => {
  const shipped = readFileSync(
    `${import.meta.dir}/../../../../packaging/docs/examples/${name}.yaml`,
    "utf8",
  );
  expect(shipped).toBe(build(words, example).text);
});

const STATELESS =
  "properties: {stonith-enabled: false, stateless: true}\nresource-defaults: {resource-stickiness: 100, follow-network: true}";

test("a stateless cluster is well without data, and refuses a service with data", async () => {
  const cluster = await clusterWith(STATELESS, `unit=shop data=none ${TWO}`);
  const { findings } = judge(cluster.state, [
    ...checkFailures(cluster).findings,
    ...checkCluster(cluster),
  ]);
  expect(findings.map(({ id }) => id)).toEqual(["no-alert"]);
  for (const line of [
    `unit=shop ${NFS}`,
    `unit=shop ${DRBD}`,
    "unit=mariadb data=none",
    `unit=mariadb data=none ${ONE}`,
  ]) {
    const memory = new MemoryCluster();
    await memory.apply(STATELESS);
    const { plan } = await memory.plan(build(line).text, { force: true });
    expect(plan.refusal).toContain("This cluster is stateless");
  }
});

test("a slow database and a rebooting NFS server have time before a node is fenced", () => {
  const stops = (line: string) => build(line).text.match(/(?<=name: stop, timeout: )\d+/g);
  expect(stops(`unit=mariadb ${DISK}`)).toEqual(["960"]);
  expect(stops(`unit=shop ${NFS}`)).toEqual(["600", "100"]);
});

test.each([
  [`unit=shop data=none ${ONE}`, 1],
  [`unit=shop data=none ${ONE} failover=fast`, 1],
  [`unit=shop data=none ${ONE} failover=safe`, 0],
  [`unit=shop data=none ${ONE} address-first=yes`, 0],
  [`unit=shop ${DISK} ${ONE}`, 0],
])("of %s, %d resources do not wait for fencing", (line, count) => {
  expect(build(line).text.match(/^[^#\n]*requires: quorum/gm) ?? []).toHaveLength(count);
});
