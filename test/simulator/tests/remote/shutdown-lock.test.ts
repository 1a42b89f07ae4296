/** The state of a member that was added later stands behind those of the remote nodes. */
import { expect, test } from "bun:test";
import { readGraph } from "../../../../internal/engine/controller/mod.ts";
import { schedule, unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  fenced,
  prefer,
  service,
  setMeta,
  setProperty,
  settle,
  status,
} from "../clusters.ts";

test("with shutdown-lock, the order of the states does not decide whether a leaving node is fenced", () => {
  const resources = service("app") + connectionTo("far1");
  const constraints = place("app", "far1") + place("far1", "node2");
  const properties = { "shutdown-lock": "true" };
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, properties, device }));
  cluster.run(10_000);
  const cib = cluster.machine("node1").node!.cib.clone();
  const leaves = new Element("nvpair", { id: "leaves", name: "shutdown", value: "1" });
  const set = new Element("instance_attributes", { id: "status-far1" }, [leaves]);
  const far = cib.first("status")!.child("node_state", "far1")!;
  far.first("transient_attributes")?.remove();
  far.append(new Element("transient_attributes", { id: "far1" }, [set]));
  const actions = (): string[] => {
    const { graph } = schedule(cib, {
      nowMs: cluster.machine("node1").clockMs,
      rules: "muster",
    });
    return [...readGraph(graph).actions.values()].map(({ operationKey }) => operationKey).sort();
  };
  const usual = actions();
  expect(usual).toEqual(["app_stop_0", "far1_stop_0"]);
  const driver = cib.first("status")!.child("node_state", "2")!;
  driver.remove();
  cib.first("status")!.append(driver);
  expect(actions()).toEqual(usual);
  const shown = unpackStatus(cib, { nowMs: cluster.machine("node1").clockMs }).findNode("far1")!;
  expect([shown.online, shown.unclean]).toEqual([true, false]);
}, 600_000);

const frees: Record<string, (cluster: Site) => void> = {
  "its limit has passed"(cluster) {
    setProperty(cluster, "shutdown-lock-limit", "5s");
    cluster.run(30_000);
    setProperty(cluster, "shutdown-lock-limit", "0");
  },
  "it was switched off"(cluster) {
    setProperty(cluster, "shutdown-lock", "false");
    setProperty(cluster, "shutdown-lock", "true");
  },
  "its node came back while it was switched off"(cluster) {
    setProperty(cluster, "shutdown-lock", "false");
    prefer(cluster, "app", "node3");
    cluster.remotes[0]!.powerOn();
    cluster.run(30_000);
    setMeta(cluster, "app", { "target-role": "Stopped" });
    setProperty(cluster, "shutdown-lock", "true");
  },
};

test.each(Object.keys(frees))(
  "a lock to a remote node is gone for good once %s",
  (how) => {
    const cluster = new Site(
      1,
      cibOf({
        resources: service("app") + connectionTo("far1"),
        constraints: place("app", "far1"),
        properties: { "shutdown-lock": "true" },
        device: { pcmk_host_list: "node1 node2 node3 far1" },
      }),
    );
    settle(cluster);
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(60_000);
    expect(cluster.world.where("app")).toEqual([]);
    frees[how]!(cluster);
    setMeta(cluster, "app", { "target-role": "Stopped" });
    expect(status(cluster)).not.toMatch(/shutdown-lock="[1-9]/);
    setMeta(cluster, "app", { "target-role": "Started" });
    expect([cluster.world.where("app").length, fenced(cluster)]).toEqual([1, []]);
  },
  600_000,
);
