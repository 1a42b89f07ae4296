import { z } from "zod";
import type { Disk } from "../ports/mod.ts";
import { json } from "./input.ts";

/** What a route asks of its caller: nothing, a log-in, a permission of pcs_settings.conf, or to be hacluster. */
export type Right = "anybody" | "member" | "read" | "write" | "grant" | "full" | "superuser";

/** Group whose members may log in. */
export const ADMIN_GROUP = "haclient";

const Entry = z.object({
  type: z.enum(["user", "group"]),
  name: z.string(),
  allow: z.array(z.enum(["read", "write", "grant", "full"])),
});
const Settings = z.looseObject({
  data_version: z.number().catch(0),
  permissions: z.object({ local_cluster: z.array(Entry) }),
});
/** The file's first format, from before there were permissions: a list of clusters. */
const Clusters = z.array(z.object({ name: z.string(), nodes: z.array(z.string()) }));

/** Who may do what by default: what pcs_settings.conf says on a new node. */
const DEFAULT: z.infer<typeof Entry>[] = [
  { type: "group", name: ADMIN_GROUP, allow: ["read", "write", "grant"] },
];

export const SUPERUSER = "hacluster";

/** Permissions of pcs_settings.conf. The superuser may do everything. */
export class PermissionStore {
  #disk: Disk;
  #file: string;

  constructor(disk: Disk, file: string) {
    this.#disk = disk;
    this.#file = file;
  }

  allows(user: string, groups: string[], wanted: Right): boolean {
    if (user === SUPERUSER || wanted === "anybody" || wanted === "member") return true;
    if (wanted === "superuser") return false;
    const held = new Set(
      this.#entries()
        .filter((entry) =>
          entry.type === "user" ? entry.name === user : groups.includes(entry.name),
        )
        .flatMap((entry) => entry.allow),
    );
    if (held.has("full") || held.has(wanted)) return true;
    return wanted === "read" && held.has("write");
  }

  /** Takes over another node's file when it is newer, or by force. */
  offer(text: string, force: boolean): "accepted" | "rejected" | "error" {
    const offered = json(Settings).safeParse(text).data;
    if (offered === undefined) return "error";
    const own = json(Settings).safeParse(
      new TextDecoder().decode(this.#disk.read(this.#file) ?? undefined),
    ).data;
    if (!force && own !== undefined && offered.data_version <= own.data_version)
      return Bun.deepEquals(offered, own) ? "accepted" : "rejected";
    this.#disk.writeAtomic(this.#file, text, 0o644);
    return "accepted";
  }

  #entries(): z.infer<typeof Entry>[] {
    const bytes = this.#disk.read(this.#file);
    if (bytes === null) return DEFAULT;
    try {
      const content: unknown = JSON.parse(new TextDecoder().decode(bytes));
      if (Clusters.safeParse(content).success) return DEFAULT;
      return Settings.parse(content).permissions.local_cluster;
    } catch {
      return []; // a damaged file lets nobody in but the superuser
    }
  }
}
