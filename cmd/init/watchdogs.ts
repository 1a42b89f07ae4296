import { networkInterfaces } from "node:os";
import type { Wishes } from "../../internal/administration/init/mod.ts";
import type { NodeAccess } from "../../internal/administration/pcs/mod.ts";
import { out } from "../../internal/command-support/program/mod.ts";
import { err, ok, type Result } from "../../internal/foundations/base/mod.ts";
import { proveWatchdog, watchdogOf } from "../../internal/operations/setup/mod.ts";

/**
 * The measured time of each watchdog that has one. With consent, the others are tested: this machine's
 * last, because its reset ends the command.
 */
export async function timeWatchdogs(
  access: NodeAccess,
  { nodes }: Wishes,
  mayReset: (names: string[]) => boolean,
): Promise<Result<number[]>> {
  const reports = await Promise.all(nodes.map(({ name }) => watchdogOf(access, name)));
  const known = reports.map((report) =>
    report.ok && typeof report.value.proof === "number" ? report.value.proof : null,
  );
  const times = known.filter((ms) => ms !== null);
  const unproven = nodes.filter((_, at) => known[at] === null);
  if (unproven.length === 0 || !mayReset(unproven.map(({ name }) => name))) return ok(times);
  const own = Object.values(networkInterfaces()).flatMap((all = []) =>
    all.map(({ address }) => address),
  );
  const here = unproven.filter(({ addresses }) => own.includes(addresses[0]!));
  for (const batch of [unproven.filter((node) => !here.includes(node)), here]) {
    if (batch === here && here.length > 0)
      out(
        "This machine is reset next. When it is back, run the same command again to finish the cluster.\n",
      );
    const results = await Promise.all(batch.map(({ name }) => proveWatchdog(access, name)));
    const failures = results.flatMap((result) => (result.ok ? [] : result.error));
    if (failures.length > 0) return err(failures.join("\n"));
    times.push(...results.flatMap((result) => (result.ok ? result.value : [])));
  }
  return ok(times);
}
