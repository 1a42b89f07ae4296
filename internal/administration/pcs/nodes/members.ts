import type { ConfSection } from "../../../foundations/corosync-conf/mod.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import { nodesOf } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";

/** Names of the nodes of this machine's cluster, in the order of its corosync.conf. */
export async function memberNames(context: PcsContext): Promise<string[]> {
  return namesIn(context, await readCorosyncConf(context));
}

/** pcs reaches nodes by name alone: it says so when it leaves one out, and ends when none is left. */
export function namesIn(context: PcsContext, conf: ConfSection): string[] {
  const nodes = nodesOf(conf);
  const names = nodes.flatMap((node) => (node.name === null ? [] : [node.name]));
  if (names.length < nodes.length) context.report.warning(missingNames("those nodes were omitted"));
  if (names.length === 0) context.die("No nodes found in corosync.conf");
  return names;
}

/** For a change that would cut off a node that it does not reach. */
export function allNamesIn(context: PcsContext, conf: ConfSection): string[] {
  if (nodesOf(conf).some((node) => node.name === null)) {
    context.report.error(missingNames("unable to continue"));
    context.report.stopOnErrors();
  }
  return namesIn(context, conf);
}

function missingNames(result: string): string {
  return (
    `Some nodes are missing names in corosync.conf, ${result}. Edit ` +
    "corosync.conf and make sure all nodes have their name set."
  );
}

/** Ends the verb unless this machine has a corosync.conf. */
export async function requireConfigured(context: PcsContext): Promise<void> {
  const text = await context.env.corosyncConf.read();
  if (!text.ok) context.die("cluster is not currently configured on this node");
}
