/** What `muster node add`, `remove` and `address` read of the cluster that they change. */
import { lookup } from "node:dns/promises";
import { type Fencing, survivalNote, type Wishes } from "../../internal/administration/init/mod.ts";
import { isUp, type Snapshot, type Step } from "../../internal/administration/work/mod.ts";
import { UsageError } from "../../internal/command-support/program/mod.ts";
import { splitDevices } from "../../internal/engine/sbd/mod.ts";
import {
  type CorosyncConfig,
  type TotemTimers,
  timersIn,
} from "../../internal/foundations/corosync-conf/mod.ts";
import { Paths, readDefaults } from "../../internal/host/os/mod.ts";
import { ownConf, settingsOf } from "../../internal/operations/check/mod.ts";
import { runningCluster } from "../../internal/operations/setup/mod.ts";

type Machine = Wishes["nodes"][number];

export interface Members {
  now: Snapshot;
  conf: CorosyncConfig;
  /** The ring's timers for another number of nodes. */
  timersFor(nodes: number): TotemTimers;
  self: Machine;
  /** With `devices`, the list has only their agents. */
  fencing: Fencing;
  /** This node's device. */
  watchdog: string | undefined;
}

export async function readMembers(): Promise<Members> {
  const now = await runningCluster();
  const file = ownConf();
  const conf = settingsOf(file);
  const name = now.facts.seenFrom;
  const own = conf?.nodes.find((node) => node.name === name);
  if (now.working.nodesByName.get(name)?.isRemote)
    throw new UsageError(`${name} is a remote node; run this command on a cluster node`);
  if (!file || !conf || !own)
    throw new UsageError(
      `corosync.conf cannot be read, or does not name ${name}; see 'muster check'`,
    );
  const addresses = await Promise.all(
    [...own.addresses.values()].map(async (each) => (await lookup(each)).address),
  );
  const sbd = readDefaults(Paths.sbdDefaults);
  return {
    now,
    conf,
    timersFor: (nodes) => timersIn(file, nodes),
    self: { name, addresses },
    fencing: fencingOf(now, splitDevices(sbd["SBD_DEVICE"])),
    watchdog: sbd["SBD_WATCHDOG_DEV"],
  };
}

function fencingOf({ working: { config }, facts }: Snapshot, disks: string[]): Fencing {
  const devices = facts.resources
    .flatMap(({ agent }) => /^stonith:([\w-]+)$/.exec(agent)?.slice(1) ?? [])
    .filter((agent) => agent !== "fence_watchdog")
    .map((agent) => [agent]);
  if (config.haveWatchdog)
    return disks.length > 0 ? { kind: "disks", disks } : { kind: "watchdog", devices };
  return config.fencingEnabled ? { kind: "devices", devices } : { kind: "none" };
}

/** The step at the gate for work that takes a member out of the cluster. */
export function takingOut({ now, conf }: Members, node: string): Step {
  const names = conf.nodes.map(({ name }) => name);
  if (!names.includes(node))
    throw new UsageError(`'${node}' is not one of the cluster nodes ${names.join(", ")}`);
  return { kind: isUp(now.facts, node) ? "drain" : "change", node };
}

export function survivalWith({ conf }: Members, moreNodes: number, addsArbitrator = false): string {
  if (conf.nodes.some(({ votes }) => votes !== 1))
    return "The nodes have different votes: 'muster check' tells afterwards which failures the cluster survives.";
  const { device, autoTieBreaker: hasTieBreaker } = conf.quorum;
  return survivalNote({
    nodes: conf.nodes.length + moreNodes,
    deviceVotes: device?.votes ?? Number(addsArbitrator),
    hasTieBreaker,
  });
}
