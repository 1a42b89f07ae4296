import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { onAll } from "./everywhere.ts";
import { memberNames, requireConfigured } from "./members.ts";
import { waitForStart } from "./wait-start.ts";

/** `cluster start [--all | NODE...] [--wait[=N]]`. */
export async function clusterStart(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--wait", "--all", "--corosync_conf", "--request-timeout"]);
  const wait = options.waitSeconds();
  const all = options.has("--all");
  if (all && argv.length > 0) {
    throw new CommandLineError("Cannot specify both --all and a list of nodes.");
  }
  if (!all && argv.length === 0) {
    await startHere(context);
    if (wait >= 0) await waitForStart(context, null, wait);
    return;
  }
  const names = all ? await memberNames(context) : argv;
  await onAll(
    context,
    names,
    "remote/cluster_start",
    {},
    (name) => `${name}: Starting Cluster...`,
    "unable to start all nodes",
  );
  if (wait >= 0) await waitForStart(context, names, wait);
}

async function startHere(context: PcsContext): Promise<void> {
  await requireConfigured(context);
  context.writeError("Starting Cluster...\n");
  for (const service of ["corosync", "pacemaker"]) {
    const done = await context.env.serviceControl("start", service);
    if (done.code !== 0) context.die(`Unable to start ${service}: ${done.stderr.trim()}`);
  }
}
