/** What this node tells `muster check` about the settings of its resources. Their content never leaves it. */

import { textOrEmpty, underRoot, within } from "../../host/os/mod.ts";
import type { NodeReport, ResourceFiles, SettingsPlan } from "../../reports/check/mod.ts";
import { type Collected, collect, reportedOf, shortDigest } from "../../reports/settings/mod.ts";
import type { Package } from "../packages/mod.ts";
import { storedBase } from "./base-file.ts";
import { Disk } from "./disk.ts";
import { identityOf, sourcesOf } from "./sources.ts";
import { Tried } from "./tried.ts";

/** A resource that cannot be looked at in time is left out. `tested` has the results of the programs' own tests. */
export async function reportSettings(
  plan: SettingsPlan,
  packages: Promise<ReadonlyMap<string, Package> | null>,
  timeoutMs: number,
  tested: Promise<ReadonlyMap<string, boolean>> = Promise.resolve(new Map()),
): Promise<NodeReport["settings"]> {
  const found: NodeReport["settings"] = {};
  const deadline = performance.now() + timeoutMs;
  const disk = new Disk(identityOf(plan));
  const collected = new Map<ResourceFiles, { files: Collected; isSshServer: boolean }>();
  const lookAtAll = async (): Promise<void> => {
    const known = await packages;
    for (const each of plan.resources) {
      if (known === null || performance.now() > deadline) return;
      const sources = await sourcesOf(each, plan, known).catch(() => null);
      if (sources !== null) collected.set(each, { ...sources, files: collect(disk, sources) });
    }
  };
  await within(timeoutMs, lookAtAll());
  disk.save();
  const [tried, results] = [new Tried(plan.node), await tested];
  for (const [{ resource, service }, { files, isSshServer }] of collected) {
    const isUntried =
      files.files.size > 0 && !tried.judge(resource, files, results.get(resource)).isFit;
    found[resource] = {
      ...reportedOf(files, storedBase(service)),
      isUntried,
      ...(isSshServer && hostKeyOf(files)),
    };
  }
  return found;
}

/** Nothing if the server has a key of its own, which is compared as any other file. */
function hostKeyOf({ files }: Collected): { hostKey?: string } {
  const read = (path: string): string => textOrEmpty(underRoot(path));
  const ownKey = /^\s*HostKey\s+(?!\s|\/etc\/ssh\/ssh_host_)/im;
  if ([...files.keys()].some((path) => ownKey.test(read(path)))) return {};
  // The comment behind a key names its host.
  const keys = ["ed25519", "ecdsa", "rsa"].map(
    (type) => read(`/etc/ssh/ssh_host_${type}_key.pub`).split(" ")[1],
  );
  return { hostKey: shortDigest(keys.join()) };
}
