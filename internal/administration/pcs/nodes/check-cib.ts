/** What the running cluster's CIB says against a change of the members. */
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import { formatList } from "../frame/text.ts";
import { type KnownNodes, nodesInCib } from "../resource/remote-nodes.ts";
import { stateOf } from "../resource/state.ts";

/** None are known while the cluster is stopped. */
export async function remoteAndGuestNodes(context: PcsContext): Promise<KnownNodes> {
  const cib = await context.env.cib.read();
  return cib.ok ? nodesInCib(cib.value) : { names: [], addresses: [] };
}

/** What is unmanaged runs on when its node is removed, and the cluster then takes it for stopped. */
export async function warnOfUnmanaged(
  context: PcsContext,
  leaving: readonly string[],
): Promise<void> {
  const cib = await context.env.cib.read();
  if (!cib.ok) return;
  const state = await stateOf(cib.value, localNow(context.env));
  for (const node of leaving) {
    const ids = state.unmanagedOn(node);
    if (ids.length === 0) continue;
    context.report.warning(
      `${node}: The cluster does not manage ${formatList(ids)} now, and will not stop them. ` +
        `Stop each resource on ${node} by hand before you make it managed again, or it will run twice`,
    );
  }
}
