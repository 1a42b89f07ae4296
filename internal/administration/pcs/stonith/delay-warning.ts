import { fromEpoch, propertiesAt } from "../../../foundations/cib/mod.ts";
import { parseConf, readConfUnresolved } from "../../../foundations/corosync-conf/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { nodesOf } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";

const WARNING =
  "No fencing delay is set: when the two nodes lose contact, the one with the lower node id survives. " +
  "To choose the survivor, set 'pcmk_delay_base' for that node, or set the property 'priority-fencing-delay'";

/** Of a running cluster in which two nodes could ask for each other's fencing at the same moment. */
export async function fencingDelayWarnings(context: PcsContext, cib: Element): Promise<string[]> {
  if (!context.env.cib.live) return [];
  const now = fromEpoch(Math.floor(context.env.nowMs / 1000));
  const properties = propertiesAt(cib, now);
  if (!properties.get("stonith-enabled") || properties.get("priority-fencing-delay") > 0) return [];
  const text = await context.env.corosyncConf.read();
  const conf = text.ok ? parseConf(text.value) : null;
  if (conf?.ok !== true || nodesOf(conf.value).length !== 2) return [];
  const settings = readConfUnresolved(conf.value);
  const bothGoOn =
    (settings.ok && settings.value.quorum.twoNode) ||
    properties.get("no-quorum-policy") === "ignore";
  if (!bothGoOn) return [];
  const { delaysDiffer, readConfiguration } = await import("../../../engine/fencer/mod.ts");
  const names = nodesOf(conf.value).map(({ name }) => name ?? "");
  const fencing = readConfiguration(cib, names[0]!, now, { watchdogTimeoutMs: null });
  return fencing.clusterDevices.length === 0 || delaysDiffer(fencing, names) ? [] : [WARNING];
}
