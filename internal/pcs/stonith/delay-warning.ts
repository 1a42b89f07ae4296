import { parseBoolean } from "../../base/mod.ts";
import { lastValue, parseConf } from "../../corosync-conf/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { nvsetValue } from "../cib/nvset.ts";
import { crmConfigOf, resourcesOf } from "../cib/sections.ts";
import { nodesOf } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import { isStonithElement } from "../resource/tree.ts";

const WARNING =
  "No fencing delay is set: when the two nodes lose each other, the one with the lower id survives. " +
  "To choose, set 'pcmk_delay_base' for one node or the property 'priority-fencing-delay'";

/** Of a running cluster in which two nodes could ask for each other's fencing at the same moment. */
export async function fencingDelayWarnings(context: PcsContext, cib: Element): Promise<string[]> {
  if (!context.env.cib.live) return [];
  const property = (name: string) => nvsetValue(crmConfigOf(cib), "cluster_property_set", name);
  if (parseBoolean(property("stonith-enabled")) === false) return [];
  const devices = resourcesOf(cib).descendants("primitive").filter(isStonithElement);
  if (devices.length === 0 || delaysDiffer(devices)) return [];
  if (isDelay(property("priority-fencing-delay"))) return [];
  const text = await context.env.corosyncConf.read();
  const conf = text.ok ? parseConf(text.value) : null;
  if (conf?.ok !== true || nodesOf(conf.value).length !== 2) return [];
  const bothGoOn =
    lastValue(conf.value, "quorum", "two_node") === "1" ||
    property("no-quorum-policy") === "ignore";
  return bothGoOn ? [WARNING] : [];
}

/** A delay that is the same for both nodes decides nothing. */
function delaysDiffer(devices: readonly Element[]): boolean {
  const values = (name: string): string[] =>
    devices.map((device) => {
      const value = nvsetValue(device, "instance_attributes", name) ?? "";
      return isDelay(value) ? value : "";
    });
  const byNode = (all: string[]): boolean =>
    new Set(all).size > 1 || all.some((value) => value.includes(":"));
  return (
    values("pcmk_delay_max").some(isDelay) ||
    byNode(values("pcmk_delay_base")) ||
    byNode(values("delay"))
  );
}

/** More than nothing, in whatever unit. */
function isDelay(value: string | null): boolean {
  return /[1-9]/.test(value ?? "");
}
