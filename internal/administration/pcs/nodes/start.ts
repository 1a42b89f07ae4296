import { storedCib, unsupportedInUse } from "../cluster/unsupported.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { DEVICE_SERVICE, usesDevice } from "../qdevice/service.ts";
import { usesSbd } from "../stonith/sbd-config.ts";
import { onAll } from "./everywhere.ts";
import { memberNames, requireConfigured } from "./members.ts";
import { waitForStart } from "./wait-start.ts";

const TRIED_AGAIN =
  "\nsystemd keeps trying, and the node joins once the cause is gone; 'pcs cluster stop' ends that";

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
  for (const text of await unsupportedInUse(context.env, await storedCib(context.env)))
    context.report.warning(text);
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
  const { env } = context;
  const ring = await env.serviceControl("start", "corosync");
  if (await usesDevice(context)) {
    const device = await env.serviceControl("start", DEVICE_SERVICE);
    if (device.code !== 0)
      context.report.warning(`Unable to start ${DEVICE_SERVICE}: ${device.stderr.trim()}`);
  }
  // Also after a failure: systemd tries the ring again, which would then vote without an engine.
  const engine = await env.serviceControl("start", "pacemaker");
  const [service, done] = ring.code === 0 ? ["pacemaker", engine] : ["corosync", ring];
  if (done.code === 0) return;
  if ((await usesSbd(context)) && !(await env.service("sbd")).running)
    context.die(
      `Unable to start ${service}: SBD did not start. 'journalctl -u sbd' on that node says why`,
    );
  const triedAgain = ring.code !== 0 && env.user.isRoot && (await env.service(service)).known;
  context.die(`Unable to start ${service}: ${done.stderr.trim()}${triedAgain ? TRIED_AGAIN : ""}`);
}
