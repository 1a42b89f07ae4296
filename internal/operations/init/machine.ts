/** What a machine tells `muster init` about itself. It changes nothing. */
import { lookup } from "node:dns/promises";
import { existsSync } from "node:fs";
import { open } from "node:fs/promises";
import { networkInterfaces } from "node:os";
import type { MachineReport, WatchdogReport } from "../../administration/init/mod.ts";
import { DEFAULT_WATCHDOG } from "../../engine/sbd/mod.ts";
import { VERSION } from "../../foundations/base/mod.ts";
import { Paths, underRoot, within } from "../../host/os/mod.ts";
import {
  configuredWatchdogProof,
  listWatchdogs,
  watchdogFlaw,
  watchdogHolder,
  watchdogTestState,
} from "../../host/sbd/mod.ts";
import type { MachineQuestion } from "../../reports/status/mod.ts";
import { agentStates, ownConf, settingsOf } from "../check/mod.ts";
import { installed } from "../packages/mod.ts";

const LIMIT_MS = 5_000;
/** Partition tables, file systems and volume managers leave a mark within this. */
const MARKED_BYTES = 1024 * 1024;

export async function machineReport({
  names,
  watchdog,
  disks,
  agents,
}: MachineQuestion): Promise<MachineReport> {
  const forEach = async <T>(
    keys: string[],
    read: (key: string) => Promise<T>,
    fallback: T,
  ): Promise<Record<string, T>> =>
    Object.fromEntries(
      await Promise.all(
        keys.map(async (key) => [
          key,
          (await within(
            LIMIT_MS,
            read(key).catch(() => null),
          )) ?? fallback,
        ]),
      ),
    );
  const states = await agentStates(agents.map((agent) => `stonith:${agent}`));
  const runs = await installed([
    "systemctl",
    "is-active",
    "corosync",
    "pacemaker",
    "pacemaker_remote",
  ]);
  return {
    version: VERSION,
    addresses: Object.values(networkInterfaces())
      .flatMap((all = []) =>
        all.filter(({ internal, address }) => !internal && !address.startsWith("fe80:")),
      )
      .map(({ address }) => address),
    resolved: await forEach(
      names,
      async (name) => (await lookup(name, { all: true })).map(({ address }) => address),
      [],
    ),
    cluster: existsSync(underRoot(Paths.corosyncConf))
      ? (settingsOf(ownConf())?.clusterName ?? "")
      : null,
    hasStarted: runs !== null || existsSync(underRoot(Paths.cibFile)),
    watchdog: await watchdogState(watchdog),
    watchdogHolder: watchdogHolder(watchdog),
    watchdogFlaw: watchdogFlaw(watchdog),
    disks: await forEach(disks, diskState, "missing"),
    missingAgents: agents.filter((agent) => states[`stonith:${agent}`]?.problem),
    nowMs: Date.now(),
  };
}

export function watchdogReport(): WatchdogReport {
  return { ...watchdogTestState(), proof: configuredWatchdogProof() };
}

async function watchdogState(path: string): Promise<MachineReport["watchdog"]> {
  if (existsSync(underRoot(path)))
    return listWatchdogs().some((each) => each.path === path && each.driver === "softdog")
      ? "softdog"
      : "present";
  return path === DEFAULT_WATCHDOG &&
    (await installed(["modprobe", "--dry-run", "softdog"])) !== null
    ? "softdog"
    : "missing";
}

async function diskState(path: string): Promise<MachineReport["disks"][string]> {
  // Opening a character device can have effects: it arms a watchdog.
  if ((await Bun.file(underRoot(path)).stat()).isCharacterDevice()) return "missing";
  await using disk = await open(underRoot(path));
  const { buffer } = await disk.read(Buffer.alloc(MARKED_BYTES), 0, MARKED_BYTES, 0);
  if (buffer.every((byte) => byte === 0)) return "blank";
  return (await installed(["sbd", "-d", path, "dump"])) === null ? "used" : "sbd";
}
