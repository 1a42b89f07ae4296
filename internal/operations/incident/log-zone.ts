/** Logs are stamped in the daemons' time zone and do not name it. The caller's TZ may be another. */
import { statSync } from "node:fs";
import { adoptZone, localOffset } from "../../host/os/mod.ts";
import { logLines } from "./logs.ts";

const STAMP = /^\w{3} +\d+ (\d\d):(\d\d):/;
const TAIL_BYTES = 64 * 1024;
const DAY_MINUTES = 1440;
/** Zones differ by a quarter of an hour or more. */
const SLACK_MINUTES = 5;

/** Keeps the caller's zone only if the log shows that the engine has it too, as in a container. */
export async function adoptZoneOfLog(
  path: string | null,
  configured: string | undefined,
): Promise<void> {
  if (process.env["TZ"] === configured) return;
  if (path === null || !(await endsInOwnZone(path))) adoptZone(configured);
}

async function endsInOwnZone(path: string): Promise<boolean> {
  const last = (await logLines(path, [], TAIL_BYTES)).findLast((line) => STAMP.test(line));
  const [, hour, minute] = STAMP.exec(last ?? "") ?? [];
  const changedS = Math.floor((statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0) / 1000);
  const changed = ((changedS + localOffset(changedS)) / 60) % DAY_MINUTES;
  const apart = Math.abs(changed - (Number(hour) * 60 + Number(minute)));
  return Math.min(apart, DAY_MINUTES - apart) < SLACK_MINUTES;
}
