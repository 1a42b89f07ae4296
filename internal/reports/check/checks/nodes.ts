/** Whether the nodes agree with each other, and could rejoin after a reboot. */

import { MOST_SKEW_MS, shell } from "../../../foundations/base/mod.ts";
import { nameList, say } from "../../../foundations/messages/mod.ts";
import { type Cluster, isLoopback, outliers, usesNetwork } from "../cluster.ts";
import type { Survey } from "../report.ts";
import { seconds } from "../text.ts";
import type { Check, Found } from "../types.ts";
import { DAEMON_CHECKS } from "./daemons.ts";

const LEAST_FREE_BYTES = 100 * 1024 * 1024;
const LEAST_FREE_SHARE = 0.05;
/** With this much left, the share does not matter. */
const PLENTY_BYTES = 2 * 1024 * 1024 * 1024;

const NOT_CHECKED = say("node-silent.effect");

export const NODE_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "node-silent",
    title: "a node that is online, and does not answer the check",
    basis: "observed",
    severity: "warning",
    trait: "incomplete",
    effect: NOT_CHECKED,
    next: say("node-silent.next"),
    find: (cluster) =>
      silent(withOwnPcsd(cluster), "unreachable", (node) => ({
        text: say("node-silent.text", { node }),
        fix: "systemctl enable --now pcsd",
      })),
  },
  {
    id: "node-slow",
    title: "a node that is too busy to answer the check in time",
    basis: "observed",
    severity: "warning",
    trait: "incomplete",
    find: ({ silent }) =>
      silent
        .filter(({ cause }) => cause === "slow")
        .map(({ node, loadPerCore = 0 }) => ({
          subject: node,
          nodes: [node],
          text: say("node-slow.text", { node, load: loadPerCore.toFixed(1) }),
          fix: "top",
        })),
  },
  {
    id: "node-reinstalled",
    title: "a node that is out of the cluster, and has lost its files or its tokens",
    basis: "observed",
    severity: "warning",
    trait: "incomplete",
    find: (cluster) =>
      reinstalled(cluster).map((node) => ({
        subject: node,
        nodes: [node],
        text: say("node-reinstalled.text", { node }),
        fix: shell`muster node restore ${node} --start`,
      })),
  },
  {
    id: "node-unauthorized",
    title: "a node that this one is not authenticated to",
    basis: "observed",
    severity: "warning",
    trait: "incomplete",
    effect: NOT_CHECKED,
    next: say("node-unauthorized.next"),
    find: (cluster) =>
      silent(cluster, "unauthorized", (node) => ({
        text: say("node-unauthorized.text", { node }),
        command: ["host", "auth", node],
      })),
  },
  {
    id: "node-older",
    title: "a node with an older muster, or with Pacemaker",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    effect: NOT_CHECKED,
    next: say("node-older.next"),
    find: (cluster) =>
      silent(cluster, "older", (node) => ({
        text: say("node-older.text", { node }),
      })),
  },
  {
    id: "version-differs",
    title: "different versions of muster",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find({ reports }) {
      const { odd } = outliers(reports, ({ version }) => version);
      const detail = reports.map(({ node, version }) => `${node}: ${version}`).join(", ");
      if (odd.length > 0) yield { nodes: odd, text: say("version-differs.text"), detail };
    },
  },
  ...DAEMON_CHECKS,
  {
    id: "conf-differs",
    title: "a corosync.conf that differs between the nodes",
    basis: "observed",
    severity: "warning",
    limit: 13,
    find: (cluster) =>
      differing(cluster, "/etc/corosync/corosync.conf", {
        fix: "pcs cluster sync && pcs cluster reload corosync",
      }),
  },
  {
    id: "key-differs",
    title: "a key that is missing or differs between the nodes",
    basis: "observed",
    severity: "critical",
    find: (cluster) => [
      ...differing(cluster, "/etc/corosync/authkey", { subject: "corosync" }),
      ...(cluster.working.haveRemoteNodes
        ? differing(cluster, "/etc/pacemaker/authkey", { subject: "pacemaker" }, cluster.reports)
        : []),
    ],
  },
  {
    id: "sbd-differs",
    about: "fencing",
    title: "SBD disks that differ between the nodes",
    basis: "observed",
    severity: "critical",
    *find(cluster) {
      // A disk can have another path on each node.
      const reports = ofMembers(cluster);
      const byCount = outliers(reports, ({ sbd }) => sbd.disks.length);
      const readable = reports.filter(({ sbd }) => sbd.uuids.length === sbd.disks.length);
      const { odd, usual } =
        byCount.odd.length > 0
          ? byCount
          : outliers(readable, ({ sbd }) => sbd.uuids.toSorted().join());
      if (odd.length > 0)
        yield {
          nodes: odd,
          text: say("sbd-differs.text", { odd: nameList(odd), usual: nameList(usual) }),
        };
    },
  },
  {
    id: "clock-differs",
    title: "clocks that differ by more than two seconds",
    basis: "observed",
    severity: "warning",
    find: ({ reports }) =>
      reports
        .filter(({ skewMs }) => Math.abs(skewMs) > MOST_SKEW_MS)
        .map(({ node, skewMs }) => ({
          subject: node,
          nodes: [node],
          ...(skewMs > 0
            ? { text: say("clock-differs.text", { node, skew: seconds(skewMs) }) }
            : { text: say("clock-differs.behind", { node, skew: seconds(-skewMs) }) }),
          fix: "timedatectl set-ntp true",
        })),
  },
  {
    id: "address-differs",
    title: "a name in corosync.conf that does not resolve to the same address on all nodes",
    basis: "observed",
    severity: "critical",
    *find(cluster) {
      const reports = ofMembers(cluster);
      for (const name of new Set(reports.flatMap(({ addresses }) => Object.keys(addresses)))) {
        const knowing = reports.filter(({ addresses }) => Object.hasOwn(addresses, name));
        const all = knowing.map(({ addresses }) => addresses[name]!);
        // A node may know further addresses of its own, but all must have one in common.
        if (all[0]!.some((address) => all.every((each) => each.includes(address)))) continue;
        yield {
          subject: name,
          nodes: outliers(knowing, ({ addresses }) => addresses[name]!.join()).odd,
          text: say("address-differs.text", { name }),
          detail: knowing
            .map(({ node }, at) => `${node}: ${all[at]!.join(" ") || "none"}`)
            .join(", "),
        };
      }
    },
  },
  {
    id: "address-loopback",
    title: "a node whose address in corosync.conf is a loopback address, unlike the others'",
    basis: "computed",
    severity: "critical",
    effect: say("address-differs.effect"),
    next: say("address-loopback.next"),
    find: ({ conf }) =>
      (conf && usesNetwork(conf) ? conf.nodes : [])
        .flatMap(({ addresses }) => [...addresses.values()].filter(isLoopback))
        .map((address) => ({ subject: address, text: say("address-loopback.text", { address }) })),
  },
  {
    id: "address-needs-dns",
    title: "a name in corosync.conf that only the DNS knows",
    basis: "observed",
    severity: "warning",
    *find(cluster) {
      const reports = ofMembers(cluster).filter(({ dnsNames = [] }) => dnsNames.length > 0);
      const names = [...new Set(reports.flatMap(({ dnsNames = [] }) => dnsNames))];
      const nodes = reports.map(({ node }) => node);
      if (nodes.length > 0)
        yield {
          nodes,
          text: say("address-needs-dns.text", { nodes: nameList(nodes), names: nameList(names) }),
        };
    },
  },
  {
    id: "hostname-differs",
    title: "a node whose host name is not its name in the cluster",
    basis: "observed",
    severity: "notice",
    find: (cluster) =>
      ofMembers(cluster)
        .filter(({ node, hostname }) => shortName(node) !== shortName(hostname))
        .map(({ node, hostname }) => ({
          subject: node,
          nodes: [node],
          text: say("hostname-differs.text", { node, hostname }),
          fix: shell`hostnamectl set-hostname ${node}`,
        })),
  },
  {
    id: "paf-at-boot",
    title: "a node that starts the cluster at boot, although PAF cannot stop a crashed primary",
    basis: "observed",
    severity: "warning",
    *find(cluster) {
      const nodes = ofMembers(cluster)
        .filter(({ units }) => units["pacemaker.service"]?.enabled)
        .map(({ node }) => node);
      if (nodes.length > 0 && usesPaf(cluster))
        yield {
          nodes,
          text: say("paf-at-boot.text", { nodes: nameList(nodes) }),
          command: ["cluster", "disable", ...nodes],
        };
    },
  },
  {
    id: "not-at-boot",
    title: "a node that does not start the cluster at boot",
    basis: "observed",
    severity: "warning",
    *find(cluster) {
      if (usesPaf(cluster)) return;
      const lacking = (reports: Survey["reports"], unit: string): string[] =>
        reports.filter(({ units }) => units[unit]?.enabled === false).map(({ node }) => node);
      const members = ofMembers(cluster);
      const remotes = cluster.reports.filter((report) => !members.includes(report));
      const nodes = lacking(members, "pacemaker.service");

      if (nodes.length > 0)
        yield {
          nodes,
          text: say("not-at-boot.text", { nodes: nameList(nodes) }),
          command: ["cluster", "enable", ...nodes],
        };
      const others: [string, string[]][] = [
        [
          "corosync-qdevice",
          cluster.conf?.quorum.device ? lacking(members, "corosync-qdevice.service") : [],
        ],
        ["pacemaker_remote", lacking(remotes, "pacemaker_remote.service")],
      ];
      for (const [unit, names] of others)
        if (names.length > 0)
          yield {
            subject: unit,
            nodes: names,
            text: say("not-at-boot.unit", { unit, names: nameList(names) }),
            fix: `systemctl enable ${unit}`,
          };
    },
  },
  {
    id: "one-link",
    title: "only one network between the nodes",
    basis: "computed",
    severity: "notice",
    find: ({ conf }) =>
      conf?.links.length === 1 && usesNetwork(conf) ? [{ text: say("one-link.text") }] : [],
  },
  {
    id: "disk-space",
    title: "a nearly full disk under the cluster's files",
    basis: "observed",
    severity: "warning",
    *find({ reports }) {
      for (const { node, disks } of reports) {
        const full = disks.filter(isNearlyFull);
        if (full.length === 0) continue;
        const paths = full.map(({ path }) => path);
        yield {
          subject: node,
          nodes: [node],
          text: say("disk-space.text", {
            node,
            free: Math.floor(full[0]!.freeBytes / 2 ** 20),
            paths: nameList(paths),
          }),
          fix: shell`df -h ${paths}`,
        };
      }
    },
  },
  {
    id: "volume-space",
    title: "a nearly full file system that the cluster has mounted",
    basis: "observed",
    severity: "warning",
    *find({ reports }) {
      const full = reports.flatMap(({ node, volumes }) =>
        volumes.filter(isNearlyFull).map((each) => ({ ...each, node })),
      );
      for (const [resource, places] of Map.groupBy(full, (each) => each.resource)) {
        const { path, freeBytes } = places[0]!;
        yield {
          subject: resource,
          nodes: places.map(({ node }) => node),
          resources: [resource],
          text: say("volume-space.text", { resource, free: Math.floor(freeBytes / 2 ** 20), path }),
          fix: shell`df -h ${path}`,
        };
      }
    },
  },
];

