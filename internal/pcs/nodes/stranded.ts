import type { Element } from "../../xml/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import { forceable } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";

/** What the cluster cannot stop in a guest is forgotten with it, and started a second time. */
export async function refuseStranding(
  context: PcsContext,
  cib: Element,
  guests: readonly string[],
  force: boolean,
): Promise<void> {
  const { ClusterCopy, servicesIn } = await import("../../status/mod.ts");
  const { original } = new ClusterCopy(cib, localNow(context.env));
  for (const guest of guests) {
    const ids = servicesIn(original, guest, "unstoppable");
    if (ids.length === 0) continue;
    const text =
      `The cluster cannot stop ${formatList(ids)} on '${guest}', and could start a second copy once ` +
      "that node is removed. First end any maintenance, and manage the guest's machine and services";
    context.report.add(forceable(force, text));
  }
  context.report.stopOnErrors();
}
