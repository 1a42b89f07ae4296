/** Whether this node has ever had the cluster's settings of a service. The times of its files cannot tell: those of a new installation are the newest. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Paths, underRoot } from "../../host/os/mod.ts";

function markOf(service: string): string {
  return underRoot(join(Paths.syncFolder, service, "synced"));
}

export function wasSynced(service: string): boolean {
  return existsSync(markOf(service));
}

export function noteSynced(service: string): void {
  mkdirSync(dirname(markOf(service)), { recursive: true, mode: 0o700 });
  writeFileSync(markOf(service), "");
}
