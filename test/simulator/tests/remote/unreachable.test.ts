/** A connection migrates to a member that cannot reach its remote node. */
import { expect, test } from "bun:test";
import { routerOf } from "../../../../internal/engine/node/remote/takeover.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  prefer,
  service,
  settle,
  standby,
  status,
} from "../clusters.ts";

const LIMIT_MS = 60_000;
const NOT_NODE1 = '<rsc_location id="not" rsc="far1" node="node1" score="-INFINITY"/>';

/** node2 drives far1, where `app` runs. The members in `blind` have no route to it. */
function site(blind: Set<string>, more = ""): Site {
  const far = connectionTo("far1", ['name="monitor" interval="30s"']);
  const constraints = place("app", "far1") + place("far1", "node2") + more;
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources: service("app") + far, constraints, device }));
  const carry = cluster.onRemote!;
  cluster.onRemote = (member, effect) => {
    const astray = effect.type === "remote-connect" && blind.has(member.name);
    carry(member, astray ? { ...effect, host: "nowhere" } : effect);
  };
  settle(cluster);
  return cluster;
}

function driver(cluster: Site): string | undefined {
  const cib = parseXml(`<cib>${status(cluster)}</cib>`);
  return cib.ok ? routerOf(cib.value, "far1") : undefined;
}

test(
  "another member connects, and the connection moves when the route is back",
  () => {
    const blind = new Set(["node3"]);
    const cluster = site(blind);
    const done = deeds(cluster);
    prefer(cluster, "far1", "node3");
    cluster.run(40_000);
    expect(cluster.world.violations).toEqual([]);
    expect(driver(cluster)).toMatch(/node[12]/);
    blind.clear();
    cluster.run(15_000);
    expect([driver(cluster), cluster.world.violations]).toEqual(["node3", []]);
    expect(done.filter((deed) => /^(start|stop)/.test(deed))).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "the old driver stops the services when no other member may connect",
  () => {
    const cluster = site(new Set(["node3"]), NOT_NODE1);
    standby(cluster, 2);
    cluster.run(40_000);
    expect(cluster.world.violations).toEqual([]);
    expect(cluster.world.where("app").join()).toMatch(/^node[13]$/);
  },
  LIMIT_MS,
);

test.each([
  ["another member", ""],
  ["no other member", NOT_NODE1],
])(
  "a node that has died meanwhile is fenced, when %s may connect",
  (_, constraint) => {
    const cluster = site(new Set(), constraint);
    const far = cluster.remotes[0]!;
    far.hurt = true;
    far.cut = true;
    standby(cluster, 2);
    expect(cluster.runUntil(() => !far.powered, 70_000, 500)).toBe(true);
    cluster.run(5_000);
    expect(cluster.world.violations).toEqual([]);
    expect(cluster.world.where("app").join()).toMatch(/^node[13]$/);
  },
  LIMIT_MS,
);

test(
  "without fencing, a lost connection is made anew before anything is stopped over it",
  () => {
    const far = connectionTo("far1", ['name="monitor" interval="30s"']);
    const resources = service("app") + far;
    const properties = { "stonith-enabled": "false" };
    const cluster = new Site(
      1,
      cibOf({ resources, constraints: place("app", "far1"), properties }),
    );
    settle(cluster);
    cluster.remotes[0]!.killDaemon();
    prefer(cluster, "app", "node1");
    cluster.run(1_000);
    cluster.remotes[0]!.powerOn();
    cluster.run(60_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["node1"]]);
  },
  LIMIT_MS,
);
