/** Fencing by watchdog alone: whether it is proven, and whether it resets and waits no more than it must. */

import { checkedWatchdogs, fencesItself, SBD_DISK_COUNT } from "../../../engine/fencer/mod.ts";
import {
  PROOF_ATTRIBUTE,
  proofIn,
  resetWithinMs,
  type WatchdogProof,
} from "../../../engine/sbd/mod.ts";
import { type Node, primitivesOf } from "../../../engine/scheduler/mod.ts";
import { shell } from "../../../foundations/base/mod.ts";
import { propertiesAt } from "../../../foundations/cib/mod.ts";
import { nameList, say } from "../../../foundations/messages/mod.ts";
import { neededSyncMs } from "../../../ring/qdevice/mod.ts";
import { hasLease, switchRestartResets } from "../../forecast/mod.ts";
import { type Cluster, namesOf } from "../cluster.ts";
import { timersFor } from "../failures.ts";
import type { Check } from "../types.ts";
import { unitsOf } from "../units.ts";

/** Only a node that runs tells of its watchdog. */
function watched({ members, fencing, working }: Cluster): Node[] {
  if (!working.config.haveWatchdog || !working.config.fencingEnabled) return [];
  return members.filter(
    ({ online, name, attributes }) =>
      online && fencesItself(fencing.watchdog, name) && !attributes.has(SBD_DISK_COUNT),
  );
}

/** With the remote nodes that are fenced by their watchdogs, or would be if those had passed their test. */
function testable(cluster: Cluster): Node[] {
  const { cib, config, nodes } = cluster.working;
  const checked = checkedWatchdogs(cib);
  const remotes = nodes.filter(
    (node) =>
      node.isBareRemote && node.online && (checked.has(node.name) || proofOf(node) !== null),
  );
  return [...watched(cluster), ...(config.fencingEnabled ? remotes : [])];
}

function proofOf({ attributes }: Node): WatchdogProof | null {
  return proofIn(attributes.get(PROOF_ATTRIBUTE));
}

/** These fence devices count on the node's own watchdog too. */
const SELF_FENCING = new Set<string | null>(["fence_watchdog", "fence_sbd"]);

const proveCommand = (node: string): string => shell`muster drill --fence ${node} --prove-watchdog`;

