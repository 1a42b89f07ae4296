/** SBD's settings in a backup. They name their node, so each node gets its own version through its pcsd. */

import { DEFAULT_WATCHDOG, splitDevices } from "../../../engine/sbd/mod.ts";
import { settingsText } from "../../../foundations/base/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { ArchiveEntry } from "../frame/environment.ts";
import type { Target } from "../nodes/everywhere.ts";
import {
  appearsAtStart,
  localSbdConfig,
  localSbdFile,
  printSbdConfig,
  readSbdConfig,
  usesSbd,
} from "../stonith/sbd-config.ts";
import { checkNodes, distributeConfig, enableService } from "../stonith/sbd-nodes.ts";
import { nodesOfBackup } from "./backup-nodes.ts";

/** The entry's name says who feeds the watchdog: the SBD watcher, or the engine. */
const [WITH_WATCHER, WITH_ENGINE] = ["sbd", "watchdog"];

export function isSbdEntry({ name }: ArchiveEntry): boolean {
  return name === WITH_WATCHER || name === WITH_ENGINE;
}

/** None if this node uses neither SBD nor a watchdog. */
export async function sbdEntries(context: PcsContext): Promise<ArchiveEntry[]> {
  const config = await localSbdConfig(context);
  const content = Buffer.from(printSbdConfig(config));
  if (await usesSbd(context)) return [{ name: WITH_WATCHER, content }];
  return config["SBD_WATCHDOG_DEV"] ? [{ name: WITH_ENGINE, content }] : [];
}

/** Restores them on a machine that has none, as on a blank one. A node that has its own keeps them. */
export async function restoreLocalSbd(
  context: PcsContext,
  entries: readonly ArchiveEntry[],
): Promise<void> {
  const entry = entries.find(isSbdEntry);
  if (entry === undefined) return;
  const { env } = context;
  const [saved, own] = [readSbdConfig(settingsText(entry.content)), await localSbdConfig(context)];
  if (!["SBD_OPTS", "SBD_WATCHDOG_DEV", "SBD_DEVICE"].some((name) => own[name])) {
    const nodes = nodesOfBackup(context, entries);
    const host = (await env.tool(["uname", "-n"])).stdout.trim();
    const name = nodes.find(
      (each) => each.split(".")[0]!.toLowerCase() === host.split(".")[0]!.toLowerCase(),
    );
    // On the disks, each node reads the messages for its own name.
    if (name === undefined && saved["SBD_DEVICE"])
      context.die(
        `unable to restore the settings of SBD: this machine is called '${host}', which is none of the nodes ${nodes.join(", ")}`,
      );
    const path = await localSbdFile(context);
    const written = await env.writeSystemFile(
      path,
      Buffer.from(printSbdConfig({ ...saved, SBD_OPTS: `-n ${name ?? host}` })),
      0o644,
    );
    if (!written.ok) context.die(`unable to restore the cluster: ${path}: ${written.error}`);
    context.completed.add(`${path} was replaced`);
  }
  if (entry.name === WITH_WATCHER) await env.serviceControl("enable", "sbd");
}

/** A node keeps its own paths of the watchdog and the disks, if it has some. Stops if SBD could not start there. */
export async function restoreSbd(
  context: PcsContext,
  targets: readonly Target[],
  entries: readonly ArchiveEntry[],
): Promise<void> {
  const entry = entries.find(isSbdEntry);
  if (entry === undefined) return;
  const saved = readSbdConfig(settingsText(entry.content));
  const disks = splitDevices(saved["SBD_DEVICE"]);
  const nodes = await Promise.all(
    targets.map(async (target) => {
      const answer = await context.env.nodes.call(target.host, "remote/get_sbd_config");
      const own = readSbdConfig(answer.ok ? answer.body : "");
      const ownDisks = splitDevices(own["SBD_DEVICE"]);
      const watchdog = own["SBD_WATCHDOG_DEV"] || saved["SBD_WATCHDOG_DEV"] || DEFAULT_WATCHDOG;
      const devices = ownDisks.length === disks.length ? ownDisks : disks;
      if (devices.join() !== disks.join())
        context.report.warning(
          `${target.name} keeps its SBD disks ${devices.join(", ")}. Make sure that they are the same disks as ${disks.join(", ")}`,
        );
      return { ...target, watchdog, devices };
    }),
  );
  const validateWatchdog =
    entry.name === WITH_ENGINE || !nodes.every(({ watchdog }) => appearsAtStart(watchdog, saved));
  await checkNodes(context, nodes, { validateWatchdog, forced: false });
  await distributeConfig(context, nodes, saved);
  if (entry.name === WITH_WATCHER) await enableService(context, nodes);
}
