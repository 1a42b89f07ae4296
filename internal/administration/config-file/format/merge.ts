/** Reads several files as one. No file overrides another: what two of them say differently is an error. */
import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import {
  type Data,
  entriesOf,
  fingerprint,
  isMapping,
  type Mapping,
  type Path,
  pathText,
} from "./data.ts";
import { type LoadedFile, loadFile, type Message } from "./load.ts";

export interface FileText {
  name: string;
  text: string;
}

export interface Merged extends LoadedFile {
  warnings: Message[];
  /** The name of the file that a mapping stands in. */
  fileOf(mapping: Mapping): string;
}

export type NamedFile = LoadedFile & { name: string; warnings?: Message[] };

/** How many keys lead to an entry that one file gives whole, where that is not two. */
const ENTRY_DEPTHS: Readonly<Record<string, number>> = { nodes: 4, acls: 3 };
/** The sections whose lists are joined. */
const LISTS = ["constraints", "fencing-levels"];

export function loadFiles(texts: readonly FileText[]): Result<Merged, Message[]> {
  const files: NamedFile[] = [];
  for (const { name, text } of texts) {
    const named = (message: Message): Message =>
      texts.length > 1 ? { ...message, file: name } : message;
    const loaded = loadFile(text);
    if (!loaded.ok) return err(loaded.error.map(named));
    files.push({
      name,
      data: loaded.value.data,
      locate: (remark) => named(loaded.value.locate(remark)),
    });
  }
  return mergeFiles(files);
}

export function mergeFiles(files: readonly NamedFile[]): Result<Merged, Message[]> {
  const merger = new Merger();
  for (const file of files) merger.add(file);
  return merger.conflicts.length > 0 ? err(merger.conflicts) : ok(merger.result());
}

class Merger {
  readonly conflicts: Message[] = [];
  readonly #warnings: Message[] = [];
  readonly #data: Mapping = {};
  /** By a path of the merged data: where that part comes from. */
  readonly #origins = new Map<string, { file: NamedFile; path: Path }>();
  readonly #owners = new Map<Data, string>();

  add(file: NamedFile): void {
    this.#own(file.data, file.name);
    this.#warnings.push(...(file.warnings ?? []));
    const { scope = "cluster", ...sections } = file.data;
    // If one file describes the whole cluster, so do all of them together.
    if (this.#data["scope"] !== "cluster") this.#data["scope"] = scope;
    this.#merge(this.#data, sections, [], file);
  }

  result(): Merged {
    return {
      data: this.#data,
      warnings: this.#warnings,
      fileOf: (mapping) => this.#owners.get(mapping) ?? "",
      locate: (remark) => {
        const { severity, message, path } = remark;
        const origin = this.#originOf(path);
        return (
          origin?.file.locate({ ...remark, path: origin.path }) ?? {
            severity,
            line: null,
            key: pathText(path),
            message,
          }
        );
      },
    };
  }

  #own(data: Data | undefined, name: string): void {
    if (typeof data !== "object") return;
    this.#owners.set(data, name);
    for (const part of Object.values(data)) this.#own(part, name);
  }

  #merge(into: Mapping, from: Mapping, above: Path, file: NamedFile): void {
    for (const [key, value] of entriesOf(from)) {
      const path = [...above, key];
      const section = String(path[0]);
      const old = Object.hasOwn(into, key) ? into[key] : undefined;
      if (old === undefined) {
        into[key] = value;
        this.#origins.set(JSON.stringify(path), { file, path });
      } else if (isMapping(old) && isMapping(value) && path.length < (ENTRY_DEPTHS[section] ?? 2))
        this.#merge(old, value, path, file);
      else if (Array.isArray(old) && Array.isArray(value) && LISTS.includes(section)) {
        const known = new Set(old.map(fingerprint));
        for (const [position, item] of value.entries()) {
          if (known.has(fingerprint(item))) continue;
          this.#origins.set(JSON.stringify([...path, old.length]), {
            file,
            path: [...path, position],
          });
          old.push(item);
        }
      } else if (fingerprint(old) !== fingerprint(value)) {
        const message = `is set differently in ${this.#originOf(path)?.file.name}; keep it in one file`;
        this.conflicts.push(file.locate({ severity: "error", path, message }));
      }
    }
  }

  #originOf(path: Path): { file: NamedFile; path: Path } | undefined {
    for (let length = path.length; length > 0; length--) {
      const origin = this.#origins.get(JSON.stringify(path.slice(0, length)));
      if (origin !== undefined)
        return { file: origin.file, path: [...origin.path, ...path.slice(length)] };
    }
    return undefined;
  }
}
