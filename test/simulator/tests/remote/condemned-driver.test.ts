/** A driver is due to be fenced for a failed stop, but still runs and would report the loss of its connections. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, deeds, fenced, prefer, service, settle } from "../clusters.ts";

test.each(["node1", "node3"].flatMap((driver) => ["own", "stock"].map((each) => [driver, each])))(
  "the remote node of %s, with the %s daemon, runs on though the first fencing fails",
  (driver, dialect) => {
    const resources =
      connectionTo("far1", ['name="monitor" interval="30s"']) + service("app") + service("bad");
    const constraints =
      place("far1", driver) + place("app", "far1") + place("bad", driver) + place("fence", "node2");
    const device = { pcmk_host_list: "node1 node2 node3 far1" };
    const cluster = new Site(1, cibOf({ resources, constraints, device }));
    Object.assign(cluster.remotes[0]!, { dialect });
    settle(cluster);
    const [since, done] = [cluster.log.length, deeds(cluster)];
    Object.assign(cluster, { fencing: "fails", fencingMs: 8_000 });
    cluster.world.script(`${driver}/bad/stop`, { rc: 1 });
    prefer(cluster, "bad", "node2");
    const failed = () => cluster.log.slice(since).some((line) => /Fencing of .* failed/.test(line));
    expect(cluster.runUntil(failed, 60_000, 5)).toBe(true);
    cluster.fencing = "works";
    cluster.run(90_000);
    expect(fenced(cluster)).toEqual([driver]);
    expect(done).not.toContain("stop far1");
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
    cluster.world.clearScripts();
    prefer(cluster, "app", "node2");
    cluster.run(10_000);
    expect(cluster.world.where("app")).toEqual(["node2"]);
  },
  600_000,
);

test.each(["node1", "node3"])("a replica on the remote node of %s runs on", (driver) => {
  const box = `<bundle id="box"><podman image="box" replicas="1"/><network ip-range-start="10.0.0.1"/>${service("db")}</bundle>`;
  const resources = connectionTo("far1", ['name="monitor" interval="30s"']) + service("bad") + box;
  const constraints = place("far1", driver) + place("bad", driver) + place("box", "far1");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  settle(cluster);
  const done = deeds(cluster);
  cluster.world.script(`${driver}/bad/stop`, { rc: 1 });
  prefer(cluster, "bad", "node2");
  cluster.run(15_000);
  expect(fenced(cluster)).toEqual([driver]);
  expect(done).not.toContain("stop far1");
  expect([cluster.world.where("db"), cluster.world.violations]).toEqual([["box-0"], []]);
});
