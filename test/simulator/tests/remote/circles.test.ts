/** The orders that a guest implies close a circle with the configured ones. Pacemaker stands still in each. */
import { expect, test } from "bun:test";
import { concessionNotices, schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { meta } from "../../world/configuration.ts";
import { GUESTS, place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  expectUnharmed,
  onMembers,
  pairs,
  service,
  settle,
  standby,
} from "../clusters.ts";

const vm = (values = {}) => service("vm", [], meta("vm", { "remote-node": "guest", ...values }));
const migrating = (id: string) => service(id, [], meta(id, { "allow-migrate": "true" }));
const order = (first: string, then: string) =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}"/>`;
const score = (id: string, node: string, value: string) =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${value}"/>`;
const never = (id: string, node: string) =>
  `<rsc_location id="no-${id}-${node}" rsc="${id}" node="${node}" score="-INFINITY" resource-discovery="never"/>`;
const BOX = `<bundle id="box"><podman image="box"/><network ip-range-start="10.0.0.1"/>${service("db")}</bundle>`;

/** The site at rest, and `RESOURCE ACTION` for each operation that ends from then on. */
function atRest(cib: string) {
  const site = new Site(1, cib);
  site.world.clones.add("mount");
  site.devices.others.set("guest", () => {});
  settle(site);
  const done: string[] = [];
  site.world.listeners.push(({ resource, action, rc }) => {
    if (rc !== null) done.push(`${resource} ${action}`);
  });
  return { site, done };
}

test.each(["Started", "Stopped"])(
  "one push changes the device that unfences, and adds a guest's machine that is %s",
  (role) => {
    const provides = meta("fence", { provides: "unfencing" });
    const cib = cibOf({ resources: service("app"), constraints: place("app", "node1") });
    const { site } = atRest(cib.replace('type="fence_sim">', `$&${provides}`));
    const values = { devices: "a,b", pcmk_host_list: "node1 node2 node3 guest" };
    const device = `<primitive id="fence">${pairs("instance_attributes", "device", values)}</primitive>`;
    const input = `<resources>${device}${vm({ "target-role": role })}</resources>`;
    site.cib("node1", { operation: "modify", scope: "resources", input });
    site.run(60_000);
    standby(site, 1);
    site.run(60_000);
    expect(site.world.activeOn("node1")).toEqual([]);
    expect(site.world.where("app")).toHaveLength(1);
    expect(site.world.where("vm")).toHaveLength(role === "Started" ? 1 : 0);
  },
);

test("one push changes that device, and adds a service after a running group", () => {
  const provides = meta("fence", { provides: "unfencing" });
  const cib = cibOf({ resources: `<group id="group">${service("disk")}</group>` });
  const { site } = atRest(cib.replace('type="fence_sim">', `$&${provides}`));
  const device = `<primitive id="fence">${pairs("instance_attributes", "device", { devices: "a,b" })}</primitive>`;
  const input = `<configuration><resources>${device}${service("app")}</resources>
    <constraints>${order("group", "app")}</constraints></configuration>`;
  site.cib("node1", { operation: "modify", scope: "configuration", input });
  site.run(60_000);
  expect(site.world.where("app")).toHaveLength(1);
});

const afterClone = cibOf({
  resources: `<clone id="mounts">${service("mount")}</clone>${vm()}${migrating("app")}${migrating("other")}`,
  constraints:
    ["vm", "app", "other"].map((id) => place(id, "node2")).join("") +
    ["app", "other"].map((id) => score(id, "guest", "-INFINITY")).join("") +
    order("mounts", "app"),
});

test.each(["standby", "shutdown"])(
  "%s of the host of a guest and of a service that would migrate after a clone in that guest",
  (how) => {
    const { site, done } = atRest(afterClone);
    if (how === "standby") standby(site, 2);
    else site.machine("node2").shutDown();
    site.run(60_000);
    expect(site.world.activeOn("node2")).toEqual([]);
    expect(site.world.activeOn("guest")).toEqual(["mount"]);
    expect(done).toContain("app start");
    expect(done).toContain("other migrate_from");
    expect(done).not.toContain("other start");
    expectUnharmed(site);
  },
);

test("the migration that is given up is named for the log", () => {
  const { site } = atRest(afterClone.replace(place("other", "node2"), place("other", "node1")));
  const cib = site.machine("node1").node!.cib.clone();
  for (const id of ["vm", "app"]) cib.byId(`place-${id}`, "rsc_location")!.set("node", "node3");
  const { working } = schedule(cib, { nowMs: site.lastDecision.clockMs, rules: "muster" });
  expect(concessionNotices(working)).toEqual([expect.stringMatching(/^app is restarted/)]);
});

