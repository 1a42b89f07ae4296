/** A promotable bundle beside a guest, and before other services. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { meta } from "../../world/configuration.ts";
import { PROMOTABLE, parameter, place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  expectUnharmed,
  only,
  onMembers,
  service,
} from "../clusters.ts";

const monitors = (options: string) =>
  ["Promoted", "Unpromoted"].map(
    (role, at) => `name="monitor" interval="${7 + at}s" role="${role}" ${options}`,
  );
const bundle = (values = {}, options = "") => `<bundle id="box">${meta("box", values)}
  <podman image="box" replicas="2" promoted-max="1"/><network ip-range-start="10.0.0.1"/>
  ${service(PROMOTABLE, monitors(options)).replace("Dummy", "Stateful")}</bundle>`;

test("a refresh finds a replica whose container runs in a guest", () => {
  const resources = service("vm", [], meta("vm", { "remote-node": "guest" })) + bundle();
  const sticky = `$&<rsc_defaults>${meta("defaults", { "resource-stickiness": "100" })}</rsc_defaults>`;
  const cib = cibOf({
    resources,
    constraints: place("vm", "node1") + place("box", "guest").replace("100", "500"),
  });
  const site = new Site(1, cib.replace("</constraints>", sticky));
  site.run(30_000);
  // The replica stays where it is only by its stickiness.
  site.cib("node1", { operation: "delete", xpath: "//rsc_location[@rsc='box']" });
  site.run(10_000);
  const before = site.world.activeOn("guest");
  expect(before.join()).toContain("box-podman");
  site.call("node1", "reprobe", {});
  site.run(60_000);
  expect(site.world.activeOn("guest")).toEqual(before);
  expectUnharmed(site);
});

test("but no container is probed in a guest where none has run", () => {
  const resources = service("vm", [], meta("vm", { "remote-node": "guest" })) + bundle();
  const site = new Site(1, cibOf({ resources }));
  const inGuest: string[] = [];
  site.world.listeners.push(({ resource, node }) => {
    if (node === "guest") inGuest.push(resource);
  });
  site.run(30_000);
  site.call("node1", "reprobe", {});
  site.run(30_000);
  expect(inGuest).toContain("box-ip-10.0.0.1");
  expect(inGuest.join()).not.toContain("box-podman");
});

test("what follows a bundle with notify=true waits for it", () => {
  const constraints = `<rsc_order id="a" first="box" then="app"/>
    <rsc_order id="b" first="box" first-action="promote" then="vip" then-action="start"/>`;
  const resources = bundle({ notify: "true" }) + service("app") + service("vip");
  const site = new Site(1, cibOf({ resources, constraints }));
  const done: string[] = [];
  for (const action of ["start", "promote"])
    site.world.script(`*/${PROMOTABLE}/${action}`, { takesMs: 3_000 });
  site.world.listeners.push(({ resource, action, rc }) => {
    if (rc !== null && !resource.startsWith("box") && ["start", "promote"].includes(action))
      done.push(`${resource} ${action}`);
  });
  site.run(40_000);
  expect(done).toEqual(["db start", "db start", "app start", "db promote", "vip start"]);
});

// To move the address would stop the containers, which erases the failure and brings it back.
test("an address that comes before its bundle stays with a replica whose service cannot start", () => {
  const constraints = `<rsc_colocation id="c" rsc="vip" with-rsc="box" score="INFINITY"/>
    <rsc_order id="o" first="vip" then="box"/>${place("vip", "node2")}`;
  const site = new Site(1, cibOf({ resources: bundle() + service("vip"), constraints }));
  const { world } = site;
  site.run(30_000);
  const dead = world.where("box-podman-0")[0] === world.where("vip")[0] ? 0 : 1;
  const done = deeds(site);
  world.script(`box-${dead}/${PROMOTABLE}/start`, { rc: 1 });
  world.kill(`box-${dead}`, PROMOTABLE);
  site.run(60_000);
  expect(done.filter((each) => each.startsWith("stop node"))).toEqual([]);
  expect(world.where(PROMOTABLE)).toEqual([`box-${1 - dead}`]);
});

test.each([
  ["box-podman-0", "0"],
  ["box-podman-0", "100"],
  ["box-ip-10.0.0.1", "100"],
])("a replica whose %s cannot start moves with its file system, stickiness %s", (part, value) => {
  const constraints = `<rsc_colocation id="c" rsc="box" with-rsc="fs" score="INFINITY"/>
    <rsc_order id="o" first="fs" then="box"/>`;
  const fs = service("fs", [], meta("fs", { "resource-stickiness": value }));
  const resources = fs + bundle().replace('replicas="2"', 'replicas="1"');
  const site = new Site(1, cibOf({ resources, constraints }));
  const { world } = site;
  site.run(30_000);
  const host = world.where("fs")[0]!;
  world.script(`${host}/${part}/start`, { rc: 1 });
  world.kill(host, part);
  site.run(120_000);
  expect(world.where(PROMOTABLE)).toEqual(["box-0"]);
  expect(world.where("box-podman-0")).toEqual(world.where("fs"));
  expect(world.where("fs")).not.toEqual([host]);
});

const asClone = `<clone id="box">${meta("box", { promotable: "true", "clone-max": "2" })}
  ${service(PROMOTABLE, monitors("")).replace("Dummy", "Stateful")}</clone>`;

test.each([
  ["bundle", bundle()],
  ["clone", asClone],
])(
  "an interleaved clone that is promoted with and after a %s follows it off a banned host",
  (_, leader) => {
    const apps = `<clone id="apps">${meta("apps", { promotable: "true", interleave: "true" })}
    ${service("app", monitors("")).replace("Dummy", "Stateful")}</clone>`;
    const constraints = `<rsc_colocation id="c" rsc="apps" rsc-role="Promoted" with-rsc="box" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="o" first="box" first-action="promote" then="apps" then-action="promote"/>`;
    const cib = cibOf({ resources: leader + apps, constraints }).replaceAll(
      /(<node id="(\d)"[^>]*)\/>/g,
      (_, head, id) =>
        `${head}>${["app", PROMOTABLE].map((each) => parameter(each + id, `master-${each}`, "5")).join("")}</node>`,
    );
    const site = new Site(1, cib);
    site.world.clones.add("app");
    const promotions: string[] = [];
    site.world.listeners.push(({ node, action, rc }) => {
      if (action !== "promote" || rc !== 0) return;
      promotions.push(
        node.startsWith("node") ? node : site.world.where(node.replace("-", "-podman-"))[0]!,
      );
    });
    site.run(30_000);
    const [former] = promotions;
    const input = `<rsc_location id="ban" rsc="box" node="${former}" score="-INFINITY"/>`;
    site.cib("node1", { operation: "create", scope: "constraints", input });
    site.run(60_000);
    const next = promotions.at(-1);
    expect(next).not.toBe(former);
    expect(promotions).toEqual([former!, former!, next!, next!]);
  },
);

test("a replica that on-fail has put into standby stops its service once", () => {
  const site = new Site(1, cibOf({ resources: bundle({}, 'on-fail="standby"') }));
  site.run(30_000);
  site.world.kill("box-0", PROMOTABLE);
  site.run(60_000);
  expect(site.world.where(PROMOTABLE)).toEqual(["box-1"]);
});

test("replicas run though a standby of all nodes was taken back only for the members", () => {
  const entry = (name: string) =>
    `<node id="${name}" uname="${name}" type="remote">${parameter(name, "standby", "on")}</node>`;
  const cib = cibOf({ resources: bundle() }).replace(
    "</nodes>",
    `${entry("box-0")}${entry("box-1")}$&`,
  );
  const site = new Site(1, cib);
  site.run(30_000);
  expect(site.world.where(PROMOTABLE)).toHaveLength(2);
});

const FOLLOWER = `<rsc_colocation id="c" rsc="app" with-rsc="box" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_order id="o" first="box" first-action="promote" then="app" then-action="start"/>`;
const unseen = (id: string, node: string) =>
  `<rsc_location id="no-${id}" rsc="${id}" node="${node}" score="-INFINITY" resource-discovery="never"/>`;

// The demotion waits for a probe on the new node, its connection for the replica's fencing, and that for the demotion.
test.each([
  [
    "guest",
    "false",
    service("slow", [], meta("slow", { "remote-node": "guest" })),
    onMembers("slow"),
  ],
  [
    "far1",
    "true",
    service("slow") + service("vip") + connectionTo("far1"),
    `<rsc_order id="a" first="slow" then="vip"/><rsc_order id="b" first="vip" then="far1"/>
      ${unseen("slow", "far1")}${unseen("vip", "far1")}`,
  ],
])(
  "the promoted replica is lost before %s is connected, symmetric-cluster=%s",
  (node, symmetric, added, orders) => {
    const site = new Site(
      1,
      cibOf({
        resources: bundle() + service("app"),
        constraints: FOLLOWER + ["fence", "box", "app"].map(onMembers).join(""),
        properties: { "symmetric-cluster": symmetric },
      }),
    );
    const { world } = site;
    site.run(30_000);
    const promoted = world.where("box-podman-0")[0] === world.where("app")[0] ? "box-0" : "box-1";
    const slow = node === "guest" ? "vm" : "slow";
    world.script(`*/${slow}/start`, { takesMs: 10_000 });
    const input = `<configuration><resources>${added}</resources>
    <constraints>${orders}${unseen("box", node)}</constraints></configuration>`.replaceAll(
      "slow",
      slow,
    );
    site.cib("node1", { operation: "modify", scope: "configuration", input });
    site.run(5_000);
    site.outposts.find(({ name }) => name === promoted)!.killDaemon();
    site.run(120_000);
    expect(world.where(PROMOTABLE)).toHaveLength(2);
    expect(world.where("app")).toHaveLength(1);
    expect(site.log.join("\n")).toContain(`to remote node ${node}`);
    expect(world.violations).toEqual([]);
  },
);

const ONE_REPLICA = `<bundle id="box"><podman image="box" replicas="1"/><network ip-range-start="10.0.0.1"/>${service("db", ['name="monitor" interval="10s"'])}</bundle>`;

// The scheduler then names the replica after its instance, with a colon.
test("a replica whose name a resource has taken is tried until its daemon listens", () => {
  const name = "pcmk-internal-db:0-remote-0";
  const guests = [{ name, address: "10.0.0.1", container: "box-podman-0" }];
  const site = new Site(1, cibOf({ resources: service("box-0") + ONE_REPLICA }), null, guests);
  const { machine } = site.guests[0]!;
  machine.cut = true;
  site.run(5_000);
  machine.cut = false;
  site.run(5_000);
  expect(site.world.where("db")).toEqual([name]);
});

test("a replica does not take the name of a member", () => {
  const cib = parseXml(cibOf({ resources: ONE_REPLICA }).replaceAll("node3", "box-0"));
  if (!cib.ok) throw new Error("not well-formed");
  const { working } = schedule(cib.value, { nowMs: 0, rules: "muster" });
  expect(working.findNode("box-0")!.connection).toBeNull();
  expect(working.findNode("pcmk-internal-db:0-remote-0")!.isBundle).toBe(true);
});

test.each([
  ["guest", service("vm", [], meta("vm", { "remote-node": "box-0" }))],
  ["remote node", connectionTo("box-0")],
  ["service", service("box-0")],
  ["group", `<group id="box-0">${service("app")}</group>`],
  ["clone", `<clone id="box-0">${service("app")}</clone>`],
])("a replica does not take the name of a %s that is defined after its bundle", (_, other) => {
  const cib = parseXml(cibOf({ resources: ONE_REPLICA + other }));
  if (!cib.ok) throw new Error("not well-formed");
  const { working } = schedule(cib.value, { nowMs: 0, rules: "muster" });
  expect(working.findNode("box-0")?.isBundle).not.toBe(true);
  expect(working.findNode("pcmk-internal-db:0-remote-0")?.isBundle).toBe(true);
});

test("a guest and a replica that were given one name both run", () => {
  const name = "pcmk-internal-db:0-remote-0";
  const guests = [
    { name, address: "10.0.0.1", container: "box-podman-0" },
    { name: "box-0", address: "box-0", container: "vm" },
  ];
  const vm = service("vm", [], meta("vm", { "remote-node": "box-0" }));
  const resources = ONE_REPLICA + vm + service("app");
  const site = new Site(1, cibOf({ resources, constraints: only("app", "box-0") }), null, guests);
  site.run(30_000);
  expect([site.world.where("db"), site.world.where("app")]).toEqual([[name], ["box-0"]]);
  expectUnharmed(site);
});
