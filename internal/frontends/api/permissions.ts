import { z } from "zod";
import type { Disk } from "../../foundations/ports/mod.ts";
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
  /** Not a key of the original: users outside haclient who may watch the cluster. */
  readers: z.array(z.string()).optional(),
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
    if (this.isReader(user, groups)) return wanted === "read";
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

  readers(): string[] {
    return this.#settings()?.readers ?? [];
  }

  /** A member of haclient has the rights of one, whether or not it is listed. */
  isReader(user: string, groups: string[]): boolean {
    return user !== SUPERUSER && !groups.includes(ADMIN_GROUP) && this.readers().includes(user);
  }

  /** False if the file cannot be understood. */
  setReader(user: string, isReader: boolean): boolean {
    const fresh = {
      format_version: 2,
      data_version: 0,
      clusters: [],
      permissions: { local_cluster: DEFAULT },
    };
    const old = this.#disk.read(this.#file) === null ? fresh : this.#settings();
    if (old === undefined) return false;
    const readers = [
      ...this.readers().filter((name) => name !== user),
      ...(isReader ? [user] : []),
    ];
    this.#disk.writeAtomic(
      this.#file,
      JSON.stringify({ ...old, data_version: old.data_version + 1, readers }, null, 2),
      0o644,
    );
    return true;
  }

  #settings(): z.infer<typeof Settings> | undefined {
    return json(Settings).safeParse(
      new TextDecoder().decode(this.#disk.read(this.#file) ?? undefined),
    ).data;
  }

  /** Takes over another node's file when it is newer, or by force. */
  offer(text: string, force: boolean): "accepted" | "rejected" | "error" {
    const offered = json(Settings).safeParse(text).data;
    if (offered === undefined) return "error";
    const own = this.#settings();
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