function isNearlyFull({
  freeBytes,
  totalBytes,
}: {
  freeBytes: number;
  totalBytes: number;
}): boolean {
  const leastBytes = Math.min(LEAST_FREE_BYTES, totalBytes / 4);
  return freeBytes < Math.min(PLENTY_BYTES, Math.max(leastBytes, LEAST_FREE_SHARE * totalBytes));
}

function ofMembers({ reports, working }: Cluster): Survey["reports"] {
  return reports.filter(({ node }) => working.nodesByName.get(node)?.isRemote !== true);
}

/**
 * Counts the node that checks as silent if its pcsd does not run, since the others cannot reach it then.
 * It does not ask itself through pcsd, so it would not notice that otherwise.
 */
function withOwnPcsd(cluster: Cluster): Cluster {
  if (cluster.reports.length < 2) return cluster;
  const without = cluster.reports.flatMap(({ node, daemons = [] }) => {
    const units = daemons.map(({ unit }) => unit);
    return units.includes("pacemaker") && !units.includes("pcsd")
      ? [{ node, cause: "unreachable" as const, reason: "its pcsd does not run" }]
      : [];
  });
  return { ...cluster, silent: [...cluster.silent, ...without] };
}

/** A node that is offline has a finding for that. */
/** The cluster nodes that are offline, and either refuse their old token or lack corosync.conf or the key. */
function reinstalled({ reports, silent, working }: Cluster): string[] {
  const isBlank = (files: Cluster["reports"][number]["files"]): boolean =>
    files["/etc/corosync/corosync.conf"] === null || files["/etc/corosync/authkey"] === null;
  return [
    ...silent.filter(({ hasRefusedToken }) => hasRefusedToken),
    ...reports.filter(({ files }) => isBlank(files)),
  ]
    .map(({ node }) => node)
    .filter((name) => {
      const node = working.nodesByName.get(name);
      return node?.online === false && !node.isRemote;
    });
}