export const WATCHDOG_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "watchdog-does-not-fire",
    about: "fencing",
    title: "a watchdog that has failed its test, or is of a kind that resets nothing",
    basis: "observed",
    severity: "critical",
    *find(cluster) {
      for (const each of testable(cluster)) {
        const [node, proof] = [each.name, proofOf(each)];
        if (typeof proof === "string")
          yield {
            subject: node,
            nodes: [node],
            text: say(`watchdog-does-not-fire.${proof}`, { node }),
            fix: proveCommand(node),
          };
      }
    },
  },
  {
    id: "watchdog-wait-short",
    about: "fencing",
    title: "a stonith-watchdog-timeout that does not cover a watchdog's measured time",
    basis: "computed",
    severity: "warning",
    *find(cluster) {
      const { working } = cluster;
      const slowestMs = Math.max(0, ...watched(cluster).map((node) => Number(proofOf(node)) || 0));
      const timers = timersFor(cluster);
      const givenMs = propertiesAt(working.cib, working.now).get("stonith-watchdog-timeout");
      const waitMs = Math.max(
        givenMs < 0 ? 2 * timers.watchdogMs : givenMs,
        resetWithinMs(timers.watchdogMs, timers),
      );
      const seconds = Math.round(slowestMs / 1000);
      const neededMs = resetWithinMs(1000 * seconds, timers);
      if (waitMs >= Math.min(neededMs, 2000 * seconds)) return;
      yield {
        text: say("watchdog-wait-short.text", { seconds }),
        command: ["property", "set", `stonith-watchdog-timeout=${Math.ceil(neededMs / 1000)}`],
      };
    },
  },
  {
    id: "watchdog-unproven",
    about: "fencing",
    title: "a watchdog that has never been seen to reset its machine",
    basis: "observed",
    severity: "notice",
    *find(cluster) {
      const nodes = namesOf(testable(cluster).filter((node) => proofOf(node) === null));
      if (nodes.length > 0)
        yield {
          nodes,
          text: say("watchdog-unproven.text", { nodes: nameList(nodes) }),
          fix: proveCommand(nodes[0]!),
        };
    },
  },
  {
    id: "watchdog-without-lease",
    about: "fencing",
    title: "watchdogs that also reset idle nodes when quorum is lost",
    basis: "computed",
    severity: "notice",
    *find(cluster) {
      const { cib, now } = cluster.working;
      if (watched(cluster).every(hasLease)) return;
      yield {
        text: say("watchdog-without-lease.text"),
        ...(propertiesAt(cib, now).get("watchdog-lease")
          ? { next: say("watchdog-without-lease.no-effect") }
          : { command: ["property", "set", "watchdog-lease=true"] }),
      };
    },
  },
  {
    id: "watchdog-resets-node",
    about: "fencing",
    title: "nodes that a restart of the switch would reset in spite of their leases",
    basis: "computed",
    severity: "notice",
    limit: 111,
    *find(cluster) {
      const { watchdogMs } = timersFor(cluster);
      for (const { kind, ...found } of switchRestartResets(cluster.working, watchdogMs))
        yield {
          subject: kind,
          ...found,
          ...(kind === "slow-stops" && {
            next: say("watchdog-resets-node.slow-stops", { seconds: watchdogMs / 1000 }),
          }),
        };
    },
  },
  {
    id: "watchdog-in-virtual-machine",
    about: "fencing",
    title: "a virtual machine that only its own watchdog fences, which a pause stops too",
    basis: "observed",
    severity: "notice",
    limit: 110,
    *find({ reports, working }) {
      const { haveWatchdog, fencingEnabled } = working.config;
      const hasOtherDevice = working.resources
        .flatMap(primitivesOf)
        .some(({ fenceDevice, xml }) => fenceDevice && !SELF_FENCING.has(xml.get("type")));
      const nodes = reports.filter(({ isVirtual }) => isVirtual).map(({ node }) => node);
      if (haveWatchdog && fencingEnabled && !hasOtherDevice && nodes.length > 0)
        yield { nodes, text: say("watchdog-in-virtual-machine.text", { nodes: nameList(nodes) }) };
    },
  },
  {
    id: "watchdog-unit-leaves-processes",
    about: "fencing",
    title: "a unit whose stop can leave processes, which gets a node without quorum reset",
    basis: "observed",
    severity: "notice",
    *find(cluster) {
      const { reports, primitives } = cluster;
      const leased = namesOf(watched(cluster).filter(hasLease));
      for (const primitive of primitives.filter(({ resource }) => resource.cls !== "ocf"))
        for (const unit of unitsOf(primitive)) {
          const nodes = reports
            .filter(({ node, units }) => leased.includes(node) && units[unit]?.sparesProcesses)
            .map(({ node }) => node);
          if (nodes.length > 0)
            yield {
              subject: primitive.id,
              nodes,
              resources: [primitive.id],
              text: say("watchdog-unit-leaves-processes.text", { unit }),
              fix: shell`systemctl edit ${unit}`,
            };
        }
    },
  },
  {
    id: "watchdog-waits-for-arbitrator",
    about: "fencing",
    title: "a quorum device whose long sync_timeout delays every fencing by watchdog",
    basis: "computed",
    severity: "notice",
    *find(cluster) {
      const { consensusMs, deviceSyncMs } = timersFor(cluster);
      const neededMs = neededSyncMs(consensusMs);
      if (watched(cluster).length === 0 || deviceSyncMs <= 2 * neededMs) return;
      yield {
        text: say("watchdog-waits-for-arbitrator.text", {
          seconds: Math.round(deviceSyncMs / 1000),
        }),
        command: ["quorum", "device", "update", `sync_timeout=${neededMs}`],
      };
    },
  },
];
