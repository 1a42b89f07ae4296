/** The users and groups that the ring's socket is open to, by number. */

import { readdir, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type CmapValue, sectionsNamed } from "../../foundations/corosync-conf/mod.ts";
import type { RingConfig } from "../../ring/member/mod.ts";
import { lookUpId } from "../os/mod.ts";
import { readTree } from "./config.ts";

export interface Admitted {
  /** hacluster and haclient; null where the machine has none. */
  clusterUid: number | null;
  clientGid: number | null;
  /** From the `uidgid` sections of corosync.conf and of the files in uidgid.d beside it. */
  uid: number[];
  gid: number[];
}

/** Read at the start and at each reload, so that no connection waits for a name service. */
export async function readAdmitted(
  config: RingConfig,
  warn: (text: string) => void,
): Promise<Admitted> {
  const [clusterUid, clientGid] = await Promise.all([
    idOf("uid", "hacluster"),
    idOf("gid", "haclient"),
  ]);
  const admitted: Admitted = { clusterUid, clientGid, uid: [], gid: [] };
  const folder = join(dirname(config.path), "uidgid.d");
  const sections = sectionsNamed(config.tree, "uidgid");
  for (const name of await readdir(folder).catch(() => [])) {
    const path = join(folder, name);
    if (!(await stat(path).catch(() => null))?.isFile()) continue;
    const tree = await readTree(path);
    if (tree.ok) sections.push(...sectionsNamed(tree.value, "uidgid"));
    else warn(tree.error.message);
  }
  for (const { name, value } of sections.flatMap((section) => section.options)) {
    const id = name === "uid" || name === "gid" ? await idOf(name, value) : null;
    if (id === null) warn(`uidgid: '${name}: ${value}' names no user or group`);
    else admitted[name as "uid" | "gid"].push(id);
  }
  return admitted;
}

/** A key of the map that admits a user or a group while its value is 1. */
export const ADMITTING_KEY = /^uidgid\.(uid|gid)\.(\d+)$/;

export function withAdmittingKeys(byFiles: Admitted, keys: Map<string, CmapValue>): Admitted {
  const admitted = structuredClone(byFiles);
  for (const [key, { value }] of keys) {
    const match = ADMITTING_KEY.exec(key);
    if (match !== null && Number(value) === 1)
      admitted[match[1] as "uid" | "gid"].push(Number(match[2]));
  }
  return admitted;
}

async function idOf(kind: "uid" | "gid", name: string): Promise<number | null> {
  return /^\d+$/.test(name) ? Number(name) : lookUpId(kind === "uid" ? "passwd" : "group", name);
}
