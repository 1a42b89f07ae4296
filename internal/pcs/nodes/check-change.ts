/** What a change of a cluster's corosync.conf is checked against, before any node is touched. */
import { type ConfSection, readConf, unsupportedLink } from "../../corosync-conf/mod.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import type { PcsContext } from "../frame/context.ts";
import { type KnownNodes, nodesInCib } from "../resource/remote-nodes.ts";

/** The nodes keep a file that they refuse to reload. One that is bad already may be mended in steps. */
export async function requireStartable(context: PcsContext, changed: ConfSection): Promise<void> {
  const why = whyNoStart(changed);
  if (why === null || whyNoStart(await readCorosyncConf(context)) !== null) return;
  context.report.error(`Corosync would not start after this change: ${why}`);
  context.report.stopOnErrors();
}

export function whyNoStart(conf: ConfSection): string | null {
  const read = readConf(conf);
  return read.ok ? unsupportedLink(read.value) : read.error.message;
}

/** None are known while the cluster is stopped. */
export async function remoteAndGuestNodes(context: PcsContext): Promise<KnownNodes> {
  const cib = await context.env.cib.read();
  return cib.ok ? nodesInCib(cib.value) : { names: [], addresses: [] };
}
