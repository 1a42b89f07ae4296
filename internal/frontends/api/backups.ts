import { dirname, join } from "node:path";
import type { Disk } from "../../foundations/ports/mod.ts";

const MOST_BACKUPS = 50;

/** Before a file is replaced: keeps it as `FILE.SECONDS`, as the original does. */
export function keepBackup(disk: Disk, file: string, nowMs: number): void {
  const content = disk.read(file);
  if (content === null) return;
  const newestFirst = backupsOf(disk, file);
  for (const path of newestFirst.slice(MOST_BACKUPS - 1)) disk.remove(path);
  let second = Math.trunc(nowMs / 1000);
  // Several changes can come in one second.
  while (newestFirst.includes(`${file}.${second}`)) second += 1;
  disk.writeAtomic(`${file}.${second}`, content, 0o600);
}

/** The paths of a file's backups, newest first. */
export function backupsOf(disk: Disk, file: string): string[] {
  const folder = dirname(file);
  const secondOf = (path: string): number => Number(path.slice(file.length + 1));
  return disk
    .list(folder)
    .map((name) => join(folder, name))
    .filter((path) => path.replace(/\d+$/, "N") === `${file}.N`)
    .sort((a, b) => secondOf(b) - secondOf(a));
}
