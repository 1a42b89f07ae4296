/** Which SBD disks the fence devices write to, and which ones the nodes read. */

import { readSbdAttribute, SBD_ATTRIBUTE } from "../../../engine/node/mod.ts";
import { disksToRead, splitDevices } from "../../../engine/sbd/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { sbdFenceDevices } from "../../../reports/check/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { formatList } from "../frame/text.ts";

export interface StrayDevice {
  id: string;
  /** The arguments of `pcs stonith update` that correct it. */
  correction: string;
  text: string;
}

/** The fence devices that name other disks than `watched`. Another path to the same disk is fine. */
export async function strayFenceDevices(
  context: PcsContext,
  cib: Element | null,
  watched: readonly string[],
): Promise<StrayDevice[]> {
  const identity = async (paths: readonly string[]): Promise<string> => {
    const dumps = paths.map((path) => context.env.tool(["sbd", "-d", path, "dump"]));
    return (await Promise.all(dumps))
      .map(({ stdout }, at) => /^UUID.*/m.exec(stdout)?.[0] ?? paths[at])
      .toSorted()
      .join();
  };
  const strays: StrayDevice[] = [];
  for (const { id, agent, parameters } of sbdFenceDevices({ cib })) {
    const [name, separator] =
      agent === "stonith:fence_sbd" ? ["devices", ","] : ["sbd_device", ";"];
    const named = splitDevices(parameters[name]?.replaceAll(separator, ";"));
    if (named.length === 0 || watched.length === 0) continue;
    if (named.toSorted().join() === watched.toSorted().join()) continue;
    if ((await identity(named)) === (await identity(watched))) continue;
    const text =
      `The fence device ${id} writes to ${formatList(named)}, but SBD reads ${formatList(watched)}. ` +
      "A fencing would fail, or count as done although the node has not seen its poison pill";
    strays.push({ id, correction: `${name}=${watched.join(separator)}`, text });
  }
  return strays;
}

/** The members that have lost so many disks that only their quorum keeps them alive. */
export async function nodesWithoutDisks(context: PcsContext): Promise<string[]> {
  const { stdout } = await context.env.tool(["attrd_updater", "-Q", "-A", "-n", SBD_ATTRIBUTE]);
  return [...stdout.matchAll(/ host="([^"]*)" value="(.*)"$/gm)].flatMap(([, node, value]) => {
    const disks = readSbdAttribute(value!) ?? [];
    const readable = disks.filter(({ state }) => state !== "lost");
    return readable.length < disksToRead(disks.length) ? node! : [];
  });
}
