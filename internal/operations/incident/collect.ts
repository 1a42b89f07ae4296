import { statSync } from "node:fs";
import { join } from "node:path";
import { logFile } from "../../command-support/daemon/mod.ts";
import {
  type ConfSection,
  lastValue,
  newSection,
  optionValue,
  parseConf,
  sectionsNamed,
} from "../../foundations/corosync-conf/mod.ts";
import { parseEvents, type StoredEvent } from "../../foundations/events/mod.ts";
import { LARGEST_STORE_BYTES } from "../../host/daemon/mod.ts";
import { bzip2CopyOf } from "../../host/engine/mod.ts";
import { decompressed, readRegular } from "../../host/files/mod.ts";
import { localOffset, Paths, readDefaults, rootPrefix, underRoot } from "../../host/os/mod.ts";
import { isOfEngine, type NodeClock, type Saved } from "../../reports/timeline/mod.ts";
import type { Part } from "./file.ts";
import { adoptZoneOfLog } from "./log-zone.ts";
import { logLines, namesIn } from "./logs.ts";

/** Time zones change at full and half hours; logs are kept for a year. */
const ZONE_STEP_S = 1800;
const DAY_S = 86_400;
const ZONE_DAYS = 400;
const FIRST_LOG_BYTES = 512 * 1024;

/** The documents from that time on, and the last one before it. */
export function fromTime(all: Saved[], sinceMs: number): Saved[] {
  return all.filter((_, i) => (all[i + 1]?.savedMs ?? Infinity) >= sinceMs);
}

/** What this node knows, secrets included. A document is read when its text is asked for. */
export async function collectPart(sinceMs: number, logBytes?: number): Promise<Omit<Part, "node">> {
  const leftOut: string[] = [];
  const defaults = readDefaults();
  const engineLog = logFile({ ...defaults, ...process.env });
  const logs = [engineLog ?? [], ringLog()].flat();
  await adoptZoneOfLog(engineLog, defaults["TZ"]);
  const log = (await Promise.all(logs.map((path) => logLines(path, leftOut, logBytes)))).flat();
  return {
    cib: orNull(() => readRegular(underRoot(Paths.cibFile)).toString()),
    history: fromTime(documents(underRoot(Paths.cibFolder), /^cib-\d+\.raw$/), sinceMs),
    inputs: fromTime(schedulerInputs(), sinceMs),
    log,
    events: await storedEvents(leftOut, logBytes),
    clock: clockAt(Date.now()),
    leftOut,
  };
}

/** The same with only the end of each log: more is read only while that does not reach back far enough. */
export async function collectBackTo(
  sinceMs: number,
  mostBytes: number = LARGEST_STORE_BYTES,
): Promise<Omit<Part, "node">> {
  for (let bytes = FIRST_LOG_BYTES; ; bytes *= 4) {
    const part = await collectPart(0, bytes);
    const mayBeCut = JSON.stringify([part.log, part.events]).length > bytes / 2;
    const firstMs = part.events?.find(isOfEngine)?.atMs ?? Infinity;
    if (firstMs < sinceMs || !mayBeCut || bytes >= mostBytes) return part;
  }
}

/** Events take about twice the room of their lines in the log. */
async function storedEvents(
  leftOut: string[],
  logBytes = LARGEST_STORE_BYTES,
): Promise<StoredEvent[]> {
  const folder = underRoot(Paths.eventFolder);
  const files = namesIn(folder).filter((name) => name.endsWith(".jsonl"));
  const lines = await Promise.all(
    files.map((name) => logLines(join(folder, name), leftOut, 2 * logBytes)),
  );
  // A machine may have been a remote node before it became a cluster node.
  const lastMs = (events: StoredEvent[]): number => events.at(-1)?.atMs ?? 0;
  return lines
    .map(parseEvents)
    .sort((a, b) => lastMs(a) - lastMs(b))
    .flat();
}

export function configuredNodes(): string[] {
  const nodes = sectionsNamed(corosyncConf(), "nodelist").flatMap((list) =>
    sectionsNamed(list, "node"),
  );
  return nodes.flatMap((node) => optionValue(node, "name") ?? []);
}

function corosyncConf(): ConfSection {
  const parsed = orNull(() => parseConf(readRegular(underRoot(Paths.corosyncConf)).toString()));
  return parsed?.ok ? parsed.value : newSection("");
}

function ringLog(): string {
  const path =
    lastValue(corosyncConf(), "logging", "logfile") ??
    join(Paths.corosyncLogFolder, "corosync.log");
  return path.startsWith(rootPrefix()) ? path : underRoot(path);
}

function clockAt(nowMs: number): NodeClock {
  const zone: NodeClock["zone"] = [];
  let at = Math.floor(nowMs / 1000 / ZONE_STEP_S) * ZONE_STEP_S;
  for (let day = 0; day < ZONE_DAYS; day++, at -= DAY_S) {
    const offset = localOffset(at);
    if (localOffset(at - DAY_S) === offset) continue;
    while (localOffset(at - ZONE_STEP_S) === offset) at -= ZONE_STEP_S;
    zone.push({ sinceMs: at * 1000, offset });
  }
  return { nowMs, zone: [...zone, { sinceMs: 0, offset: localOffset(at) }] };
}

/** Ours and Pacemaker's, without the copies that the engine makes for crmsh. */
function schedulerInputs(): Saved[] {
  const all = documents(underRoot(Paths.schedulerInputs), /^pe-(input|warn|error)-\d+\.(zst|bz2)$/);
  const ours = all.filter(({ file }) => file.endsWith(".zst"));
  const copies = new Map(ours.map(({ file, savedMs }) => [bzip2CopyOf(file), savedMs]));
  return all.filter(({ file, savedMs }) => copies.get(file) !== savedMs);
}

function documents(folder: string, name: RegExp): Saved[] {
  const files = namesIn(folder).filter((file) => name.test(file));
  const all = files.map((file) => ({
    file,
    savedMs: orNull(() => statSync(join(folder, file)).mtimeMs) ?? 0,
    get localOffset(): number {
      return localOffset(Math.floor(this.savedMs / 1000));
    },
    get xml(): string {
      return decompressed(readRegular(join(folder, file))).toString();
    },
  }));
  return all.sort((a, b) => a.savedMs - b.savedMs || numberOf(a.file) - numberOf(b.file));
}

function numberOf(file: string): number {
  return Number(/\d+/.exec(file)?.[0] ?? 0);
}

/** A file that cannot be read costs that file only. */
function orNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
