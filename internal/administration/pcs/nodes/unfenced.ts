import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";

/** With a node's state, the cluster forgets that it must be fenced before its services start elsewhere. Returns those nodes. */
export async function warnOfUnfenced(
  context: PcsContext,
  leaving: readonly string[],
): Promise<string[]> {
  const cib = await context.env.cib.read();
  if (!cib.ok) return [];
  const { awaitsFencing, ClusterCopy } = await import("../../../reports/forecast/mod.ts");
  const { original } = new ClusterCopy(cib.value, localNow(context.env));
  const unfenced = leaving.filter((name) => awaitsFencing(original, name));
  for (const node of unfenced) {
    context.report.warning(
      `${node}: The node is lost and not fenced. Once it is removed, nothing waits for its ` +
        `fencing, so its services could run twice. Make sure that ${node} is off`,
    );
  }
  return unfenced;
}
