/** What can happen to a cluster of the enumeration. The test on machines has the same names for the same events. */

import { COMMANDS } from "../commands.ts";
import { goOnAlone } from "../last-node.ts";
import type { Machine } from "../machine.ts";
import { nothing } from "../stage.ts";
import { CLUSTERS, type ClusterName, hasRemote, REMOTE, UNITS } from "./clusters.ts";
import type { Site } from "./site.ts";

export interface Event {
  /** `node` is a node's name, `all`, or empty. What it returns ends the event. */
  begin(site: Site, node: string): () => void;
  /** It can strike one node, all of them, or the cluster as a whole. */
  strikes: readonly ("node" | "all" | "cluster")[];
  /** It is over at once, and has no end of its own. */
  isMomentary?: true;
  /** It asks the engine to stop, which then has to end. */
  stops?: true;
  /** Whom it harms, if not the node that it strikes. With `everybody`, no service is expected while it lasts. */
  harms?: "arbitrator" | "remote" | "standby" | "everybody";
  /** Clusters meet it most often, so its pairs are tried in more phases, and in CI. */
  isCommon?: true;
  /** It is one step of the sequences around a cut, and has no part in the pairs. */
  isStep?: true;
  fits?(cluster: ClusterName): boolean;
}

/** How long systemd takes to start a daemon that has crashed. */
const RESTART_MS = 1_000;
/** By then the last node has lost its quorum, and somebody has seen that. */
const NOTICED_MS = 25_000;
const ONE = ["node"] as const;
const ONE_OR_ALL = ["node", "all"] as const;

/** A command of the scripts' language, with `%` for the node. */
function command(line: string): Event["begin"] {
  return (site, node) => {
    const [name, ...words] = line.replace("%", node).split(" ");
    return COMMANDS[name!]!(site, words);
  };
}

/** That command, which is undone after so long. */
function briefly(line: string, forMs: number): Pick<Event, "begin" | "isMomentary"> {
  return {
    isMomentary: true,
    begin(site, node) {
      site.cluster.queue.after(forMs, command(line)(site, node));
      return nothing;
    },
  };
}

const hasArbitrator = (cluster: ClusterName): boolean => "qdevice" in CLUSTERS[cluster];

const OF_REMOTE = { strikes: ["cluster"], harms: "remote", fits: hasRemote } as const;

