import { join } from "node:path";
import { VERSION } from "../../foundations/base/mod.ts";

/** The folder that every absolute path of the cluster is taken under; empty on a real machine. */
export function rootPrefix(): string {
  const prefix = process.env["MUSTER_ROOT"] ?? "";
  return prefix === "/" ? "" : prefix;
}

/** A path of the cluster, under MUSTER_ROOT where that is set. */
export function underRoot(path: string): string {
  const prefix = rootPrefix();
  return prefix === "" ? path : join(prefix, path);
}

/** Where the originals keep things, before {@link underRoot}. */
export const Paths = {
  corosyncConf: "/etc/corosync/corosync.conf",
  corosyncAuthkey: "/etc/corosync/authkey",
  corosyncState: "/var/lib/corosync",
  pacemakerAuthkey: "/etc/pacemaker/authkey",
  pacemakerDefaults: ["/etc/default/pacemaker", "/etc/sysconfig/pacemaker"],
  sbdDefaults: ["/etc/default/sbd", "/etc/sysconfig/sbd"],
  cibFolder: "/var/lib/pacemaker/cib",
  cibFile: "/var/lib/pacemaker/cib/cib.xml",
  schedulerInputs: "/var/lib/pacemaker/pengine",
  eventFolder: "/var/lib/pacemaker/events",
  availabilityFolder: "/var/lib/pacemaker/availability",
  /** Exists while `muster rolling` has taken this node out of the cluster. */
  rollingTurn: "/var/lib/pacemaker/rolling-turn",
  /** The health checks that have passed on some node, one in each line. */
  passedChecks: "/var/lib/pacemaker/passed-checks",
  pcsdFolder: "/var/lib/pcsd",
  /** By service: the versions of files that `muster sync` has replaced. */
  syncFolder: "/var/lib/muster/sync",
  ocfRoot: "/usr/lib/ocf",
  lsbFolder: "/etc/init.d",
  logFolder: "/var/log/pacemaker",
  corosyncLogFolder: "/var/log/cluster",
  runFolder: "/run/muster",
  /** Exists from the start of an engine until one has left with all its resources stopped, or until a boot. */
  engineMarker: "/run/muster/engine.running",
  journalFolder: "/run/muster/journal",
  /** Socket of `muster ring` for local programs. */
  ringSocket: "/run/muster/ring.sock",
  /** Socket of `muster engine` for the tools. */
  engineSocket: "/run/muster/engine.sock",
  /** Of the engine's thread that runs the tools' queries. After an upgrade, the new tools find none. */
  toolSocket: `/run/muster/tools/${VERSION}.sock`,
} as const;