test.each([
  ["true", true],
  ["false", true],
  ["false", false],
])(
  "a service migrates into a guest that leaves its host, live: %s, followed: %p",
  (live, followed) => {
    const follower = `${order("app", "web")}<rsc_colocation id="with" rsc="web" with-rsc="app" score="INFINITY"/>`;
    const { site, done } = atRest(
      cibOf({
        resources: vm({ "allow-migrate": live }) + migrating("app") + service("web"),
        constraints:
          place("vm", "node2") +
          place("app", "node2") +
          score("app", "guest", "50") +
          (followed ? follower : place("web", "node1")),
      }),
    );
    standby(site, 2);
    site.run(60_000);
    expect(site.world.activeOn("node2")).toEqual([]);
    expect(site.world.where("app")).toEqual(["guest"]);
    expect(done).toContain("app migrate_from");
    expect(done).not.toContain("app start");
    expectUnharmed(site);
  },
);

test("a circle among the configured orders stops nothing", () => {
  const { site, done } = atRest(
    cibOf({
      resources: vm() + migrating("a") + migrating("b"),
      constraints: place("a", "node2") + place("b", "node2") + place("vm", "node1"),
    }),
  );
  const input = `<constraints>${order("a", "b")}${order("b", "a")}</constraints>`;
  site.cib("node1", { operation: "modify", scope: "constraints", input });
  standby(site, 2);
  site.run(60_000);
  expect(done.filter((each) => /^[ab] /.test(each))).toEqual([]);
  expect(site.log.join("\n")).toContain("never ran");
});

const WITH_STORE = `<rsc_colocation id="with" rsc="vm" with-rsc="store" score="INFINITY"/>`;

// Its stop in the guest would wait for the machine's, and that for everything in the guest.
for (const rc of [0, 1])
  test.each([
    ["in its group", `<group id="both">${service("store")}${vm()}</group>`, ""],
    ["by constraints", service("store") + vm(), order("store", "vm") + WITH_STORE],
  ])(
    `what a machine needs %s would answer a probe in the guest with ${rc}`,
    (_, needs, constraints) => {
      const resources = needs + service("app");
      const site = new Site(
        1,
        cibOf({ resources, constraints: constraints + place("app", "guest") }),
      );
      site.world.script("guest/store/monitor", { rc });
      site.run(30_000);
      site.call("node1", "reprobe", {});
      site.run(30_000);
      expect(site.world.activeOn("guest")).toEqual(["app"]);
      expect(site.log.join("\n")).not.toContain("never ran");
      expectUnharmed(site);
    },
  );

const machine = (n: string) =>
  service(`vm${n}`, [], meta(`vm${n}`, { "remote-node": `guest${n}` }));
const TWO_GUESTS = [...GUESTS, { name: "guest2", address: "guest2", container: "vm2" }];
const both = (each: (n: string) => string) => ["", "2"].map(each).join("");
const grouped = (n: string) => `<group id="g${n}">${service(`fs${n}`)}${machine(n)}</group>`;
const apart = both((n) => service(`fs${n}`) + machine(n));
const ordered = both((n) => order(`fs${n}`, `vm${n}`));
const beside = (a: string, b: string) =>
  `<rsc_colocation id="${a}-with-${b}" rsc="${a}" with-rsc="${b}" score="INFINITY"/>`;

