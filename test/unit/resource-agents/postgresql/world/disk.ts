/** The files of one node, in memory. Every change lasts through a power cut. */
import { Failure, type Files } from "../../../../../internal/resource-agents/postgresql/mod.ts";

export const OWNER_UID = 26;

type Entry = { text: string } | { target: string } | { data: object } | { isFolder: true };

export class Disk {
  readonly #entries = new Map<string, Entry>();
  readonly mountPoints = new Set<string>();
  freeBytes = 80 * 2 ** 30;
  usedBytes = 20 * 2 ** 30;

  /** The links that lead to tablespaces are the only ones. */
  #resolved(path: string): string {
    if (!path.includes("/pg_tblspc/")) return path;
    const [, link = "", rest] = /^(.*\/pg_tblspc\/\d+)(.*)$/.exec(path) ?? [];
    const target = this.target(link);
    return target === null ? path : `${target}${rest}`;
  }

  #below(path: string): string[] {
    const entry = this.#entries.get(path);
    if (entry === undefined) return [];
    const prefix = `${path}/`;
    return "isFolder" in entry
      ? [path, ...this.paths.filter((each) => each.startsWith(prefix))]
      : [path];
  }

  get paths(): string[] {
    return [...this.#entries.keys()];
  }

  has(path: string): boolean {
    return this.#entries.has(this.#resolved(path));
  }

  read(path: string): string | null {
    const entry = this.#entries.get(this.#resolved(path));
    return entry && "text" in entry ? entry.text : null;
  }

  data<T>(path: string): T | null {
    const entry = this.#entries.get(path);
    return entry && "data" in entry ? (entry.data as T) : null;
  }

  target(path: string): string | null {
    const entry = this.#entries.get(path);
    return entry && "target" in entry ? entry.target : null;
  }

  list(path: string): string[] {
    const folder = this.#resolved(path);
    const names = this.#below(folder).map((each) => each.slice(folder.length + 1));
    return names.filter((name) => name !== "" && !name.includes("/")).sort();
  }

  put(path: string, entry: Entry | string = { isFolder: true }): void {
    const above = path.slice(0, path.lastIndexOf("/"));
    if (above !== "" && !this.#entries.has(above)) this.put(above);
    this.#entries.set(path, typeof entry === "string" ? { text: entry } : entry);
  }

  remove(path: string): void {
    for (const each of this.#below(path)) this.#entries.delete(each);
  }

  move(from: string, to: string): void {
    if (!this.has(from) || this.list(to).length > 0) throw new Failure(`cannot move ${from}`);
    for (const each of this.#below(from)) {
      this.put(to + each.slice(from.length), this.#entries.get(each));
      this.#entries.delete(each);
    }
  }

  asPort(): Files {
    const write = (path: string, text: string): void => {
      if (!this.has(path.slice(0, path.lastIndexOf("/")))) throw new Failure(`no folder: ${path}`);
      this.put(path, text);
    };
    const makeFolder = (path: string): void => void (this.has(path) || this.put(path));
    const remove = (path: string): void => this.remove(path);
    const move = (from: string, to: string): void => this.move(from, to);
    return {
      read: (path) => this.read(path),
      list: (path) => this.list(path),
      target: (path) => this.target(path),
      status: (path) => (this.has(path) ? { uid: OWNER_UID, device: 1, changedMs: 1 } : null),
      space: () => ({
        device: 1,
        freeBytes: this.freeBytes,
        usedBytes: this.usedBytes,
        usedInodes: 0,
      }),
      isMountPoint: (path) => this.mountPoints.has(path),
      asRoot: {
        write,
        writeSecret: write,
        remove,
        makeFolder,
        makeOwnersFolder: makeFolder,
        moveFolder: move,
        sync() {},
      },
      asOwner: {
        write: async (path, text) => write(path, text),
        touch: async (path) => write(path, ""),
        remove: async (path) => remove(path),
        makeFolder: async (path) => makeFolder(path),
        move: async (from, to) => move(from, to),
        link: async (path, target) => this.put(path, { target }),
        copy: async (_folder, _names, to) => makeFolder(to),
        async zero() {},
        prependLine: async (path, line) => write(path, `${line}\n${this.read(path) ?? ""}`),
        async commentOut() {},
        lastLines: async (path) => this.read(path) ?? "",
      },
    };
  }
}
