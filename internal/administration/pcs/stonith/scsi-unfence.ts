import type { Element } from "../../../foundations/xml/mod.ts";
import { nvsetValue } from "../cib/nvset.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import type { PcsContext } from "../frame/context.ts";
import { formatList, plural } from "../frame/text.ts";
import { explainFailure } from "../nodes/access.ts";
import { askAll, reportOffline, type Target, targets } from "../nodes/everywhere.ts";
import { reportLibraryAnswer } from "../nodes/library-answer.ts";
import { allNamesIn } from "../nodes/members.ts";
import { ringRuns } from "../nodes/stopped.ts";

/**
 * Has every running node register on the new disks of a fence device; ends the command if one cannot.
 * The other nodes are unfenced as usual when they join.
 */
export async function unfenceNewDisks(
  context: PcsContext,
  device: Element,
  disks: { original_devices: string[]; updated_devices: string[] },
  skipOffline: boolean,
): Promise<void> {
  const nodes = await runningNodes(context, skipOffline);
  const keys = device.get("type") === "fence_mpath" ? keysOf(context, device, nodes) : null;
  await askAll(
    context,
    nodes,
    keys === null ? "api/v1/scsi-unfence-node/v2" : "api/v1/scsi-unfence-node-mpath/v1",
    ({ name }) => ({
      data_json: JSON.stringify({
        ...(keys === null ? { node: name } : { key: keys.get(name) }),
        ...disks,
      }),
    }),
    ({ name }, answer) => reportLibraryAnswer(context, name, answer),
  );
  context.report.stopOnErrors();
}

async function runningNodes(context: PcsContext, skipOffline: boolean): Promise<Target[]> {
  const all = await targets(context, allNamesIn(context, await readCorosyncConf(context)));
  const answers = await askAll(
    context,
    all,
    "remote/check_host",
    () => ({}),
    ({ name }, answer) => {
      if (!answer.ok) reportOffline(context, explainFailure(name, answer), skipOffline);
    },
  );
  context.report.stopOnErrors();
  return all.filter((_, i) => ringRuns(answers[i]!) === true);
}

/** fence_mpath knows a node by the reservation key that `pcmk_host_map` gives it. */
function keysOf(
  context: PcsContext,
  device: Element,
  nodes: readonly Target[],
): Map<string, string> {
  const map = nvsetValue(device, "instance_attributes", "pcmk_host_map") ?? "";
  if (map === "") context.die("Missing mpath reservation keys, 'pcmk_host_map' not set");
  const entries = [...map.matchAll(/([^=:;\s]+)[=:]([^=:;\s]+)/g)];
  const keys = new Map(entries.map(([, node, key]) => [node!, key!]));
  const missing = nodes.map(({ name }) => name).filter((name) => !keys.has(name));
  if (missing.length === 0) return keys;
  return context.die(
    `Missing mpath reservation ${plural(missing, "key")} for ${plural(missing, "node")}: ` +
      `${formatList(missing)}, in 'pcmk_host_map' value: '${map}'`,
  );
}