function silent(
  cluster: Cluster,
  cause: Survey["silent"][number]["cause"],
  found: (node: string) => Found,
): Found[] {
  return cluster.silent
    .filter((each) => each.cause === cause && !reinstalled(cluster).includes(each.node))
    .filter(({ node }) => cause !== "unreachable" || cluster.working.nodesByName.get(node)?.online)
    .map(({ node, reason }) => ({ subject: node, nodes: [node], detail: reason, ...found(node) }));
}

function differing(
  cluster: Cluster,
  path: string,
  more: Partial<Found>,
  reports = ofMembers(cluster),
): Found[] {
  const using = reports.filter(
    ({ files, node }) => Object.hasOwn(files, path) && !reinstalled(cluster).includes(node),
  );
  const missing = using.filter(({ files }) => files[path] === null).map(({ node }) => node);
  if (missing.length > 0)
    return [
      {
        nodes: missing,
        text: say("conf-differs.missing", { path, missing: nameList(missing) }),
        ...more,
      },
    ];
  const { odd, usual } = outliers(using, ({ files }) => files[path]);
  if (odd.length === 0) return [];
  return [
    {
      nodes: odd,
      text: say("conf-differs.differs", { path, odd: nameList(odd), usual: nameList(usual) }),
      ...more,
    },
  ];
}

function shortName(name: string): string {
  return name.toLowerCase().split(".")[0]!;
}

function usesPaf({ primitives }: Cluster): boolean {
  return primitives.some(({ wanted, resource }) => wanted && resource.type === "pgsqlms");
}
