import type { Command, Declaration } from "../internal/command-support/program/mod.ts";

function daily(name: keyof typeof import("./daily/main.ts"), summary: string): Command {
  const load: Command["load"] = async () => ({ main: (await import("./daily/main.ts"))[name] });
  return { summary, load, subcommand: true, steps: ["order"] };
}

/** Every command by name. Keep each group sorted. */
export const commands: Record<string, Command> = {
  // The daemons and our own subcommands.
  access: {
    summary: "lists and revokes tokens, and gives an account read-only access",
    load: () => import("./access/main.ts"),
    subcommand: true,
    steps: [],
  },
  agent: {
    summary: "runs a resource agent by hand",
    load: () => import("./agent/main.ts"),
    subcommand: true,
    steps: [],
  },
  alert: {
    summary: "sends a test message to the recipients of the built-in alert",
    load: () => import("./alert/main.ts"),
    subcommand: true,
    steps: [],
  },
  "announce-address": {
    summary: "announces an IP address to the local network (ARP or NDP)",
    load: () => import("./agent/announce-address.ts"),
    subcommand: true,
    internal: true,
  },
  apply: {
    summary: "makes the cluster's configuration agree with a YAML file",
    load: () => import("./config-file/apply.ts"),
    subcommand: true,
    steps: ["change"],
  },
  "balancer-port": {
    summary: "answers a load balancer, for the agent ocf:muster:balancer-port",
    load: () => import("./agent/balancer-port.ts"),
    subcommand: true,
    internal: true,
  },
  availability: {
    summary: "shows for how long each service did not serve, and why",
    load: () => import("./availability/main.ts"),
    subcommand: true,
    steps: [],
  },
  complete: {
    summary: "prints candidates for the shell's tab completion",
    load: () => import("./complete/main.ts"),
    subcommand: true,
    internal: true,
  },
  "corosync-ipc": {
    summary: "serves Corosync's client libraries; corosync starts it when a program needs them",
    load: () => import("./corosync/ipc.ts"),
    subcommand: true,
    internal: true,
  },
  "dlm-fence": {
    summary: "fences a node for the lock manager DLM",
    load: () => import("./agent/dlm-fence.ts"),
    subcommand: true,
    internal: true,
  },
  diff: {
    summary: "shows what applying a YAML file would change",
    load: async () => ({ main: (await import("./config-file/apply.ts")).diff }),
    subcommand: true,
    steps: [],
  },
  drill: {
    summary: "proves that failover works: moves each service, or fences a node",
    load: () => import("./drill/main.ts"),
    subcommand: true,
    steps: ["move", "fence", "drain"],
  },
  example: {
    summary: "prints a service's configuration for this cluster, ready for 'muster apply'",
    load: () => import("./config-file/example.ts"),
    subcommand: true,
    steps: [],
  },
  init: {
    summary: "makes a cluster with fencing of machines that have the package",
    load: () => import("./init/main.ts"),
    subcommand: true,
    steps: [],
  },
  export: {
    summary: "prints the cluster's configuration as YAML",
    load: () => import("./config-file/export.ts"),
    subcommand: true,
    steps: [],
  },
  logs: {
    summary: "shows what a service has printed on all nodes",
    load: () => import("./logs/main.ts"),
    subcommand: true,
    steps: [],
  },
  look: {
    summary: "reads the cluster's state for pcsd's web page and API",
    load: () => import("./look/main.ts"),
    subcommand: true,
    internal: true,
  },
  "pam-check": {
    summary: "checks a password for pcsd",
    load: () => import("./pcsd/pam-check.ts"),
    subcommand: true,
    internal: true,
  },
  "postgresql-agent": {
    summary: "the resource agent ocf:muster:postgresql",
    load: () => import("./postgresql/main.ts"),
    subcommand: true,
    internal: true,
  },
  pcsd: {
    summary: "the daemon through which pcs reaches other nodes; also serves the web page",
    load: () => import("./pcsd/main.ts"),
  },
  demo: {
    summary: "shows a cluster that keeps a web server running through three faults",
    load: () => import("./demo/main.ts"),
    subcommand: true,
    steps: [],
  },
  check: {
    summary: "says whether a failover would work, and what to fix",
    load: () => import("./check/main.ts"),
    subcommand: true,
    steps: [],
  },
  links: {
    summary: "creates the links pcs, crm_mon and so on, after an installation by npm",
    load: () => import("./links.ts"),
    subcommand: true,
    steps: [],
  },
  migrate: {
    summary: "rewrites a corosync.conf of version 0.1.0, as the packages' upgrade does",
    load: () => import("./migrate.ts"),
    subcommand: true,
    internal: true,
  },
  engine: {
    summary: "the same as pacemakerd",
    load: () => import("./engine/main.ts"),
    subcommand: true,
    internal: true,
  },
  remoted: {
    summary: "the same as pacemaker-remoted",
    load: () => import("./remoted/main.ts"),
    subcommand: true,
    internal: true,
  },
  incident: {
    summary: "shows which service was down, when and why; saves the logs of all nodes in one file",
    load: () => import("./incident/main.ts"),
    subcommand: true,
    steps: [],
  },
  ring: {
    summary: "the same as corosync",
    load: () => import("./ring/main.ts"),
    subcommand: true,
    internal: true,
  },
  node: {
    summary: "adds, removes or restores a node; says whether a node may be taken down",
    load: () => import("./node/main.ts"),
    subcommand: true,
    steps: ["change", "drain"],
  },
  rolling: {
    summary: "patches and restarts or reboots one node after the other",
    load: () => import("./rolling/main.ts"),
    subcommand: true,
    steps: ["change", "drain", "stop", "return"],
  },
  "rolling-worker": {
    summary: "carries out this node's part of a rolling restart",
    load: () => import("./rolling/worker.ts"),
    subcommand: true,
    internal: true,
  },
  sandbox: {
    summary: "runs a whole cluster on this machine, to try things out",
    load: () => import("./sandbox/main.ts"),
    subcommand: true,
    steps: [],
  },
  status: {
    summary: "shows whether all is well, what happened in the last 24 hours, and what runs where",
    load: () => import("./status/main.ts"),
    subcommand: true,
    steps: [],
  },
  sync: {
    summary: "copies a service's settings from this node to the others, and reloads it",
    load: () => import("./sync/main.ts"),
    subcommand: true,
    steps: ["order"],
  },
  top: {
    summary: "shows the status live in a terminal",
    load: () => import("./top/main.ts"),
    subcommand: true,
    steps: [],
  },
  // Daily work.
  maintenance: daily("maintenance", "has the cluster leave a service, a node or everything alone"),
  move: daily("move", "moves a service to another node"),
  reload: daily("reload", "has a service read its settings again, one node after the other"),
  restart: daily("restart", "restarts a service"),
  standby: daily("standby", "moves all services away from a node"),
  start: daily("start", "starts a service that was stopped"),
  stop: daily("stop", "stops a service, and keeps it stopped"),
  unmaintenance: daily("unmaintenance", "ends a maintenance"),
  unstandby: daily("unstandby", "lets a node run services again"),
  undo: {
    summary: "shows the last changes of the configuration, and takes one back",
    load: () => import("./daily/undo.ts"),
    subcommand: true,
    steps: ["order"],
  },
  // Fence agents.
  "external/sbd": {
    summary: "fence agent for SBD disks, with the parameters of SUSE's plugin",
    load: () => import("./sbd/fence-agent.ts"),
    subcommand: true,
    internal: true,
  },
  fence_sandbox: {
    summary: "fence agent that cuts the power of sandbox nodes",
    load: () => import("./agent/fence-sandbox.ts"),
    subcommand: true,
    internal: true,
  },
  // Pacemaker's tools.
  crm_failcount: {
    summary: "shows or resets the fail count of a resource",
    load: () => import("./crm/crm_failcount.ts"),
  },
  crm_diff: {
    summary: "compares two CIBs, or applies a patch to one",
    load: () => import("./crm/crm_diff.ts"),
  },
  crm_report: {
    summary: "packs logs and configuration for a support case",
    load: () => import("./report/main.ts"),
  },
  crm_shadow: {
    summary: "lets you edit a copy of the configuration and commit it later",
    load: () => import("./crm/crm_shadow.ts"),
  },
  crm_ticket: {
    summary: "shows, grants and revokes the tickets of this site",
    load: () => import("./crm/crm_ticket.ts"),
  },
  crmadmin: {
    summary: "shows the DC, the nodes and the state of their controllers",
    load: () => import("./crm/crmadmin.ts"),
  },
  stonith_admin: {
    summary: "queries fence devices, and fences a node by hand",
    load: () => import("./crm/stonith_admin.ts"),
  },
  crm_resource: {
    summary: "queries and changes resources",
    load: () => import("./crm/crm_resource.ts"),
  },
  crm_standby: {
    summary: "shows or changes whether a node is in standby",
    load: () => import("./crm/crm_standby.ts"),
  },
  crm_node: {
    summary: "shows the names and ids of nodes",
    load: () => import("./crm/crm_node.ts"),
  },
  crm_master: {
    summary: "shows or sets the promotion score of a resource",
    load: () => import("./crm/crm_master.ts"),
  },
  crm_error: {
    summary: "explains an exit code or result code",
    load: () => import("./crm/crm_error.ts"),
  },
  crm_attribute: {
    summary: "queries and changes cluster options and node attributes",
    load: () => import("./crm/crm_attribute.ts"),
  },
  attrd_updater: {
    summary: "queries and changes transient node attributes",
    load: () => import("./crm/attrd_updater.ts"),
  },
  pacemakerd: {
    summary: "the daemon that starts, monitors and moves resources, and fences nodes",
    load: () => import("./engine/main.ts"),
  },
  "pacemaker-based": {
    summary: "describes the cluster options for access to the configuration",
    load: () => import("./crm/daemon-metadata.ts"),
  },
  "pacemaker-controld": {
    summary: "describes the cluster options of the controller",
    load: () => import("./crm/daemon-metadata.ts"),
  },
  "pacemaker-fenced": {
    summary: "describes the parameters that every fence device has",
    load: () => import("./crm/daemon-metadata.ts"),
  },
  "pacemaker-schedulerd": {
    summary: "describes the cluster options of the scheduler",
    load: () => import("./crm/daemon-metadata.ts"),
  },
  "pacemaker-remoted": {
    summary: "the daemon of a remote node, which runs resources without being a member",
    load: () => import("./remoted/main.ts"),
  },
  cibadmin: {
    summary: "queries and changes the CIB as XML",
    load: () => import("./crm/cibadmin.ts"),
  },
  cibsecret: {
    summary: "keeps passwords of resources out of the configuration",
    load: () => import("./cibsecret/main.ts"),
  },
  crm_mon: {
    summary: "shows the state of the cluster",
    load: () => import("./crm/crm_mon.ts"),
  },
  crm_rule: {
    summary: "says whether a rule of the configuration is in effect",
    load: () => import("./crm/crm_rule.ts"),
  },
  crm_simulate: {
    summary: "shows how a cluster would respond to events",
    load: () => import("./crm/crm_simulate.ts"),
  },
  crm_verify: {
    summary: "checks a configuration for errors",
    load: () => import("./crm/crm_verify.ts"),
  },
  iso8601: {
    summary: "shows and reads dates, times, periods and durations of ISO 8601",
    load: () => import("./crm/iso8601.ts"),
  },
  // Corosync's tools.
  corosync: {
    summary: "the daemon for membership, messaging and quorum",
    load: () => import("./ring/main.ts"),
  },
  "corosync-blackbox": {
    summary: "prints corosync's last log lines, debug messages included",
    load: () => import("./corosync/corosync-blackbox.ts"),
  },
  "corosync-cfgtool": {
    summary: "shows corosync's links; reloads or shuts down corosync",
    load: () => import("./corosync/corosync-cfgtool.ts"),
  },
  "corosync-cmapctl": {
    summary: "shows and changes corosync's runtime settings and statistics",
    load: () => import("./corosync/corosync-cmapctl.ts"),
  },
  "corosync-cpgtool": {
    summary: "lists corosync's process groups and their members",
    load: () => import("./corosync/corosync-cpgtool.ts"),
  },
  "corosync-keygen": {
    summary: "creates corosync's authentication key",
    load: () => import("./corosync/corosync-keygen.ts"),
  },
  "corosync-notifyd": {
    summary: "reports changes of membership, quorum and links",
    load: () => import("./corosync/corosync-notifyd.ts"),
  },
  "corosync-qdevice": {
    summary: "casts the vote of a quorum device on a cluster node",
    load: () => import("./qdevice/corosync-qdevice.ts"),
  },
  "corosync-qdevice-net-certutil": {
    summary: "manages a node's certificates for the quorum device",
    load: () => import("./qdevice/certutil.ts"),
  },
  "corosync-qdevice-tool": {
    summary: "shows the status of corosync-qdevice",
    load: () => import("./qdevice/tools.ts"),
  },
  "corosync-qnetd": {
    summary: "the arbitrator, which gives clusters a third vote",
    load: () => import("./qdevice/corosync-qnetd.ts"),
  },
  "corosync-qnetd-certutil": {
    summary: "manages the certificates of corosync-qnetd",
    load: () => import("./qdevice/certutil.ts"),
  },
  "corosync-qnetd-tool": {
    summary: "shows the status of corosync-qnetd and its clusters",
    load: () => import("./qdevice/tools.ts"),
  },
  "corosync-quorumtool": {
    summary: "shows and changes votes and quorum",
    load: () => import("./corosync/corosync-quorumtool.ts"),
  },
  // SBD.
  sbd: {
    summary: "fencing through shared disks and a watchdog",
    load: () => import("./sbd/main.ts"),
  },
  // pcs.
  pcs: {
    summary: "configures and controls the cluster",
    load: () => import("./pcs/main.ts"),
  },
};

/** The names of muster's own commands that people run, sorted. */
export function ownNames(): string[] {
  return Object.keys(commands)
    .filter((name) => commands[name]!.subcommand === true && commands[name]!.internal !== true)
    .sort();
}

export async function declarationOf(name: string): Promise<Declaration> {
  return (await commands[name]!.load()).main.declared!;
}

/** This loads them all, so it is for the build and the tests. */
export function ownCommands(): Promise<[name: string, declared: Declaration][]> {
  return Promise.all(ownNames().map(async (name) => [name, await declarationOf(name)]));
}
