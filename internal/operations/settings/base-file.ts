/** The file in which `muster sync` keeps a service's base on this node. The check reads it too. */
import { join } from "node:path";
import { Paths, textOrEmpty, underRoot } from "../../host/os/mod.ts";
import type { Base } from "../../reports/settings/mod.ts";

export function baseFileOf(service: string): string {
  return underRoot(join(Paths.syncFolder, service, "base.json"));
}

/** Null before the node's first sync. */
export function storedBase(service: string): Base | null {
  return JSON.parse(textOrEmpty(baseFileOf(service)) || "{}").now?.base ?? null;
}
