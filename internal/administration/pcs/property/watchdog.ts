import type { PcsContext } from "../frame/context.ts";
import { timeoutSeconds } from "../frame/options.ts";
import { error, forceable, type Report } from "../frame/report.ts";
import { localSbdConfig } from "../stonith/sbd-config.ts";

/** SBD's own watchdog timeout when its configuration names none, in seconds. */
const SBD_DEFAULT_SECONDS = 5;

/**
 * What speaks against a value of stonith-watchdog-timeout, as SBD is set up here. Where nobody can
 * tell whether SBD starts with the machine, it counts as enabled: the careful answer. `fed`: the
 * cluster has watchdogs in use (have-watchdog), be it by SBD or by its own engines.
 */
export async function checkWatchdogTimeout(
  context: PcsContext,
  value: string,
  { forced, fed }: { forced: boolean; fed: boolean },
): Promise<Report[]> {
  const seconds = value === "" ? 0 : timeoutSeconds(value);
  if (seconds === null) return [];
  const cannotSet = "stonith-watchdog-timeout can only be unset or set to 0 while ";
  const { enabled, known } = await context.env.service("sbd");
  if (known && !enabled && !fed) return seconds === 0 ? [] : [error(`${cannotSet}SBD is disabled`)];
  const config = await localSbdConfig(context);
  if (config["SBD_DEVICE"]) {
    if (seconds === 0) return [];
    return [forceable(forced, `${cannotSet}SBD is enabled with devices`)];
  }
  if (seconds === 0) {
    // As in a container without systemd: with no trace of SBD, nothing depends on the timeout.
    const installed =
      Object.keys(config).length > 0 || (await context.env.systemFile("/etc/init.d/sbd")).ok;
    if (!known && !fed && !installed) return [];
    return [
      forceable(
        forced,
        "stonith-watchdog-timeout cannot be unset or set to 0 while SBD is enabled without devices",
      ),
    ];
  }
  const configured = config["SBD_WATCHDOG_TIMEOUT"];
  const limit = configured === undefined ? SBD_DEFAULT_SECONDS : Number(configured);
  if (seconds > limit) return [];
  return [
    forceable(
      forced,
      "The stonith-watchdog-timeout must be greater than SBD watchdog timeout " +
        `'${limit}', entered '${value}'`,
    ),
  ];
}
