/** How full the file systems of the database are. */
import { printable, publish, published } from "./attributes.ts";
import { exists } from "./data.ts";
import type { Instance } from "./instance.ts";
import type { Space } from "./ports.ts";

/** The status names a disk from the first share on, and until it is below the second, so that the finding does not flicker. */
const FULL_PERCENT = { from: 90, until: 85 };
/** On a small disk, a tenth is less than a few files of the log. */
const LEAST_FREE_BYTES = 64 * 2 ** 20;
/** File systems such as XFS refuse writes while they still show a few free blocks. */
const UNUSABLE_BYTES = 2 ** 20;

function percentOf({ freeBytes, usedBytes, usedInodes }: Space): number {
  if (usedBytes > 0 && freeBytes < UNUSABLE_BYTES) return 100;
  return Math.floor(100 * Math.max(usedBytes / (usedBytes + freeBytes) || 0, usedInodes));
}

/** The fullest of the folders of the data, the log and the tablespaces, if it is filling up. */
export function fillingDisk(
  db: Instance,
  leastPercent = FULL_PERCENT.from,
): { folder: string; percent: number } | undefined {
  const { files, datadir } = db;
  const links = files.list(`${datadir}/pg_tblspc`).map((name) => `${datadir}/pg_tblspc/${name}`);
  return [datadir, `${datadir}/pg_wal`, ...links]
    .filter((path) => exists(db, path))
    .flatMap((path) => {
      const space = files.space(path);
      const percent = percentOf(space);
      const isShort = space.usedBytes > 0 && space.freeBytes < LEAST_FREE_BYTES;
      const folder = path === datadir ? path : (files.target(path) ?? path);
      return percent >= leastPercent || isShort ? { folder, percent } : [];
    })
    .sort((a, b) => b.percent - a.percent)[0];
}

/** This needs no server, which on a full disk may not run. */
export async function publishDisk(db: Instance): Promise<void> {
  const wasFilling = (await published(db, "disk-fills")).has(db.node);
  const disk = fillingDisk(db, FULL_PERCENT[wasFilling ? "until" : "from"]);
  await publish(db, "disk-fills", disk ? printable(`${disk.folder} ${disk.percent}%`) : "");
}