test.each([
  ["groups", both(grouped), "", "true"],
  ["colocations", apart, ordered + both((n) => beside(`vm${n}`, `fs${n}`)), "true"],
  ["colocations the other way", apart, ordered + both((n) => beside(`fs${n}`, `vm${n}`)), "true"],
  [
    "colocations by way of a clone",
    apart + both((n) => `${service(`lv${n}`)}<clone id="c${n}">${service(`m${n}`)}</clone>`),
    ordered +
      both(
        (n) => beside(`c${n}`, `lv${n}`) + beside(`fs${n}`, `c${n}`) + beside(`vm${n}`, `c${n}`),
      ),
    "true",
  ],
  [
    "colocations with a volume",
    apart + both((n) => service(`lv${n}`)),
    ordered + both((n) => beside(`fs${n}`, `lv${n}`) + beside(`vm${n}`, `lv${n}`)),
    "true",
  ],
  [
    "groups in an opt-in cluster",
    both(grouped),
    ["fence", "g", "g2"].map(onMembers).join(""),
    "false",
  ],
])(
  "what two machines need is kept out of both guests by %s, and would fail a probe there",
  (_, resources, constraints, symmetric) => {
    const cib = cibOf({
      resources: resources + service("app"),
      constraints: constraints + place("app", "guest"),
      properties: { "symmetric-cluster": symmetric },
    });
    const site = new Site(1, cib, null, TWO_GUESTS);
    for (const guest of ["guest", "guest2"])
      for (const id of ["fs", "fs2"]) site.world.script(`${guest}/${id}/monitor`, { rc: 1 });
    site.run(60_000);
    expect(site.world.activeOn("guest")).toEqual(["app"]);
    expect(site.log.join("\n")).toContain("to remote node guest2");
    expect(site.log.join("\n")).not.toContain("never ran");
    expectUnharmed(site);
  },
);

test("what one machine needs may run in another guest, and is found there", () => {
  const cib = cibOf({
    resources: `${both(machine)}${service("dns")}<clone id="mounts">${service("mount")}</clone>`,
    constraints:
      order("dns", "vm2") +
      place("dns", "guest") +
      beside("dns", "mounts") +
      beside("vm2", "mounts"),
  });
  const site = new Site(1, cib, null, TWO_GUESTS);
  site.world.clones.add("mount");
  site.run(60_000);
  site.call("node1", "reprobe", {});
  site.run(60_000);
  expect(site.world.where("dns")).toEqual(["guest"]);
  expect(site.world.where("vm2")).toHaveLength(1);
  expectUnharmed(site);
});

test("what only a clone's role is colocated with ties no service to a machine's host", () => {
  const clone = `<clone id="mounts">${meta("mounts", { promotable: "true" })}${service("mount")}</clone>`;
  const role = beside("mounts", "vip").replace("/>", ' rsc-role="Promoted"/>');
  const cib = cibOf({
    resources: both(machine) + service("dns") + service("vip") + clone,
    constraints:
      order("dns", "vm2") +
      place("dns", "guest") +
      beside("dns", "mounts") +
      beside("vm2", "mounts") +
      role,
  });
  const site = new Site(1, cib, null, TWO_GUESTS);
  site.world.clones.add("mount");
  site.run(60_000);
  expect(site.world.where("dns")).toEqual(["guest"]);
});

test.each([
  ["Mandatory", "service"],
  ["Optional", "service"],
  ["Mandatory", "bundle"],
])(
  "a dead driver's tunnel does not wait for a replica that only it leads to: %s, a %s",
  (kind, form) => {
    const tunnel =
      form === "bundle" ? '<bundle id="vpn"><podman image="vpn"/></bundle>' : service("vpn");
    const resources = connectionTo("far1") + tunnel + service("web") + BOX;
    const constraints =
      ["far1", "vpn", "web"].map((id) => place(id, "node1")).join("") +
      score("box", "far1", "INFINITY") +
      never("vpn", "far1") +
      `<rsc_order id="after-vpn" first="vpn" then="far1" kind="${kind}"/>`;
    const cluster = new Site(1, cibOf({ resources, constraints }));
    cluster.run(20_000);
    expect(cluster.world.where("box-podman-0")).toEqual(["far1"]);
    cluster.machine("node1").powerOff();
    cluster.run(120_000);
    const copies = [form === "bundle" ? "vpn-podman-0" : "vpn", "web", "db"].map(
      (id) => cluster.world.where(id).length,
    );
    expect([copies, cluster.world.violations]).toEqual([[1, 1, 1], []]);
  },
  600_000,
);

test("nor for a replica on another remote node, which waits for a follower on the first", () => {
  const resources =
    connectionTo("far1") + connectionTo("far2") + service("vpn") + service("app") + BOX;
  const constraints =
    ["far1", "far2", "vpn"].map((id) => place(id, "node1")).join("") +
    score("box", "far2", "INFINITY") +
    score("app", "far1", "INFINITY") +
    never("vpn", "far1") +
    never("vpn", "far2") +
    order("vpn", "far1") +
    order("box", "app");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  cluster.run(20_000);
  cluster.machine("node1").powerOff();
  cluster.run(120_000);
  const copies = ["vpn", "app", "db"].map((id) => cluster.world.where(id).length);
  expect([copies, cluster.world.violations]).toEqual([[1, 1, 1], []]);
}, 600_000);
