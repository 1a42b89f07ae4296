/** What the cluster does not stop on a remote node or guest is forgotten with it, and started a second time. */
import type { NodeResources } from "../../../reports/forecast/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import { forceable } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";

export interface Occupancy extends NodeResources {
  name: string;
  /** By its state, which outlasts a refresh. For the scheduler a connection that only tries to start counts too. */
  connected: boolean;
}

export async function occupancyOf(
  context: PcsContext,
  names: readonly string[],
): Promise<Occupancy[]> {
  const { ClusterCopy, resourcesOn } = await import("../../../reports/forecast/mod.ts");
  const { original } = new ClusterCopy(await context.cib(), localNow(context.env));
  return names.map((name) => {
    const node = original.nodesByName.get(name);
    return {
      name,
      connected: node?.reach === "connected" && !node.unclean && node.connection?.failed !== true,
      ...resourcesOn(original, node),
    };
  });
}

export async function refuseStranding(
  context: PcsContext,
  names: readonly string[],
  force: boolean,
): Promise<void> {
  for (const { name, connected, unstoppable } of await occupancyOf(context, names)) {
    if (unstoppable.length === 0) continue;
    const advice =
      "First end any maintenance, and manage or clean up that node's resources" +
      (connected ? "" : ". Wait until the cluster has recovered the node");
    context.report.add(forceable(force, `${risk("cannot stop", unstoppable, name)} ${advice}`));
  }
  context.report.stopOnErrors();
}

/** Force does not cover what has become unstoppable since `before`: the user could not know of it. */
export async function refuseStrandedResources(
  context: PcsContext,
  before: Occupancy[],
  force: boolean,
): Promise<void> {
  const after = await occupancyOf(
    context,
    before.map(({ name }) => name),
  );
  for (const [at, { name, running, unstoppable }] of after.entries()) {
    const left = running.filter((id) => !before[at]!.unstoppable.includes(id));
    if (left.length === 0) continue;
    const text = `${risk("has not stopped", left, name)} See 'pcs status' for the cause`;
    if (left.some((id) => unstoppable.includes(id))) context.report.error(text);
    else context.report.add(forceable(force, text));
  }
  context.report.stopOnErrors();
}

function risk(verb: string, ids: string[], node: string): string {
  return `The cluster ${verb} ${formatList(ids)} on '${node}', and could start a second copy once that node is removed.`;
}
