import { dirname, join } from "node:path";
import type { Disk } from "../ports/mod.ts";

const MOST_BACKUPS = 50;

/** Before a file is replaced: keeps it as `FILE.SECONDS`, as the original does. */
export function keepBackup(disk: Disk, file: string, nowMs: number): void {
  const content = disk.read(file);
  if (content === null) return;
  const folder = dirname(file);
  const secondOf = (path: string): number => Number(path.slice(file.length + 1));
  const newestFirst = disk
    .list(folder)
    .map((name) => join(folder, name))
    .filter((path) => path.replace(/\d+$/, "N") === `${file}.N`)
    .sort((a, b) => secondOf(b) - secondOf(a));
  for (const path of newestFirst.slice(MOST_BACKUPS - 1)) disk.remove(path);
  disk.writeAtomic(`${file}.${Math.trunc(nowMs / 1000)}`, content, 0o600);
}
