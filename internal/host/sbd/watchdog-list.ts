/** The machine's watchdog devices, from /sys alone: opening one would arm it. */
import { readdirSync, readFileSync, readlinkSync, realpathSync, statSync } from "node:fs";
import { basename } from "node:path";
import { underRoot } from "../os/mod.ts";

export interface ListedWatchdog {
  path: string;
  identity: string;
  driver: string;
}

const CLASS = "/sys/class/watchdog";

export function listWatchdogs(): ListedWatchdog[] {
  const numbered = orElse(() => readdirSync(underRoot(CLASS)), []).sort();
  // /dev/watchdog is another name of the first.
  const found = [describe("/dev/watchdog", "watchdog0")];
  for (const name of numbered) found.push(describe(`/dev/${name}`, name));
  return found.filter(({ path }) => orElse(() => !statSync(underRoot(path)).isDirectory(), false));
}

/** The program that has the device open under any of its names; null if none has. Only root sees that. */
export function watchdogHolder(path: string): string | null {
  const real = (name: string): string => orElse(() => realpathSync(underRoot(name)), "");
  const first = ["/dev/watchdog", "/dev/watchdog0"].map(real);
  const names = first.includes(real(path)) ? first : [real(path)];
  const holds = (pid: string): boolean =>
    orElse(() => readdirSync(`/proc/${pid}/fd`), []).some((fd) =>
      orElse(() => names.includes(readlinkSync(`/proc/${pid}/fd/${fd}`)), false),
    );
  const pid =
    real(path) === ""
      ? undefined
      : readdirSync("/proc").find((name) => /^\d+$/.test(name) && holds(name));
  return pid === undefined
    ? null
    : orElse(() => readFileSync(`/proc/${pid}/comm`, "utf8").trim(), null);
}

function describe(path: string, name: string): ListedWatchdog {
  const folder = underRoot(`${CLASS}/${name}`);
  const identity = orElse(() => readFileSync(`${folder}/identity`, "utf8").trim(), "");
  const unknown = identity === "Software Watchdog" ? "softdog" : "<unknown>";
  const driver = orElse(() => basename(readlinkSync(`${folder}/device/driver`)), unknown);
  return { path, identity: identity || "<unknown>", driver };
}

export function orElse<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}
