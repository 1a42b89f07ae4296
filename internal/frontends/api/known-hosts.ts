import { z } from "zod";
import { decodeText } from "../../foundations/base/mod.ts";
import type { Disk } from "../../foundations/ports/mod.ts";
import { keepBackup } from "./backups.ts";

/** The original stores a port as its web interface sent it, which may be as text. */
const Port = z.union([
  z.number().int(),
  z
    .string()
    .regex(/^\d{1,5}$/)
    .transform(Number),
]);
const Destination = z.object({ addr: z.string(), port: Port });
const Host = z.object({ dest_list: z.array(Destination).min(1), token: z.string() });
const File = z.object({
  format_version: z.number().int(),
  data_version: z.number().int(),
  known_hosts: z.record(z.string(), Host),
});

export type KnownHost = z.infer<typeof Host>;
export type KnownHosts = Record<string, KnownHost>;
export const KnownHostSchema = Host;

/**
 * The hosts that this one may talk to, with their tokens: the file `known-hosts`. Each change raises
 * `data_version`; between nodes the file with the highest one wins.
 */
export class KnownHostsStore {
  #disk: Disk;
  #file: string;

  constructor(disk: Disk, file: string) {
    this.#disk = disk;
    this.#file = file;
  }

  hosts(): KnownHosts {
    return this.#load().known_hosts;
  }

  version(): number {
    return this.#load().data_version;
  }

  /** The file as it stands, for synchronisation; null when there is none. */
  text(): string | null {
    const bytes = this.#disk.read(this.#file);
    const text = bytes === null ? null : decodeText(bytes);
    return text?.ok === true ? text.value : null;
  }

  /** Whether there is a file, and it cannot be understood: no host is known then. */
  isDamaged(): boolean {
    return this.#parsed() === null && (this.#disk.read(this.#file)?.length ?? 0) > 0;
  }

  /** Adds, overwrites and removes. Throws DiskError when it cannot be kept. */
  change(add: KnownHosts, remove: string[]): void {
    const file = this.#load();
    for (const name of remove) delete file.known_hosts[name];
    Object.assign(file.known_hosts, add);
    file.data_version += 1;
    this.#save(file);
  }

  /** Takes over another node's file when it is newer, or by force; the old one is kept beside it. */
  offer(text: string, nowMs: number, force = false): "accepted" | "rejected" | "error" {
    let offered: z.infer<typeof File>;
    try {
      offered = File.parse(JSON.parse(text));
    } catch {
      return "error";
    }
    const own = this.#load();
    if (!force && offered.data_version < own.data_version) return "rejected";
    keepBackup(this.#disk, this.#file, nowMs);
    this.#save(offered);
    return "accepted";
  }

  #load(): z.infer<typeof File> {
    return this.#parsed() ?? { format_version: 1, data_version: 0, known_hosts: {} };
  }

  #parsed(): z.infer<typeof File> | null {
    try {
      return File.parse(JSON.parse(this.text() ?? ""));
    } catch {
      return null;
    }
  }

  #save(file: z.infer<typeof File>): void {
    // Its tokens can still be picked out by hand.
    if (this.isDamaged()) this.#disk.rename(this.#file, `${this.#file}.damaged`);
    this.#disk.writeAtomic(this.#file, `${JSON.stringify(file, null, 2)}\n`, 0o600);
  }
}
