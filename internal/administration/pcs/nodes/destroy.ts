import { NODE_CERTIFICATES } from "../../../ring/qdevice/mod.ts";
import { confirmed } from "../frame/confirm.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { nodesInCib } from "../resource/remote-nodes.ts";
import { disableLocalSbd } from "../stonith/sbd-config.ts";
import { explainFailure } from "./access.ts";
import { askAll, type Target, targets } from "./everywhere.ts";
import { REMOTE_KEY, RING_KEY } from "./key-files.ts";
import { memberNames } from "./members.ts";
import { reachableRemotes, releaseRemotes } from "./remote-service.ts";
import { stopComponent } from "./stop.ts";

/** Files that make a machine a member. */
const FILES = [
  "/etc/corosync/corosync.conf",
  RING_KEY,
  REMOTE_KEY,
  NODE_CERTIFICATES,
  "/var/lib/pcsd/disaster-recovery",
];

/** What the daemons stored. The folders stay, with their owners and what people keep in them. */
const STORED: readonly [folder: string, names: RegExp][] = [
  ["/var/lib/pacemaker/cib", /^\.?cib[-.]/],
  ["/var/lib/pacemaker/pengine", /^pe-/],
  ["/var/lib/pacemaker/availability", /\.json$/],
  ["/var/lib/corosync", /^(ringid_|alone$)/],
];

const DANGER =
  "This would kill all cluster processes and then PERMANENTLY remove cluster state and configuration";

/** `cluster destroy [--all]`. */
export async function clusterDestroy(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--all", "--force", "--request-timeout", "--yes"]);
  if (argv.length > 0) throw new CommandLineError();
  // Scripts and pcsd are not asked, as with the original.
  if (context.env.user.atTerminal && !confirmed(context, DANGER, options)) return;
  await (options.has("--all") ? destroyEverywhere(context) : destroyHere(context));
}

async function destroyEverywhere(context: PcsContext): Promise<void> {
  const names = await memberNames(context);
  const nodes = await targets(context, names);
  const cib = await context.env.cib.read();
  // All services stop while there is still a quorum, and before any node has lost its ring.
  await stopComponent(context, names, "pacemaker");
  const remotes = cib.ok ? nodesInCib(cib.value).names : [];
  await releaseRemotes(context, await reachableRemotes(context, remotes, true), true);
  await destroyClusters(context, nodes);
}

/** Ends whatever cluster the hosts were in. */
export async function destroyClusters(
  context: PcsContext,
  nodes: readonly Target[],
): Promise<void> {
  const names = nodes.map((node) => `'${node.name}'`).join(", ");
  context.report.info(`Destroying cluster on hosts: ${names}...`);
  await askAll(
    context,
    nodes,
    "remote/cluster_destroy",
    () => ({}),
    (target, answer) => {
      if (answer.ok) context.report.info(`${target.name}: Successfully destroyed cluster`);
      else context.report.error(explainFailure(target.name, answer));
    },
  );
  context.report.stopOnErrors();
}

function needRoot(context: PcsContext, verb: string): void {
  if (!context.env.user.isRoot) context.die(`only root can ${verb} the cluster on this node`);
}

async function destroyHere(context: PcsContext): Promise<void> {
  needRoot(context, "destroy");
  context.writeError("Shutting down pacemaker/corosync services...\n");
  for (const service of ["pacemaker", "pacemaker_remote", "corosync", "corosync-qdevice"]) {
    const { running, known } = await context.env.service(service);
    // A failed start is tried again and again, and would start the next cluster unasked.
    const mayBeTried = known && (service === "pacemaker" || service === "corosync");
    if (!running && !mayBeTried) continue;
    const done = await context.env.serviceControl("stop", service);
    if (done.code !== 0) await context.env.serviceControl("kill", service);
  }
  context.writeError("Killing any remaining services...\n");
  context.writeError("Removing all cluster configuration files...\n");
  for (const service of ["corosync", "pacemaker", "corosync-qdevice"]) {
    await context.env.serviceControl("disable", service);
  }
  await disableLocalSbd(context);
  for (const path of FILES) await context.env.removeAll(path);
  for (const [folder, names] of STORED) {
    const listed = await context.env.systemFolder(folder);
    for (const { name } of listed.ok ? listed.value : []) {
      if (names.test(name)) await context.env.removeAll(`${folder}/${name}`);
    }
  }
}

/** `cluster kill`: ends the daemons of this machine at once. */
export async function clusterKill(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([]);
  if (argv.length > 0) throw new CommandLineError();
  needRoot(context, "kill");
  for (const service of ["pacemaker", "corosync"])
    await context.env.serviceControl("kill", service);
}
