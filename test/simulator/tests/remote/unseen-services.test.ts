/** A service runs on a remote node that the cluster does not look at just now. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  pairs,
  prefer,
  service,
  setMeta,
  setProperty,
  settle,
} from "../clusters.ts";

const LIMIT_MS = 60_000;
const MONITOR = ['name="monitor" interval="10s"'];
const ban = (id: string, node: string) =>
  `<rsc_location id="no-${node}" rsc="${id}" node="${node}" score="-INFINITY"/>`;

function siteWith(xml = service("app", MONITOR), placement = place("app", "far1")): Site {
  const resources = connectionTo("far1", MONITOR) + xml;
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const constraints = placement + place("far1", "node2");
  const site = new Site(1, cibOf({ resources, constraints, device }));
  settle(site);
  return site;
}

/** Its promoted replica is on the remote node. */
function bundleSite(): Site {
  return siteWith(
    `<bundle id="box"><podman image="box" replicas="2" promoted-max="1"/>
        <network ip-range-start="10.0.0.1"/>${service("db", ['name="monitor" interval="7s" role="Promoted"']).replace("Dummy", "Stateful")}</bundle>`,
    `${ban("box", "node1")}${ban("box", "node2")}${place("box", "far1")}
        <rsc_location id="p" rsc="box" role="Promoted" node="box-1" score="1000"/>`,
  );
}

function modify(site: Site, scope: string, input: string): void {
  site.cib("node1", { operation: "modify", scope, input, allowCreate: true });
  site.run(3_000);
}

const setAttributes = (site: Site, values: Record<string, string>, node = "far1") =>
  modify(
    site,
    "nodes",
    `<node id="${node}" uname="${node}" type="remote">${pairs("instance_attributes", "a", values)}</node>`,
  );

function shutDown(site: Site): void {
  site.remotes[0]!.step({ type: "stop" });
  site.run(5_000);
}

function expectOnlyThere(site: Site): void {
  site.run(100_000);
  expect([site.world.where("app"), site.world.violations]).toEqual([["far1"], []]);
}

test.each([
  ["the cluster", (site: Site, on: string) => setProperty(site, "maintenance-mode", on)],
  ["the node", (site: Site, maintenance: string) => setAttributes(site, { maintenance })],
  ["the connection", (site: Site, maintenance: string) => setMeta(site, "far1", { maintenance })],
])(
  "without fencing, its daemon is restarted in the maintenance of %s",
  (_, maintain) => {
    const site = siteWith();
    setProperty(site, "stonith-enabled", "false");
    for (const end of [() => shutDown(site), () => site.remotes[0]!.killDaemon()]) {
      maintain(site, "true");
      end();
      site.run(100_000);
      site.remotes[0]!.powerOn();
      site.run(20_000);
      maintain(site, "false");
      expectOnlyThere(site);
    }
  },
  LIMIT_MS,
);

test(
  "the node returns in maintenance, and the service is moved there by hand",
  () => {
    const site = siteWith();
    shutDown(site);
    setProperty(site, "maintenance-mode", "true");
    site.world.kill(site.world.where("app")[0]!, "app");
    site.call("node1", "attributeClearFailures", {});
    site.call("node1", "reprobe", {});
    site.remotes[0]!.powerOn();
    site.world.arrive("far1", "app", site.queue.nowMs);
    settle(site);
    setProperty(site, "maintenance-mode", "false");
    expectOnlyThere(site);
  },
  LIMIT_MS,
);

test(
  "the node returns while all is stopped, and a sticky service prefers it",
  () => {
    const site = siteWith();
    setMeta(site, "app", { "resource-stickiness": "INFINITY" });
    shutDown(site);
    setProperty(site, "stop-all-resources", "true");
    site.remotes[0]!.powerOn();
    site.run(20_000);
    setProperty(site, "stop-all-resources", "false");
    expectOnlyThere(site);
  },
  LIMIT_MS,
);

