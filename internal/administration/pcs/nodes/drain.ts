/**
 * Remote nodes and guests are emptied before they leave the configuration. Else a clone's default size
 * shrinks at another node's cost, and a stop that fails is forgotten. The original ends the daemon first,
 * but our DC would try to connect again at once, and that failure outlasts the node.
 */
import { ExitCode } from "../../../foundations/base/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { IdProvider } from "../cib/ids.ts";
import { updateNvset } from "../cib/nvset.ts";
import { nodesOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import { formatList } from "../frame/text.ts";
import { occupancyOf, refuseStrandedResources } from "./stranded.ts";

/** A set of its own, so that the administrator's standby stays as it is. */
const SET = "pcs-remove-node";
/** A removal, above all a forced one, may be the way out of a cluster that never comes to rest. */
const SHORT_WAIT_S = 120;
const LONGEST_WAIT_S = 3_600;
const POLL_S = 5;

/** Empties the nodes that are connected by a standby, then stores what `unconfigure` makes of the CIB. */
export async function unconfigureDrained(
  context: PcsContext,
  names: readonly string[],
  waitSeconds: number,
  unconfigure: (cib: Element) => void,
): Promise<void> {
  const finish = async (): Promise<void> => {
    const cib = await context.cib();
    unconfigure(cib);
    endStandby(cib, names);
    await context.pushCib();
  };
  const occupancy = context.cibIsInEffect ? await occupancyOf(context, names) : [];
  const before = occupancy.filter(({ connected }) => connected);
  if (before.length === 0) return finish();
  const { force } = context.options;
  const online = before.map(({ name }) => name);
  context.report.info(`Putting ${formatList(online)} in standby, and waiting for the cluster...`);
  beginStandby(await context.cib(), online);
  const steps = async (): Promise<void> => {
    const limit = waitSeconds < 0 && force ? SHORT_WAIT_S : waitSeconds;
    // It may time out over other work. What counts is what is left on the nodes.
    await waitForRest(context, online, limit > 0 ? limit : LONGEST_WAIT_S);
    await refuseStrandedResources(context, before, force);
    await finish();
  };
  const change = `standby was set for ${formatList(online)}`;
  await context.pushCibDuring(change, steps, (cib) => endStandby(cib, names));
}

/** After a refresh only its probes tell what runs on the nodes. */
export async function awaitProbes(context: PcsContext, names: string[]): Promise<void> {
  const nodes = await occupancyOf(context, names);
  if (nodes.some(({ connected }) => connected)) await waitForRest(context, names, SHORT_WAIT_S);
}

/** Or until the nodes have gone, empty: a guest that cannot be connected to again would be restarted. */
async function waitForRest(context: PcsContext, names: string[], limitS: number): Promise<void> {
  for (let leftS = limitS; leftS > 0; leftS -= POLL_S) {
    const { code } = await context.env.tool([
      "crm_resource",
      "--wait",
      `--timeout=${Math.min(leftS, POLL_S)}`,
    ]);
    context.forgetCib();
    if (code !== ExitCode.TIMEOUT) return;
    const nodes = await occupancyOf(context, names);
    if (nodes.every(({ connected, running }) => !connected && running.length === 0)) return;
  }
}

function beginStandby(cib: Element, names: readonly string[]): void {
  endStandby(cib, names);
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

/** Other attributes that were put into the set meanwhile stay. */
function endStandby(cib: Element, names: readonly string[]): void {
  const sets = names
    .flatMap((name) => entryOf(cib, name)?.elements("instance_attributes") ?? [])
    .filter(({ id }) => id.startsWith(SET));
  for (const set of sets) {
    for (const pair of set.elements("nvpair")) if (pair.get("name") === "standby") pair.remove();
    for (const holder of [set, set.parent!]) if (holder.first() === null) holder.remove();
  }
}

function entryOf(cib: Element, name: string): Element | undefined {
  return nodesOf(cib)
    .elements("node")
    .find((node) => node.get("uname") === name);
}
