/** The one definition of a service. */
import { expect, test } from "bun:test";
import {
  type Service,
  serviceNamed,
  servicesOf,
} from "../../../../internal/foundations/cib/mod.ts";
import { runningCluster, serviceFile, shippedFile } from "../../../harness/examples.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";

const line = ({ name, kind, resources }: Service) => `${name} ${kind}: ${resources.join(" ")}`;
const DATA = "directory=/var/lib/shop";

test.each([
  ["data=none", "shop single: shop"],
  ["data=none address=10.0.0.8", "shop cloned: shop shop-address"],
  ["data=none address=10.0.0.8,10.0.0.9", "shop cloned: shop shop-address shop-address-2"],
  [
    `data=nfs device=nas:/shop ${DATA} address=10.0.0.8`,
    "shop single: shop-data shop shop-address",
  ],
  [
    `data=drbd ${DATA} address=10.0.0.8,10.0.0.9`,
    "shop single: shop-data shop shop-drbd shop-address shop-address-2",
  ],
])("the example with %s is one service", async (words, expected) => {
  const cib = await runningCluster(serviceFile(`unit=shop ${words}`));
  expect(servicesOf(cib).map(line)).toEqual([expected]);
});

test.each([
  ["postgresql", "postgres replicated: postgres primary-address reader-address"],
  ["galera", "galera cloned: galera database-address"],
  ["nfs", "file-server single: file-system nfs-server nfs-export nfs-address drbd"],
  ["haproxy", "haproxy cloned: haproxy address-web address-api address-admin"],
])("the example %s is one service", async (name, expected) => {
  expect(servicesOf(await runningCluster(shippedFile(name))).map(line)).toEqual([expected]);
});

test("a service goes by its name, its group and its clone; any other name means one part", async () => {
  const cib = await runningCluster(
    serviceFile("unit=haproxy data=none address=10.0.0.7"),
    serviceFile(`unit=shop data=drbd ${DATA} address=10.0.0.8`),
  );
  const meant = (name: string) => serviceNamed(cib, name)?.resources.join(" ");
  for (const name of ["haproxy", "haproxy-clone"])
    expect(meant(name)).toBe("haproxy haproxy-address");
  for (const name of ["shop", "shop-group"])
    expect(meant(name)).toBe("shop-data shop shop-address shop-drbd");
  for (const name of ["haproxy-address", "shop-data", "shop-drbd", "fence"])
    expect(meant(name)).toBe(name);
  expect(meant("haproxy-addresses")).toBeUndefined();
  expect(serviceNamed(cib, "haproxy")).toMatchObject({
    main: "haproxy-clone",
    programs: ["haproxy"],
    attached: [{ id: "haproxy-address", role: "address", follows: true }],
    addresses: [{ id: "haproxy-address", ip: "10.0.0.7" }],
  });
});

const typed = (id: string, type: string) => service(id).replace("svc", type);
const together = (rsc: string, other: string, more = 'score="INFINITY"') =>
  `<rsc_colocation id="${rsc}-${other}" rsc="${rsc}" with-rsc="${other}" ${more}/>`;
const set = (...ids: string[]) =>
  `<resource_set id="set-${ids[0]}">${ids.map((id) => `<resource_ref id="${id}"/>`).join("")}</resource_set>`;

test.each([
  ["nothing", "", "a | b | ip | fs"],
  ["a program with an address", together("a", "ip"), "a ip | b | fs"],
  ["a preference", together("ip", "a", 'score="100"'), "a | b | ip | fs"],
  [
    "the same site",
    together("ip", "a", 'score="INFINITY" node-attribute="site"'),
    "a | b | ip | fs",
  ],
  ["an address of two", together("a", "ip") + together("b", "ip"), "a | b | ip | fs"],
  ["storage of two", together("a", "fs") + together("b", "fs"), "a | b | ip | fs"],
  ["a chain", together("a", "fs") + together("ip", "fs"), "a ip fs | b"],
  ["two programs", together("a", "b") + together("ip", "a"), "a ip | b | fs"],
  ["an order", '<rsc_order id="o" first="fs" then="b"/>', "a | b fs | ip"],
  [
    "an optional order",
    '<rsc_order id="o" first="fs" then="b" kind="Optional"/>',
    "a | b | ip | fs",
  ],
  [
    "a set",
    `<rsc_colocation id="c" score="INFINITY">${set("fs", "a", "ip")}</rsc_colocation>`,
    "a ip fs | b",
  ],
])("in a cluster that was taken over, with %s", (_, constraints, expected) => {
  const resources =
    service("a") + service("b") + typed("ip", "IPaddr2") + typed("fs", "Filesystem");
  const services = servicesOf(paperCluster({ resources, constraints }));
  expect(services.map((each) => each.resources.join(" ")).join(" | ")).toBe(expected);
});

test("a file system that is mounted on all nodes stays a service of its own", () => {
  const resources = `${service("a")}<clone id="all">${typed("fs", "Filesystem")}</clone>`;
  const services = servicesOf(paperCluster({ resources, constraints: together("a", "all") }));
  expect(services.map(line)).toEqual(["a single: a", "fs cloned: fs"]);
});

test.each([
  ["aws-vpc-move-ip", "ip: 10.0.0.9", "10.0.0.9"],
  ["awseip", "elastic_ip: 203.0.113.1", "203.0.113.1"],
  ["azure-lb", "port: 62500", null],
])("the agent %s is an address of its service", async (agent, parameter, ip) => {
  const cib = await runningCluster(`resources:
  web: {agent: "systemd:web"}
  front: {agent: "ocf:heartbeat:${agent}", parameters: {${parameter}}}
constraints: {colocation: [{resource: front, with: web}]}`);
  expect(servicesOf(cib)).toMatchObject([{ name: "web", addresses: [{ id: "front", ip }] }]);
});

test.each([
  ["data=none balancer-port=62000", "shop cloned: shop shop-address"],
  [
    "data=none address=10.0.0.8 balancer-port=62000 provider=/bin/tell",
    "shop cloned: shop shop-address shop-address-port shop-address-provider",
  ],
  [
    `data=nfs device=nas:/shop ${DATA} address=10.0.0.8 provider=/bin/tell`,
    "shop single: shop-data shop shop-address shop-address-provider",
  ],
])("the example with %s is one service", async (words, expected) => {
  const cib = await runningCluster(serviceFile(`unit=shop ${words}`));
  expect(servicesOf(cib).map(line)).toEqual([expected]);
});

test.each(["balancer-port=62000", "address=10.0.0.8 balancer-port=62000"])(
  "with %s, no part of the address waits for a fencing unless the service has data",
  (words) => {
    const early = (data: string) => {
      const { resources } = Bun.YAML.parse(serviceFile(`unit=shop ${data} ${words}`)) as never;
      const parts = Object.entries<{ meta: { requires?: string } }>(resources);
      return new Set(
        parts.flatMap(([id, { meta }]) => (id.includes("address") ? [meta.requires] : [])),
      );
    };
    expect(early("data=none")).toEqual(new Set(["quorum"]));
    expect(early(`data=nfs device=nas:/shop ${DATA}`).has("quorum")).toBe(false);
  },
);

test("a provider is told only after the fencing", () => {
  const file = serviceFile("unit=shop data=none address=10.0.0.8 provider=/bin/tell");
  const { resources } = Bun.YAML.parse(file) as { resources: Record<string, { meta: object }> };
  expect(resources["shop-address-provider"]!.meta).not.toHaveProperty("requires");
});
