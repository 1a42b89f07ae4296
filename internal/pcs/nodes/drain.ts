/**
 * Guests are emptied before they leave the configuration. Else a clone's default size shrinks at
 * another node's cost, and a stop that fails is forgotten. Ending the daemon would do it too, but the
 * cluster restarts a guest that it cannot connect to again.
 */
import { Element } from "../../xml/mod.ts";
import { IdProvider } from "../cib/ids.ts";
import { updateNvset } from "../cib/nvset.ts";
import { nodesOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import { forceable } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";

/** A set of its own, so that the administrator's standby stays as it is. */
const SET = "pcs-remove-guest";

/** Has those that are online go into standby, and waits. Whether they are empty; if not, that needs `force`. */
export async function drainGuests(
  context: PcsContext,
  names: readonly string[],
  waitSeconds: number,
  force: boolean,
): Promise<boolean> {
  const { ClusterCopy, servicesIn } = await import("../../status/mod.ts");
  const look = async () => new ClusterCopy(await context.cib(), localNow(context.env)).original;
  const { nodesByName } = await look();
  const online = names.filter((name) => {
    const node = nodesByName.get(name);
    return node?.online === true && !node.unclean;
  });
  if (online.length === 0) return true;
  context.report.info(`Putting ${formatList(online)} in standby, and waiting for the cluster...`);
  beginStandby(await context.cib(), online);
  await context.pushCib();
  // It may time out over other work. What counts is what is left in the guests.
  const limit = waitSeconds > 0 ? [`--timeout=${waitSeconds}`] : [];
  await context.env.tool(["crm_resource", "--wait", ...limit]);
  const after = await look();
  const occupied = online.filter((name) => servicesIn(after, name).length > 0);
  for (const name of occupied) {
    const text =
      `The cluster has not stopped ${formatList(servicesIn(after, name))} on '${name}', and could ` +
      "start a second copy once that node is removed. See 'pcs status' for the cause";
    context.report.add(forceable(force, text));
  }
  context.report.stopOnErrors();
  return occupied.length === 0;
}

function beginStandby(cib: Element, names: readonly string[]): void {
  const ids = new IdProvider(cib);
  for (const name of names) {
    const node =
      entryOf(cib, name) ?? new Element("node", { id: name, uname: name, type: "remote" });
    const set = new Element("instance_attributes", { id: ids.allocate(SET), score: "INFINITY" });
    updateNvset(set, [["standby", "on"]], ids);
    // First, where `pcs node unstandby` finds it should pcs be interrupted.
    node.insert(0, set);
    if (node.parent === null) nodesOf(cib).append(node);
  }
}

/** Takes back what {@link drainGuests} has put into a CIB; whether there was anything. */
export function endStandby(cib: Element, names: readonly string[]): boolean {
  const sets = names
    .flatMap((name) => entryOf(cib, name)?.elements("instance_attributes") ?? [])
    .filter(({ id }) => id.startsWith(SET));
  for (const set of sets) (set.parent!.elements().length === 1 ? set.parent! : set).remove();
  return sets.length > 0;
}

function entryOf(cib: Element, name: string): Element | undefined {
  return nodesOf(cib)
    .elements("node")
    .find((node) => node.get("uname") === name);
}
