/** A remote node that is down when the cluster starts has no state yet. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, service, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;
const MONITOR = ['name="monitor" interval="10s"'];

function withoutFar1(hosts: string): Site {
  const resources = service("app", MONITOR) + connectionTo("far1", MONITOR);
  const device = { pcmk_host_list: hosts };
  const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), device }));
  cluster.remotes[0]!.hurt = true;
  cluster.remotes[0]!.powerOff();
  return cluster;
}

test(
  "its fencing does not count again for the next DC",
  () => {
    const cluster = withoutFar1("node1 node2 node3 far1");
    cluster.run(90_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
    cluster.machine(cluster.machine("node1").node!.dcName!).powerOff();
    cluster.remotes[0]!.hurt = true;
    cluster.remotes[0]!.killDaemon();
    cluster.run(15_000);
    expect(cluster.world.violations).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "it can be confirmed as fenced, and is recorded as a remote node",
  () => {
    const cluster = withoutFar1("node1 node2 node3");
    cluster.run(130_000);
    expect(cluster.world.where("app")).toEqual([]);
    cluster.call("node2", "fenceConfirm", { node: "far1" });
    settle(cluster);
    expect(cluster.world.where("app")).toHaveLength(1);
    const state = cluster.machine("node1").node!.cib.first("status")!.child("node_state", "far1")!;
    const facts = ["remote_node", "node_fenced", "crmd"].map((name) => state.get(name));
    expect(facts).toEqual(["true", "1", null]);
  },
  LIMIT_MS,
);

test.each([
  ["never", "ne", "-INFINITY", "and"],
  ["exclusive", "eq", "0", "or"],
])(
  "a rule with resource-discovery=%s knows its name, so a start elsewhere waits for it",
  (discovery, operation, score, joined) => {
    const remotes = ["far1", "far2"];
    const resources =
      service("app", MONITOR) + remotes.map((id) => connectionTo(id, MONITOR)).join("");
    const names = remotes.map(
      (name) =>
        `<expression id="is-${name}" attribute="#uname" operation="${operation}" value="${name}"/>`,
    );
    const constraints = `<rsc_location id="only" rsc="app" resource-discovery="${discovery}">
      <rule id="only-rule" score="${score}" boolean-op="${joined}">${names.join("")}</rule></rsc_location>`;
    const device = { pcmk_host_list: "node1 node2 node3 far2" };
    const cluster = new Site(1, cibOf({ resources, constraints, device }));
    cluster.world.arrive("far1", "app", cluster.queue.nowMs);
    cluster.remotes[0]!.hurt = true;
    cluster.remotes[0]!.killDaemon();
    cluster.run(200_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
    cluster.remotes[0]!.powerOff();
    cluster.call("node2", "fenceConfirm", { node: "far1" });
    cluster.run(100_000);
    expect(cluster.world.where("app")).toEqual(["far2"]);
  },
  LIMIT_MS,
);