export const EVENTS: Readonly<Record<string, Event>> = {
  "power-loss": { isCommon: true, strikes: ONE_OR_ALL, begin: command("power-off %") },
  shutdown: { isCommon: true, strikes: ONE_OR_ALL, stops: true, begin: command("halt %") },
  reboot: { strikes: ONE, stops: true, ...briefly("halt %", 0) },
  pause: { strikes: ONE, begin: command("pause %") },
  cut: {
    isCommon: true,
    strikes: ONE_OR_ALL,
    begin: ({ network }, node) => network.cut(node, ["ring", "replication", "arbitrator"]),
  },
  "cut-ring": { strikes: ONE, begin: ({ network }, node) => network.cut(node, ["ring"]) },
  split: {
    isCommon: true,
    strikes: ["cluster"],
    harms: "standby",
    fits: (cluster) => CLUSTERS[cluster].nodes === 2,
    begin: ({ network }) => network.cut("all", ["ring", "replication"]),
  },
  "cut-clients": { strikes: ONE, begin: command("unplug %") },
  "slow-replication": {
    isCommon: true,
    strikes: ONE,
    begin({ database }, node) {
      database.lagging.add(node);
      return () => database.lagging.delete(node);
    },
  },
  "arbitrator-off": {
    strikes: ["cluster"],
    harms: "arbitrator",
    fits: hasArbitrator,
    begin: command("arbitrator off"),
  },
  "remote-power-loss": {
    ...OF_REMOTE,
    isCommon: true,
    begin({ remote }) {
      remote!.isUnplugged = true;
      remote!.machine.powerOff();
      return () => {
        remote!.isUnplugged = false;
        remote!.boot();
      };
    },
  },
  "remote-cut": {
    ...OF_REMOTE,
    isCommon: true,
    begin: ({ network }) => network.cut(REMOTE, ["replication"]),
  },
  "remote-stop": {
    ...OF_REMOTE,
    begin({ cluster, remote }) {
      remote!.machine.step({ type: "stop" });
      // A start waits for a stop that is still under way.
      const start = (): void => {
        if (remote!.machine.isStopping) cluster.queue.after(RESTART_MS, start);
        else if (remote!.machine.powered) remote!.boot();
      };
      return start;
    },
  },
  "remote-kill-daemon": {
    ...OF_REMOTE,
    isMomentary: true,
    begin({ cluster, remote }) {
      remote!.machine.killDaemon();
      cluster.queue.after(RESTART_MS, () => remote!.machine.powered && remote!.boot());
      return nothing;
    },
  },
  "stop-cluster": { strikes: ONE_OR_ALL, stops: true, begin: command("stop-cluster %") },
  "restart-engine": { strikes: ONE, stops: true, ...briefly("shut-down %", 0) },
  "kill-engine": { strikes: ONE, ...briefly("kill-engine %", RESTART_MS) },
  "kill-ring": {
    strikes: ONE,
    isMomentary: true,
    begin({ cluster }, node) {
      const machine = cluster.machine(node);
      if (!machine.ringRuns) return nothing;
      machine.stopRing();
      cluster.queue.after(RESTART_MS, () => machine.startEngine());
      return nothing;
    },
  },
  "stop-engine": { strikes: ONE, isStep: true, stops: true, begin: command("shut-down %") },
  "start-engine": { strikes: ONE, isStep: true, ...briefly("start-engine %", 0) },
  "kill-service": {
    strikes: ONE,
    isMomentary: true,
    begin({ cluster, database }, node) {
      database.node(node).server = null;
      for (const unit of UNITS.filter((each) => cluster.world.runs(node, each))) {
        cluster.world.kill(node, unit);
        cluster.machine(node).systemd.announce({ type: "unit-crashed", unit: `${unit}.service` });
      }
      return nothing;
    },
  },
  "hang-service": {
    strikes: ONE,
    begin(site, node) {
      const { server } = site.database.node(node);
      if (server !== null) server.health = "hung";
      return command("web-hangs %")(site, node);
    },
  },
  /** All other machines lose power, and the administrator has this node go on alone. They come back together. */
  "last-node": {
    strikes: ONE,
    harms: "everybody",
    begin(site, node) {
      const { cluster } = site;
      const others = cluster.machines.flatMap(({ name }) => (name === node ? [] : name));
      const lines = [
        `power-off ${others.join(" ")}`,
        ...(cluster.quorumDevices ? ["arbitrator off"] : []),
      ];
      const ends = lines.map((line) => command(line)(site, node));
      ends.push(cluster.queue.after(NOTICED_MS, () => EVENTS["node-lost"]!.begin(site, node)));
      return () => {
        for (const end of ends) end();
      };
    },
  },
  "node-lost": {
    strikes: ONE,
    isMomentary: true,
    harms: "everybody",
    begin({ cluster, network }, node) {
      const { clients } = cluster.world;
      const hasAddress = (name: string): boolean =>
        cluster.world.activeOn(name).some((id) => id.endsWith("-address"));
      const canSee = ({ name }: Machine): boolean =>
        ![node, name].some((each) => network.isCut(each, "replication")) ||
        (hasAddress(name) && clients.isConnected(name) && clients.isConnected(node));
      goOnAlone(cluster, cluster.machine(node), canSee);
      return nothing;
    },
  },
  "lying-stop": { strikes: ONE, harms: "everybody", begin: command("agent %/shop/stop lies") },
  "leaving-stop": {
    strikes: ONE,
    isStep: true,
    harms: "everybody",
    begin: command("agent %/shop/stop leaves"),
  },
  "full-disk": { strikes: ONE, begin: command("disk % full") },
  "wrong-clock": { strikes: ONE, begin: command("clock % step=-90000") },
  standby: { strikes: ONE, begin: command("standby % on") },
  maintenance: {
    isCommon: true,
    strikes: ["node", "cluster"],
    harms: "everybody",
    begin: (site, node) =>
      command(node === "" ? "option maintenance-mode true" : "maintenance % on")(site, node),
  },
};
