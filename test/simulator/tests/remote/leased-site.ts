/** The cluster of `muster init` with a remote node that has a watchdog. `app` prefers it, and node1 connects to it. */
import { expect } from "bun:test";
import { checkedWatchdogs } from "../../../../internal/engine/fencer/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { promisedWatchdogs } from "../../../../internal/foundations/cib/mod.ts";
import { switchRestartResets } from "../../../../internal/reports/forecast/mod.ts";
import { incidentsOf } from "../../../../internal/reports/timeline/mod.ts";
import { SimulatedCluster } from "../../world/cluster.ts";
import { Network } from "../../world/enumeration/network.ts";
import { Remote } from "../../world/enumeration/remote.ts";
import { place } from "../../world/remote/configuration.ts";
import { Files } from "../../world/reports/files.ts";
import { INIT_WATCHDOG_MS, initProperties } from "../../world/watchdogs/init.ts";
import { cibOf, connectionTo, service, settle } from "../clusters.ts";

interface Wishes {
  nodes?: 2 | 3;
  /** More of them. */
  resources?: string;
  constraints?: string;
}

export function leasedSite({ nodes = 3, resources = "", constraints = "" }: Wishes = {}) {
  const monitor = ['name="monitor" interval="10s" timeout="30s"'];
  const cib = cibOf({
    nodes,
    resources: service("app", monitor) + connectionTo("far1", monitor) + resources,
    constraints: place("app", "far1") + place("far1", "node1") + constraints,
    properties: initProperties("unproven"),
  }).replace(/<primitive id="fence".*?<\/primitive>/s, "");
  const cluster = new SimulatedCluster({
    nodes,
    seed: 1,
    cib,
    packets: true,
    rebootMs: 15_000,
    init: "unproven",
    watchdogMs: INIT_WATCHDOG_MS,
    ...(nodes === 2 && { qdevice: "ffsplit" }),
  });
  const network = new Network(cluster);
  const remote = new Remote(cluster, network, 15_000);
  const resets: string[] = [];
  cluster.onReset.push(({ name }) => resets.push(name));
  const files = cluster.machines.map((machine) => {
    const own = new Files(machine);
    machine.onEffect = (effect) => own.take(effect);
    return own;
  });
  cluster.noteDeeds();
  cluster.powerOn();
  const cibNow = () => cluster.machines.findLast(({ node }) => node !== null)!.node!.cib;
  cluster.run(50);
  cluster.runUntil(() => checkedWatchdogs(cibNow()).has("far1"), 30_000);
  // A watchdog that counts has to outlast a power cut from that moment on.
  expect(promisedWatchdogs(cibNow()).has("far1")).toBe(true);
  settle(cluster);
  cluster.run(15_000);
  const home = () => cluster.world.where("app").join();
  expect([home(), checkedWatchdogs(cibNow()).has("far1")]).toEqual(["far1", true]);
  return {
    cluster,
    network,
    remote,
    /** Of members. */
    resets,
    cibNow,
    /** As each member tells them. */
    incidents: () => files.map((each) => incidentsOf(each.facts(), 0)),
    home,
    /** The machines that `muster check` names for a restart of the switch. */
    named: () =>
      switchRestartResets(unpackStatus(cibNow(), { nowMs: cluster.queue.nowMs })).flatMap(
        (each) => each.nodes,
      ),
    cut: (node: string) => network.cut(node, ["ring", "replication", "arbitrator"]),
  };
}
