import { type ConfSection, parseConf, printConf } from "../../corosync-conf/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { explainFailure } from "./access.ts";
import { requireStartable, whyNoStart } from "./check-startable.ts";
import { askAll, onAll, reachable, reportOffline, type Target } from "./everywhere.ts";
import { parse } from "./files.ts";
import { memberNames, namesIn } from "./members.ts";
import { requireReloaded } from "./reload-state.ts";

/**
 * Sends a changed corosync.conf to nodes of the cluster and has one of them reload it, which
 * reloads all. With `skipOffline` nodes that do not answer are left out with a warning.
 */
export async function distributeConf(
  context: PcsContext,
  conf: ConfSection,
  skipOffline = false,
): Promise<void> {
  await requireStartable(context, conf);
  const nodes = await reachable(context, namesIn(context, conf), skipOffline);
  context.report.info("Sending updated corosync.conf to nodes...");
  const form = { corosync_conf: printConf(conf) };
  const reached: Target[] = [];
  await askAll(
    context,
    nodes,
    "remote/set_corosync_conf",
    () => form,
    (target, answer) => {
      if (answer.ok) {
        reached.push(target);
        context.report.info(`${target.name}: Succeeded`);
        return;
      }
      reportOffline(context, explainFailure(target.name, answer), skipOffline);
      reportOffline(context, `${target.name}: Unable to set corosync config`, skipOffline);
    },
  );
  context.report.stopOnErrors();
  const inOrder = nodes.filter((node) => reached.includes(node));
  await reloadOnOne(context, inOrder);
}

/** A reload on any member reloads all of them. Members that are not running are passed over. */
export async function reloadOnOne(context: PcsContext, nodes: readonly Target[]): Promise<void> {
  let failed = nodes.length === 0;
  let refused = false;
  for (const node of nodes) {
    const answer = await context.env.nodes.call(node.host, "remote/reload_corosync_conf");
    const reply = answer.ok ? parse<{ code?: string; message?: string }>(answer.body) : null;
    if (reply?.code === "reloaded") {
      await requireReloaded(context, nodes);
      context.report.info(`${node.name}: Corosync configuration reloaded`);
      return;
    }
    if (reply?.code === "not_running") {
      context.report.info(`${node.name}: Corosync is not running on the node`);
      continue;
    }
    failed = true;
    refused ||= reply?.code === "failed";
    context.report.warning(
      `${node.name}: Unable to reload corosync configuration: ${reply?.message ?? "no answer"}`,
    );
  }
  if (!failed) return;
  if (refused)
    context.report.warning(
      "The nodes keep the new file, and Corosync may not start with it. Remove the cause or take " +
        "the change back before a node is restarted",
    );
  context.die("Unable to perform operation on any available node/host");
}

/** `cluster sync [corosync]`: this machine's corosync.conf to all members. */
export async function clusterSync(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--request-timeout"]);
  if (argv.length > 0) throw new CommandLineError();
  const nodes = await memberNames(context);
  const text = await context.env.corosyncConf.read();
  if (!text.ok) context.die(`Unable to read corosync.conf: ${text.error}`);
  const parsed = parseConf(text.value);
  const why = parsed.ok ? whyNoStart(parsed.value) : parsed.error.message;
  if (why !== null) context.report.warning(`Corosync would not start with this file: ${why}`);
  await onAll(
    context,
    nodes,
    "remote/set_corosync_conf",
    { corosync_conf: text.value },
    (name) => `${name}: Succeeded`,
    "Unable to set corosync config",
  );
  context.report.warning(
    "Corosync configuration has been synchronized, please reload corosync daemon using 'pcs " +
      "cluster reload corosync' command.",
  );
}
