/** An administrator has a remote node fenced, and its connection is due to start before that ends. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, pairs, service, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;

test(
  "nothing starts on a node that has booted before its fence device answers",
  () => {
    const interval = pairs("instance_attributes", "i", { reconnect_interval: "30s" });
    const connection = service("far1", ['name="monitor" interval="30s"'], interval);
    const resources = service("app") + connection.replace("Dummy", "remote");
    const device = { pcmk_host_list: "node1 node2 node3 far1" };
    const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), device }));
    settle(cluster);
    const far = cluster.remotes[0]!;
    far.step({ type: "stop" });
    cluster.run(5_000);
    far.hurt = true;
    const run = cluster.devices.run.bind(cluster.devices);
    cluster.devices.run = (by, agent, done) => {
      const lagMs = agent.stdin.includes("action=reboot") ? 30_000 : 0;
      run(by, agent, (code) => cluster.queue.after(lagMs, () => done(code)));
    };
    cluster.machine("node3").request("fence", { node: "far1", action: "reboot" }, () => {});
    cluster.run(80_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);
