/** What this node tells `muster check` about the settings of its resources. Their content never leaves it. */

import { within } from "../../host/os/mod.ts";
import type { NodeReport, SettingsPlan } from "../../reports/check/mod.ts";
import { collect, reportedOf } from "../../reports/settings/mod.ts";
import type { Package } from "../packages/mod.ts";
import { Disk } from "./disk.ts";
import { identityOf, sourcesOf } from "./sources.ts";

/** A resource that cannot be looked at in time is left out. */
export async function reportSettings(
  plan: SettingsPlan,
  packages: Promise<ReadonlyMap<string, Package> | null>,
  timeoutMs: number,
): Promise<NodeReport["settings"]> {
  const found: NodeReport["settings"] = {};
  const deadline = performance.now() + timeoutMs;
  const disk = new Disk(identityOf(plan));
  const lookAtAll = async (): Promise<void> => {
    const known = await packages;
    for (const each of plan.resources) {
      if (known === null || performance.now() > deadline) return;
      const sources = await sourcesOf(each, plan, known).catch(() => null);
      if (sources !== null) found[each.resource] = reportedOf(collect(disk, sources));
    }
  };
  await within(timeoutMs, lookAtAll());
  disk.save();
  return { ...found };
}
