import alerts from "../../../packaging/docs/alerts.md" with { type: "text" };
import api from "../../../packaging/docs/api.md" with { type: "text" };
import badNight from "../../../packaging/docs/bad-night.md" with { type: "text" };
import booth from "../../../packaging/docs/booth.md" with { type: "text" };
import check from "../../../packaging/docs/check.md" with { type: "text" };
import clouds from "../../../packaging/docs/clouds.md" with { type: "text" };
import clusterOptions from "../../../packaging/docs/cluster-options.md" with { type: "text" };
import comingFromPacemaker from "../../../packaging/docs/coming-from-pacemaker.md" with {
  type: "text",
};
import commands from "../../../packaging/docs/commands.md" with { type: "text" };
import concepts from "../../../packaging/docs/concepts.md" with { type: "text" };
import configFile from "../../../packaging/docs/config-file.md" with { type: "text" };
import database from "../../../packaging/docs/database.md" with { type: "text" };
import differences from "../../../packaging/docs/differences.md" with { type: "text" };
import dryRun from "../../../packaging/docs/dry-run.md" with { type: "text" };
import fencing from "../../../packaging/docs/fencing.md" with { type: "text" };
import fileServer from "../../../packaging/docs/file-server.md" with { type: "text" };
import filesAndEnvironment from "../../../packaging/docs/files-and-environment.md" with {
  type: "text",
};
import galera from "../../../packaging/docs/galera.md" with { type: "text" };
import haproxy from "../../../packaging/docs/haproxy.md" with { type: "text" };
import healthChecks from "../../../packaging/docs/health-checks.md" with { type: "text" };
import incident from "../../../packaging/docs/incident.md" with { type: "text" };
import install from "../../../packaging/docs/install.md" with { type: "text" };
import knownLimits from "../../../packaging/docs/known-limits.md" with { type: "text" };
import measurements from "../../../packaging/docs/measurements.md" with { type: "text" };
import openstack from "../../../packaging/docs/openstack.md" with { type: "text" };
import operate from "../../../packaging/docs/operate.md" with { type: "text" };
import operationsAndFencing from "../../../packaging/docs/operations-and-fencing.md" with {
  type: "text",
};
import ownApplication from "../../../packaging/docs/own-application.md" with { type: "text" };
import packages from "../../../packaging/docs/packages.md" with { type: "text" };
import redis from "../../../packaging/docs/redis.md" with { type: "text" };
import remoteNodes from "../../../packaging/docs/remote-nodes.md" with { type: "text" };
import remoteReference from "../../../packaging/docs/remote-reference.md" with { type: "text" };
import ring from "../../../packaging/docs/ring.md" with { type: "text" };
import sandbox from "../../../packaging/docs/sandbox.md" with { type: "text" };
import security from "../../../packaging/docs/security.md" with { type: "text" };
import sharedFileSystems from "../../../packaging/docs/shared-file-systems.md" with {
  type: "text",
};
import status from "../../../packaging/docs/status.md" with { type: "text" };
import troubleshooting from "../../../packaging/docs/troubleshooting.md" with { type: "text" };
import twoNodes from "../../../packaging/docs/two-nodes.md" with { type: "text" };
import upgrade from "../../../packaging/docs/upgrade.md" with { type: "text" };

/** The guides by topic, in the order in which a newcomer needs them. */
export const GUIDES: Record<string, string> = {
  concepts,
  sandbox,
  install,
  "own-application": ownApplication,
  "two-nodes": twoNodes,
  fencing,
  clouds,
  haproxy,
  "health-checks": healthChecks,
  "file-server": fileServer,
  database,
  galera,
  redis,
  openstack,
  "remote-nodes": remoteNodes,
  "shared-file-systems": sharedFileSystems,
  booth,
  operate,
  status,
  troubleshooting,
  "bad-night": badNight,
  check,
  "dry-run": dryRun,
  incident,
  alerts,
  "config-file": configFile,
  api,
  security,
  "coming-from-pacemaker": comingFromPacemaker,
  upgrade,
};

export const REFERENCE: Record<string, string> = {
  "known-limits": knownLimits,
  measurements,
  commands,
  "cluster-options": clusterOptions,
  "operations-and-fencing": operationsAndFencing,
  ring,
  "remote-reference": remoteReference,
  packages,
  "files-and-environment": filesAndEnvironment,
  differences,
};

export const PAGES: Record<string, string> = { ...GUIDES, ...REFERENCE };

/** Other names for a page, or for a section of one. A name that `muster help` has once accepted must keep working. */
export const ALIASES: Record<string, string> = {
  bundles: "remote-nodes",
  defaults: "files-and-environment",
  dlm: "shared-file-systems",
  drbd: "file-server",
  nfs: "file-server",
  explain: "dry-run",
  foresee: "dry-run",
  gfs2: "shared-file-systems",
  glossary: "concepts",
  guests: "remote-nodes",
  mistakes: "commands",
  nodes: "remote-nodes",
  overview: "commands",
  pgsql: "database",
  remote: "remote-nodes",
  watchdog: "fencing#reference-sbd-and-watchdogs",
  sbd: "fencing#reference-sbd-and-watchdogs",
  "with-pcs": "install#build-a-cluster-with-pcs",
  with: "install#build-a-cluster-with-pcs",
  pcs: "install#build-a-cluster-with-pcs",
  reports: "incident#reference-incident-reports",
  checks: "check#reference-the-findings",
  "config-format": "config-file#reference-the-format-of-the-file",
  "api-reference": "api#reference-page-api-and-metrics",
  "upgrade-earlier": "upgrade#reference-upgrades-from-before-030",
  "remote-limits": "remote-reference#known-limits",
  "quorum-device": "two-nodes#reference-the-quorum-device",
  missing: "known-limits#what-is-not-there-yet",
  "older-syntax": "commands#scripts-and-guides-for-older-releases",
  "command-reference": "commands#reference-musters-own-commands",
  platforms: "packages#platforms",
  routes: "security#reference-routes-and-rights",
  machine: "files-and-environment#a-node-and-its-machine",
  limits: "files-and-environment#limits-of-size-and-time",
  command: "commands#reference-musters-own-commands",
  device: "two-nodes#reference-the-quorum-device",
  earlier: "upgrade#reference-upgrades-from-before-030",
  format: "config-file#reference-the-format-of-the-file",
  older: "commands#scripts-and-guides-for-older-releases",
  quorum: "two-nodes#reference-the-quorum-device",
  syntax: "commands#scripts-and-guides-for-older-releases",
};