test(
  "the node has resource-discovery-enabled=false, and its driver dies",
  () => {
    const site = siteWith();
    setMeta(site, "app", { "resource-stickiness": "INFINITY" });
    setAttributes(site, { "resource-discovery-enabled": "false" });
    prefer(site, "app", "node1");
    site.machine("node2").powerOff();
    expectOnlyThere(site);
  },
  LIMIT_MS,
);

function loseAfterRefresh(site: Site): void {
  setProperty(site, "transition-delay", "1s");
  site.call("node1", "reprobe", { node: "far1" });
  for (const each of site.outposts) each.hurt = true;
  site.remotes[0]!.killDaemon();
  site.run(3_000);
}

test(
  "a forgotten instance counts against clone-max",
  () => {
    const meta = pairs("meta_attributes", "c", { "clone-max": "2" });
    const site = siteWith(`<clone id="dbs">${meta}${service("db")}</clone>`, place("dbs", "far1"));
    const before = site.world.where("db");
    setMeta(site, "far1", { "is-managed": "false" });
    loseAfterRefresh(site);
    site.run(100_000);
    expect(site.world.where("db")).toEqual(before);
  },
  LIMIT_MS,
);

test(
  "a forgotten replica stays promoted alone when its host returns after a failed fencing",
  () => {
    const site = bundleSite();
    setMeta(site, "fence", { "target-role": "Stopped" });
    loseAfterRefresh(site);
    modify(site, "constraints", ban("box", "far1"));
    site.run(60_000);
    site.remotes[0]!.powerOn();
    site.run(100_000);
    expect(site.world.violations).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "a replica is not forgotten when it is connected twice without a probe",
  () => {
    const site = bundleSite();
    setProperty(site, "transition-delay", "1s");
    setAttributes(site, { maintenance: "true" });
    site.call("node1", "reprobe", { node: "far1" });
    shutDown(site);
    site.run(44_000);
    setMeta(site, "far1", { "is-managed": "false" });
    site.run(100_000);
    expect(site.world.violations).toEqual([]);
  },
  LIMIT_MS,
);

test.each(["false", "true"])(
  "a forgotten replica holds back no promotion once its container has ended (maintenance=%s)",
  (maintenance) => {
    const site = bundleSite();
    setProperty(site, "transition-delay", "1s");
    setAttributes(site, { maintenance }, "box-1");
    site.call("node1", "reprobe", { node: "box-1" });
    Object.assign(site.outposts.find(({ name }) => name === "box-1")!, { hurt: true, cut: true });
    for (const role of ["Stopped", "Started"]) {
      site.run(400_000);
      modify(
        site,
        "resources",
        `<bundle id="box">${pairs("meta_attributes", "b", { "target-role": role })}</bundle>`,
      );
    }
    site.promoted.clear();
    site.run(200_000);
    expect([[...site.promoted], site.world.violations]).toEqual([["box-0"], []]);
  },
  LIMIT_MS,
);

test(
  "a replica that needs no fencing is demoted when its host's daemon dies",
  () => {
    const site = bundleSite();
    modify(
      site,
      "resources",
      `<bundle id="box">${pairs("meta_attributes", "b", { requires: "quorum" })}</bundle>`,
    );
    setMeta(site, "fence", { "target-role": "Stopped" });
    for (const each of site.outposts) each.hurt = true;
    site.remotes[0]!.killDaemon();
    site.run(100_000);
    expect(site.world.violations).toEqual([]);
  },
  LIMIT_MS,
);

test.each(["false", "true"])(
  "without fencing, a later maintenance does not revive a dead node's history (died in one: %s)",
  (maintenance) => {
    const site = siteWith();
    setProperty(site, "stonith-enabled", "false");
    setAttributes(site, { maintenance });
    Object.assign(site.remotes[0]!, { hurt: true }).powerOff();
    for (const later of ["false", "true"]) {
      site.run(300_000);
      setAttributes(site, { maintenance: later });
    }
    site.world.kill(site.world.where("app")[0]!, "app");
    site.run(30_000);
    expect(site.world.where("app").length).toBe(1);
  },
  LIMIT_MS,
);
