import { idTaken } from "../cib/ids.ts";
import { findSection } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { LibraryError } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { forgetNodes } from "../nodes/forget.ts";
import { prepareRemote, reachableRemotes, releaseRemotes } from "../nodes/remote-service.ts";
import { refuseStranding } from "../nodes/stranded.ts";
import { warnOfUnfenced } from "../nodes/unfenced.ts";

/** Options of the verbs that add and remove remote and guest nodes. */
export const SPREADING = [
  "--force",
  "--skip-offline",
  "--request-timeout",
  "--corosync_conf",
  "-f",
];

const NOT_LIVE = "the command does not run on a live cluster (e.g. -f was used)";

/** A corosync.conf that is named must be there, though nothing is looked up in it. */
export async function requireFile(context: PcsContext): Promise<void> {
  const { corosyncConf } = context.env;
  if (corosyncConf.live) return;
  const text = await corosyncConf.read();
  if (!text.ok) context.die(`Unable to read corosync.conf: ${text.error}`);
}

export function sayCorosyncSkipped(context: PcsContext): void {
  if (context.env.cib.live) return;
  context.report.info(
    `Unable to check if there is a conflict with nodes set in corosync because ${NOT_LIVE}`,
  );
}

/** Not even by force: the start of the remote daemon there would stop its engine. */
async function refuseMember(context: PcsContext, name: string): Promise<void> {
  const nodes = findSection(await context.cib(), "nodes")?.elements("node") ?? [];
  if (nodes.some((node) => node.get("uname") === name && node.get("type") !== "remote"))
    throw new LibraryError(idTaken(name));
}

/** Gets a node ready on a running cluster; on a file, says what is left to the user to do there. */
export async function addedNode(
  context: PcsContext,
  node: string,
  options: Options,
): Promise<void> {
  if (context.cibIsInEffect) {
    await refuseMember(context, node);
    await prepareRemote(context, node, options);
    return;
  }
  context.report.info(
    `Distribution of 'pacemaker authkey' to '${node}' was skipped because ${NOT_LIVE}. Please, ` +
      "distribute the file(s) manually.",
  );
  sayActions(context, [node], ["enable", "start"]);
}

/**
 * Has `unconfigure` take nodes out of the CIB, once they are known to answer, and ends their daemons;
 * on a file, says what is left to the user to do.
 */
export async function removeNodes(
  context: PcsContext,
  nodes: readonly string[],
  options: Options,
  unconfigure: () => Promise<void>,
): Promise<void> {
  if (context.cibIsInEffect) {
    await refuseStranding(context, nodes, options.force);
    const skipOffline = options.has("--skip-offline");
    const online = await reachableRemotes(context, nodes, skipOffline);
    await warnOfUnfenced(context, nodes);
    await unconfigure();
    try {
      await releaseRemotes(context, online, skipOffline, options.force);
    } finally {
      // The command cannot be repeated: the node is no longer configured.
      await forgetNodes(context, nodes, "error");
    }
    context.report.stopOnErrors();
    return;
  }
  await unconfigure();
  sayActions(context, nodes, ["disable", "stop"]);
  const list = formatList(nodes);
  context.report.info(
    `Removing 'pacemaker authkey' from ${list} was skipped because ${NOT_LIVE}. Please, remove ` +
      "the file(s) manually.",
  );
}

function sayActions(
  context: PcsContext,
  nodes: readonly string[],
  actions: readonly string[],
): void {
  const list = actions.map((action) => `'pacemaker_remote ${action}'`).join(", ");
  context.report.info(
    `Running action(s) ${list} on ${formatList(nodes)} was skipped because ${NOT_LIVE}. Please, run the ` +
      "action(s) manually.",
  );
}
