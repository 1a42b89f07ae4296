/** A node that nobody may recover is lost between a refresh and its probes. */
import { describe, expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, crash, pairs, service, setProperty, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;
const MONITORS = ['name="monitor" interval="7s" role="Promoted"', 'name="monitor" interval="11s"'];
const DB = service("db", MONITORS).replace("Dummy", "Stateful");
const PLAIN = `${service("app")}<clone id="dbs">${pairs("meta_attributes", "c", { promotable: "true" })}${DB}</clone>`;
const BOX = `<bundle id="box"><podman image="box" replicas="2" promoted-max="1"/><network ip-range-start="10.0.0.1"/>${DB}</bundle>`;
const FAR = connectionTo("far1", ['name="monitor" interval="60s" timeout="30s"']);
const VM = service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }));

const promotedOn = (id: string, node: string) =>
  `<rsc_location id="p" rsc="${id}" role="Promoted" node="${node}" score="1000"/>`;
const noBoxOn = (node: string) =>
  `<rsc_location id="no-${node}" rsc="box" node="${node}" score="-INFINITY"/>`;
const plainOn = (node: string, id: string) =>
  place("app", node) + place(id, "node2") + promotedOn("dbs", node);
const BOXED = noBoxOn("node1") + promotedOn("box", "box-1");

describe.each([
  ["a remote node", "far1", "far1", "node2", PLAIN + FAR, plainOn("far1", "far1")],
  ["a guest", "guest", "vm", "node2", PLAIN + VM, plainOn("guest", "vm")],
  ["a replica", "box-1", "box", "node3", BOX, BOXED],
  [
    "a remote node with a replica",
    "far1",
    "far1",
    "node2",
    FAR + BOX,
    BOXED + noBoxOn("node2") + place("far1", "node2") + place("box", "far1"),
  ],
])("%s", (_, node, id, host, resources, constraints) => {
  const modify = (site: Site, scope: string, input: string) =>
    site.cib("node1", { operation: "modify", scope, input, allowCreate: true });
  const outpost = (site: Site) => site.outposts.find(({ name }) => name === node)!;
  const tag = id === "box" ? "bundle" : "primitive";
  const spare: Record<string, (site: Site, on: boolean) => void> = {
    unmanaged(site: Site, on: boolean) {
      const meta = pairs("meta_attributes", "set", { "is-managed": String(!on) });
      modify(site, "resources", `<${tag} id="${id}">${meta}</${tag}>`);
    },
    "host in maintenance"(site: Site, on: boolean) {
      const set = pairs("instance_attributes", "set", { maintenance: String(on) });
      modify(site, "nodes", `<node id="${host.at(-1)}">${set}</node>`);
    },
  };
  const lose: Record<string, (site: Site) => void> = {
    silent: (site: Site) => Object.assign(outpost(site), { cut: true }),
    "shut down": (site: Site) => outpost(site).step({ type: "stop" }),
  };
  const erasures = [
    (site: Site) => site.call("node1", "historyDelete", { node: host, resource: node }),
    (site: Site) => site.machine("node1").request("reprobe", {}, () => {}),
    (site: Site) => crash(site, host),
    (site: Site) => site.machine(host).powerOff(),
  ];

  const cases = Object.keys(spare).flatMap((how) =>
    Object.keys(lose).flatMap((loss) =>
      erasures.map((_, skipped) => [how, loss, skipped] as const),
    ),
  );

  test.each(cases)(
    "%s, %s, erasures from %i on: nothing runs twice, and all returns in the end",
    (how, loss, skipped) => {
      const device = { pcmk_host_list: "node1 node2 node3 far1" };
      const score = pairs("instance_attributes", "n3", { "master-db": "5" });
      const cib = cibOf({ resources, constraints, device });
      const site = new Site(1, cib.replace('uname="node3"/>', `uname="node3">${score}</node>`));
      settle(site);
      const apps = site.world.where("app").length;
      spare[how]!(site, true);
      setProperty(site, "transition-delay", "1s");
      settle(site);
      site.call("node1", "reprobe", { node });
      for (const each of site.outposts) each.hurt = true;
      lose[loss]!(site);
      for (const erase of erasures.slice(skipped)) {
        site.run(200_000);
        erase(site);
      }
      site.run(200_000);
      spare[how]!(site, false);
      site.run(400_000);
      site.promoted.clear();
      site.run(12_000);
      expect(site.world.violations).toEqual([]);
      expect([site.world.where("app").length, site.promoted.size]).toEqual([apps, 1]);
    },
    LIMIT_MS,
  );
});
