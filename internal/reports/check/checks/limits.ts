/** The known limits whose setup shows in the configuration. Others are checked beside their subject. */

import { onlyBlocksDisks } from "../../../engine/fencer/mod.ts";
import { isSbdAgent } from "../../../engine/sbd/mod.ts";
import {
  actionMeta,
  configuredOps,
  primitivesOf,
  type Resource,
} from "../../../engine/scheduler/mod.ts";
import { earlyAddressOf, followedAddressOf } from "../../../foundations/cib/mod.ts";
import { type Message, nameList, say } from "../../../foundations/messages/mod.ts";
import { type Cluster, idsOf, namesOf, usesNetwork } from "../cluster.ts";
import type { Primitive } from "../primitives.ts";
import type { Check, Found } from "../types.ts";
import { unitsOf } from "../units.ts";

/** The cluster waits for the first run of a monitor that is postponed by up to the longer time. */
const START_DELAY_MS = { harmless: 30_000, awaited: 300_000 };

export const LIMIT_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "starts-without-fencing",
    title: "a resource that does not wait for fencing",
    basis: "computed",
    severity: "warning",
    limit: 1,
    find: (cluster) =>
      each(
        cluster,
        (id) => say("starts-without-fencing.text", { id }),
        ({ resource, agent }) =>
          cluster.working.config.fencingEnabled &&
          !resource.needsFencing &&
          // A balancer that finds two open ports uses two copies that both run.
          agent !== "ocf:muster:balancer-port" &&
          !resource.fenceDevice &&
          !resource.isConnection &&
          !resource.top().isClone &&
          // Only an address that follows its network is announced again after a second copy.
          !(earlyAddressOf(resource.xml) && followedAddressOf(resource.xml)),
      ).map((found) => ({
        ...found,
        command: ["resource", "meta", found.subject!, "requires=fencing"],
      })),
  },
  {
    id: "fence-disks-only",
    about: "fencing",
    title: "fence devices that only block access to disks",
    basis: "computed",
    severity: "notice",
    limit: 8,
    find: ({ fencing: { clusterDevices: devices } }) =>
      devices.length > 0 && devices.every(({ agent }) => onlyBlocksDisks(agent))
        ? [{ resources: idsOf(devices), text: say("fence-disks-only.text") }]
        : [],
  },
  {
    id: "quick-detection",
    title: "quick detection of lost nodes",
    basis: "computed",
    severity: "notice",
    limit: 14,
    find: ({ conf }) => (conf?.quickDetection ? ["corosync.conf has muster_quick_detection"] : []),
  },
  {
    id: "failure-expires-early",
    title: "a `failure-timeout` that is shorter than the resource's own operations",
    basis: "computed",
    severity: "notice",
    limit: 15,
    find: (cluster) =>
      each(
        cluster,
        (id) => say("failure-expires-early.text", { id }),
        ({ resource }) =>
          resource.failureTimeoutMs > 0 &&
          !resource.isConnection &&
          operationValues(cluster, resource, "timeout", /^(start|stop)$/).some(
            (ms) => Number(ms) > resource.failureTimeoutMs,
          ),
      ),
  },
  {
    id: "unit-after-cluster",
    title: "a unit that systemd stops before the cluster",
    basis: "observed",
    severity: "notice",
    limit: 19,
    find: (cluster) =>
      each(
        cluster,
        (id) => say("unit-after-cluster.text", { id }),
        (primitive) =>
          primitive.resource.cls === "systemd" &&
          cluster.reports.some(({ units }) =>
            units[unitsOf(primitive)[0] ?? ""]?.after.some((name) =>
              /^(pacemaker\.service|multi-user\.target)$/.test(name),
            ),
          ),
      ),
  },
  {
    id: "long-start-delay",
    title: "a monitor with a long `start-delay`",
    basis: "computed",
    severity: "warning",
    limit: 20,
    find: (cluster) =>
      each(
        cluster,
        (id) => say("long-start-delay.text", { id }),
        ({ resource }) =>
          operationValues(cluster, resource, "start-delay", /^monitor$/)
            .map(Number)
            .some((ms) => ms > START_DELAY_MS.harmless && ms <= START_DELAY_MS.awaited),
      ),
  },
  {
    id: "on-fail-default",
    title: "`on-fail` in the operation defaults, beside promotable clones or remote nodes",
    basis: "computed",
    severity: "warning",
    limit: 47,
    *find({ working, primitives }) {
      const pairs =
        working.cib.first("configuration")?.first("op_defaults")?.descendants("nvpair") ?? [];
      const value = pairs.find((pair) => pair.get("name") === "on-fail")?.get("value");
      const isPromotable = primitives.some(({ resource }) => resource.top().promotable);
      if (
        !value ||
        value === "restart" ||
        !(working.haveRemoteNodes || (value === "block" && isPromotable))
      )
        return;
      yield {
        text: say("on-fail-default.text", { value }),
        command: ["resource", "op", "defaults", "update", "on-fail="],
      };
    },
  },
  {
    id: "demote-stops-clone",
    title: "a promotable clone with `on-fail=stop` for its demotion",
    basis: "computed",
    severity: "warning",
    limit: 22,
    find: (cluster) =>
      each(
        cluster,
        (id) => say("demote-stops-clone.text", { id }),
        ({ resource }) =>
          resource.top().promotable &&
          operationValues(cluster, resource, "on-fail", /^demote$/).includes("stop"),
      ),
  },
  {
    id: "no-startup-probes",
    title: "`enable-startup-probes=false`",
    basis: "computed",
    severity: "warning",
    limit: 23,
    find: ({ working }) =>
      working.config.startupProbes
        ? []
        : [
            {
              text: say("no-startup-probes.text"),
              command: ["property", "set", "enable-startup-probes=true"],
            },
          ],
  },
  {
    id: "tie-breaker-without-waiting",
    title: "a tie breaker that the losing side can win too",
    basis: "computed",
    severity: "warning",
    limit: 28,
    *find({ conf }) {
      if (conf === null) return;
      const { autoTieBreaker, autoTieBreakerNode, lastManStanding, waitForAll } = conf.quorum;
      if (!autoTieBreaker || waitForAll || !(lastManStanding || Array.isArray(autoTieBreakerNode)))
        return;
      yield {
        text: say("tie-breaker-without-waiting.text"),
        command: ["quorum", "update", "wait_for_all=1"],
      };
    },
  },
  {
    id: "ring-without-key",
    title: "cluster traffic that is not authenticated",
    basis: "computed",
    severity: "notice",
    limit: 30,
    find: ({ conf }) =>
      conf !== null &&
      usesNetwork(conf) &&
      (conf.transport !== "knet" || conf.crypto.hash === "none")
        ? [{ text: say("ring-without-key.text") }]
        : [],
  },
  {
    id: "connection-pinned",
    title: "a remote node that fewer than two cluster nodes may connect to",
    basis: "computed",
    severity: "warning",
    limit: 34,
    find: (cluster) =>
      each(
        cluster,
        (id) => say("connection-pinned.text", { id }),
        ({ resource, possible }) =>
          resource.connectionOf?.isBareRemote === true &&
          possible.length < Math.min(2, cluster.members.length),
      ),
  },
  {
    id: "remote-freeze",
    title: "`no-quorum-policy=freeze` with remote nodes",
    basis: "computed",
    severity: "warning",
    limit: 56,
    *find({ working }) {
      const nodes = namesOf(working.nodes.filter(({ isBareRemote }) => isBareRemote));
      if (nodes.length === 0 || working.properties.get("no-quorum-policy") !== "freeze") return;
      yield {
        nodes,
        text: say("remote-freeze.text", { nodes: nameList(nodes) }),
        command: ["property", "set", "no-quorum-policy=stop"],
      };
    },
  },
  {
    id: "single-replica",
    title: "a bundle with one replica whose resource has no `failure-timeout`",
    basis: "computed",
    severity: "notice",
    limit: 74,
    find: ({ working }) =>
      working.resources
        .filter(
          ({ bundleData: data }) =>
            data?.replicas.length === 1 &&
            data.child !== null &&
            primitivesOf(data.child)[0]?.failureTimeoutMs === 0,
        )
        .map(({ id }) => ({
          subject: id,
          resources: [id],
          text: say("single-replica.text", { id }),
        })),
  },
  {
    id: "sbd-ignores-quorum",
    about: "fencing",
    title: "`no-quorum-policy=ignore` with SBD disks",
    basis: "computed",
    severity: "warning",
    limit: 93,
    find: ({ working, fencing }) =>
      working.properties.get("no-quorum-policy") === "ignore" &&
      fencing.clusterDevices.some(({ agent }) => isSbdAgent(agent))
        ? [
            {
              text: say("sbd-ignores-quorum.text"),
              command: ["property", "set", "no-quorum-policy=stop"],
            },
          ]
        : [],
  },
];

/** A finding for each resource that is meant to run and passes the test. */
function each(
  { primitives }: Cluster,
  text: (id: string) => Message,
  test: (primitive: Primitive) => boolean,
): Found[] {
  return primitives
    .filter((primitive) => primitive.wanted && test(primitive))
    .map(({ id }) => ({ subject: id, resources: [id], text: text(id) }));
}

/** A meta attribute of the configured operations with these names, with the defaults applied. */
function operationValues(
  { working }: Cluster,
  resource: Resource,
  name: string,
  tasks: RegExp,
): string[] {
  return configuredOps(resource)
    .filter((op) => op.enabled && tasks.test(op.name))
    .flatMap(
      (op) => actionMeta(working, resource, null, op.name, op.intervalMs, op.xml).get(name) ?? [],
    );
}
