import alerts from "../../packaging/docs/alerts.md" with { type: "text" };
import api from "../../packaging/docs/api.md" with { type: "text" };
import booth from "../../packaging/docs/booth.md" with { type: "text" };
import bundles from "../../packaging/docs/bundles.md" with { type: "text" };
import check from "../../packaging/docs/check.md" with { type: "text" };
import checks from "../../packaging/docs/checks.md" with { type: "text" };
import clusterOptions from "../../packaging/docs/cluster-options.md" with { type: "text" };
import comingFromPacemaker from "../../packaging/docs/coming-from-pacemaker.md" with {
  type: "text",
};
import concepts from "../../packaging/docs/concepts.md" with { type: "text" };
import configFile from "../../packaging/docs/config-file.md" with { type: "text" };
import database from "../../packaging/docs/database.md" with { type: "text" };
import defaults from "../../packaging/docs/defaults.md" with { type: "text" };
import differences from "../../packaging/docs/differences.md" with { type: "text" };
import dryRun from "../../packaging/docs/dry-run.md" with { type: "text" };
import filesAndEnvironment from "../../packaging/docs/files-and-environment.md" with {
  type: "text",
};
import guestNodes from "../../packaging/docs/guest-nodes.md" with { type: "text" };
import haproxy from "../../packaging/docs/haproxy.md" with { type: "text" };
import incident from "../../packaging/docs/incident.md" with { type: "text" };
import install from "../../packaging/docs/install.md" with { type: "text" };
import knownLimits from "../../packaging/docs/known-limits.md" with { type: "text" };
import machine from "../../packaging/docs/machine.md" with { type: "text" };
import missing from "../../packaging/docs/missing.md" with { type: "text" };
import mistakes from "../../packaging/docs/mistakes.md" with { type: "text" };
import olderSyntax from "../../packaging/docs/older-syntax.md" with { type: "text" };
import openstack from "../../packaging/docs/openstack.md" with { type: "text" };
import operate from "../../packaging/docs/operate.md" with { type: "text" };
import operationsAndFencing from "../../packaging/docs/operations-and-fencing.md" with {
  type: "text",
};
import overview from "../../packaging/docs/overview.md" with { type: "text" };
import packages from "../../packaging/docs/packages.md" with { type: "text" };
import quorumDevice from "../../packaging/docs/quorum-device.md" with { type: "text" };
import remoteNodes from "../../packaging/docs/remote-nodes.md" with { type: "text" };
import remoteReference from "../../packaging/docs/remote-reference.md" with { type: "text" };
import ring from "../../packaging/docs/ring.md" with { type: "text" };
import sandbox from "../../packaging/docs/sandbox.md" with { type: "text" };
import sbd from "../../packaging/docs/sbd.md" with { type: "text" };
import security from "../../packaging/docs/security.md" with { type: "text" };
import sharedFileSystems from "../../packaging/docs/shared-file-systems.md" with { type: "text" };
import troubleshooting from "../../packaging/docs/troubleshooting.md" with { type: "text" };
import twoNodes from "../../packaging/docs/two-nodes.md" with { type: "text" };
import upgrade from "../../packaging/docs/upgrade.md" with { type: "text" };
import watchdog from "../../packaging/docs/watchdog.md" with { type: "text" };

/** The manual by topic: first what a newcomer reads, then the reference. */
export const PAGES: Record<string, string> = {
  concepts,
  sandbox,
  install,
  "two-nodes": twoNodes,
  "coming-from-pacemaker": comingFromPacemaker,
  haproxy,
  database,
  openstack,
  operate,
  check,
  troubleshooting,
  "dry-run": dryRun,
  incident,
  alerts,
  "config-file": configFile,
  api,
  packages,
  upgrade,
  "known-limits": knownLimits,
  sbd,
  watchdog,
  "shared-file-systems": sharedFileSystems,
  "remote-nodes": remoteNodes,
  "guest-nodes": guestNodes,
  bundles,
  booth,
  overview,
  "operations-and-fencing": operationsAndFencing,
  ring,
  "quorum-device": quorumDevice,
  "remote-reference": remoteReference,
  machine,
  checks,
  "cluster-options": clusterOptions,
  defaults,
  "files-and-environment": filesAndEnvironment,
  security,
  mistakes,
  "older-syntax": olderSyntax,
  differences,
  missing,
};

/** Other names for topics. A name that `muster help` has once accepted must keep working. */
export const ALIASES: Record<string, string> = {
  dlm: "shared-file-systems",
  explain: "dry-run",
  foresee: "dry-run",
  gfs2: "shared-file-systems",
  glossary: "concepts",
  remote: "remote-nodes",
};
