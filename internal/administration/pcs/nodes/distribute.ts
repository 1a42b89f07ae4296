import {
  CONF_OUTDATED,
  type ConfSection,
  parseConf,
  printConf,
} from "../../../foundations/corosync-conf/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { explainFailure, type NodeAnswer } from "./access.ts";
import { requireStartable, whyNoStart } from "./check-startable.ts";
import { askAll, onAll, reachable, reportOffline, type Target } from "./everywhere.ts";
import { parse } from "./files.ts";
import { memberNames, namesIn } from "./members.ts";
import { requireReloaded } from "./reload-state.ts";

/**
 * Sends a changed corosync.conf to nodes of the cluster and has one of them reload it, which
 * reloads all. With `skipOffline` nodes that do not answer are left out with a warning.
 * `basedOn` is the fingerprint of the file that was changed.
 */
export async function distributeConf(
  context: PcsContext,
  conf: ConfSection,
  skipOffline = false,
  basedOn?: string,
): Promise<void> {
  await requireStartable(context, conf);
  const nodes = await reachable(context, namesIn(context, conf), skipOffline);
  context.report.info("Sending updated corosync.conf to nodes...");
  const form = {
    corosync_conf: printConf(conf),
    ...(basedOn !== undefined && { based_on: basedOn }),
  };
  const reached: Target[] = [];
  const heard = (target: Target, answer: NodeAnswer): void => {
    if (answer.ok) {
      reached.push(target);
      context.report.info(`${target.name}: Succeeded`);
    } else if (answer.message.includes(CONF_OUTDATED))
      context.report.error(outdatedText(target.name, reached.length > 0));
    else {
      reportOffline(context, explainFailure(target.name, answer), skipOffline);
      reportOffline(context, `${target.name}: Unable to set corosync config`, skipOffline);
    }
  };
  // The first node goes alone, and so decides between two commands that run at the same time.
  for (const some of [nodes.slice(0, 1), nodes.slice(1)]) {
    await askAll(context, some, "remote/set_corosync_conf", () => form, heard);
    context.report.stopOnErrors();
  }
  const inOrder = nodes.filter((node) => reached.includes(node));
  await reloadOnOne(context, inOrder);
}

function outdatedText(name: string, othersHaveIt: boolean): string {
  const sync = `run 'pcs cluster sync' on ${name}`;
  return othersHaveIt
    ? `${name}: ${CONF_OUTDATED}, so the nodes' files may differ now. To keep that change, ${sync}; then repeat this command`
    : `${name}: ${CONF_OUTDATED}, so nothing was changed. Repeat this command. If it is refused again, this node has missed a change: ${sync}`;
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
      "The nodes keep the new file, and Corosync may not start with it. Remove the cause or undo " +
        "the change before a node is restarted",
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
