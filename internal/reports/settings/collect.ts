/** Finds the files that are a service's settings on one node. */
import { Limits } from "../../foundations/base/mod.ts";
import { exactDigest, type Summary, shortDigest } from "./content.ts";
import {
  ancestryOf,
  generatedFrom,
  isCopyOf,
  isLeftover,
  isMachinesOwn,
  isPlainPath,
  isSample,
  sourceOf,
} from "./paths.ts";
import { type Files, Places, type Stat } from "./places.ts";

/** Where the search begins. None of these need exist. */
export interface Sources {
  /** Those of the units and of their packages. */
  own: string[];
  /** Those in the meta attribute `settings-files`. */
  listed: string[];
  /** Those that a command line or a parameter names. */
  named: string[];
  shared: string[];
}

export interface SettingsFile
  extends Omit<Summary, "names">,
    Pick<Stat, "size" | "mode" | "uid" | "gid" | "modifiedMs" | "changedMs" | "link"> {
  /**
   * A link to another of the settings, or to what is none, is only its text. Any other link is followed,
   * and then has the content and the access of its target.
   */
  isOnlyLink?: true;
  /** A program makes it of the file beside it, and it differs from node to node although that does not. */
  isGenerated?: true;
}

export interface Collected {
  /** By the path by which the service reaches them. */
  files: Map<string, SettingsFile>;
  /** Whether the search has covered a path and all below it. The longest path that fits counts. */
  scope: Record<string, boolean>;
  /** What should count, but is too large, unreadable, or not allowed. */
  leftOut: string[];
  /** It has more files than the limit, so nothing is known of it. */
  isTooMany: boolean;
  /** When a file was last added to one of its folders, or removed from one. */
  foldersChangedMs: number;
  /** The paths that the settings name, and where those lead. */
  named: Set<string>;
  places: Places;
}

export function covers(scope: Record<string, boolean>, path: string): boolean {
  const nearest = ancestryOf(path).find((each) => Object.hasOwn(scope, each));
  return nearest !== undefined && scope[nearest] === true;
}

export function collect(files: Files, sources: Sources): Collected {
  return new Search(files, sources).found;
}

class Search {
  readonly found: Collected;
  readonly #files: Files;
  /** Only the places of the units, the packages and the list, which do not depend on the order of the search. */
  readonly #home: Places;
  readonly #named: Set<string>;
  readonly #visited = new Set<string>();
  readonly #entered = new Set<string>();

  constructor(files: Files, { own, listed, named, shared }: Sources) {
    this.#files = files;
    this.#home = new Places(files, shared);
    this.#named = new Set(named);
    const places = new Places(files, shared);
    this.found = {
      files: new Map(),
      scope: {},
      leftOut: [],
      isTooMany: false,
      foldersChangedMs: 0,
      named: new Set(),
      places,
    };
    const roots = [...listed, ...own].flatMap((path) => {
      const real = places.admit(path, listed.includes(path));
      if (real !== null) this.#home.add(real);
      else if (listed.includes(path) && !places.isShared(path)) this.found.leftOut.push(path);
      return real === null ? [] : { path, real };
    });
    for (const { path, real } of roots) this.#begin(path, real);
    // The set grows while it is walked.
    for (const path of this.#named) {
      const real = this.#visited.has(path) ? null : places.admitNamed(path);
      if (real !== null) this.#begin(path, real);
      this.found.named.add(path).add(places.resolve(path) ?? path);
    }
    const { files: all } = this.found;
    for (const [path, file] of all) if (all.has(sourceOf(path) ?? "")) file.isGenerated = true;
  }

  #begin(path: string, real: string): void {
    const { scope, places, files } = this.found;
    const entry = places.locate(path);
    if (this.#visited.has(path) || entry === null || !this.#count(path)) return;
    if (!covers(scope, path)) scope[path] = true;
    places.add(entry);
    this.#follow(path, real, this.#files.stat(entry));
    if (files.has(path) && sourceOf(path) === undefined)
      for (const each of generatedFrom(path)) {
        places.add(entry + each.slice(path.length));
        if (this.#files.stat(entry + each.slice(path.length))) this.#named.add(each);
      }
  }

  /** False once there are too many. */
  #count(path: string): boolean {
    this.#visited.add(path);
    // Folders and paths that do not exist are visited too.
    this.found.isTooMany ||=
      this.found.files.size > Limits.settingsFiles || this.#visited.size > 4 * Limits.settingsFiles;
    return !this.found.isTooMany;
  }

  /** `entry` is what `path` itself is, and `real` where it leads. */
  #follow(path: string, real: string, entry: Stat | null): void {
    const stat = entry?.kind === "link" ? this.#files.stat(real) : entry;
    // A link that leads nowhere gives the service no place.
    if (stat !== null || entry === null) this.found.places.add(real);
    if (stat?.kind === "folder") this.#enter(path, real, stat);
    else if (stat?.kind === "file") this.#read(path, real, stat, entry ?? stat);
  }

  #enter(path: string, real: string, { changedMs }: Stat): void {
    const { found } = this;
    const names = this.#entered.has(real) ? null : this.#files.names(real);
    if (names === null) {
      found.scope[path] = false;
      if (!this.#entered.has(real)) found.leftOut.push(path);
      return;
    }
    this.#entered.add(real);
    found.foldersChangedMs = Math.max(found.foldersChangedMs, changedMs);
    const beside = new Set(names);
    for (const name of names.sort()) {
      const [inner, place] = [`${path}/${name}`, `${real}/${name}`];
      if (!isPlainPath(inner) || this.#visited.has(inner) || isLeftover(name)) continue;
      // A link enables a site, whatever its name is.
      if (isCopyOf(name, beside) && this.#files.stat(place)?.link === undefined) continue;
      if (!this.#count(inner)) return;
      if (isMachinesOwn(place) || found.places.isShared(place)) found.scope[inner] = false;
      else this.#visit(inner, place);
    }
  }

  #visit(path: string, place: string): void {
    const entry = this.#files.stat(place);
    if (entry?.link === undefined) {
      if (entry?.kind === "folder") this.#enter(path, place, entry);
      else if (entry?.kind === "file") this.#read(path, place, entry, entry);
      return;
    }
    const target = linkTarget(this.#home, place, entry.link);
    if (target !== null && !this.#home.has(target)) {
      this.#follow(path, target, entry);
      return;
    }
    const digests = { exact: exactDigest(`link ${entry.link}`), digest: shortDigest(entry.link) };
    const { kind: _, ...rest } = entry;
    this.found.files.set(path, { ...rest, ...digests, isOnlyLink: true });
    const isSkipped = target !== null && isCopyOf(target.slice(target.lastIndexOf("/") + 1));
    if (isSkipped) this.#named.add(target);
    for (const name of target === null ? [] : namedBy(this.#files, target)) this.#named.add(name);
  }

  #read(path: string, real: string, stat: Stat, entry: Stat): void {
    const summary = stat.size > Limits.settingsFileBytes ? null : this.#files.summary(real, stat);
    if (summary === null) {
      this.found.scope[path] = false;
      if (sourceOf(path) === undefined) this.found.leftOut.push(path);
      return;
    }
    const [{ names, ...digests }, { kind: _, ...access }] = [summary, stat];
    this.found.files.set(path, {
      ...access,
      ...digests,
      ...(entry.link !== undefined && { link: entry.link }),
      modifiedMs: Math.max(stat.modifiedMs, entry.modifiedMs),
      changedMs: Math.max(stat.changedMs, entry.changedMs),
    });
    if (!isSample(path)) for (const name of names) this.#named.add(name);
  }
}

/** Where a link at `place` leads; null if no settings can be there. A folder below /var holds data. */
export function linkTarget(places: Places, place: string, link: string): string | null {
  const real = places.follow(place, link);
  if (real === null || places.has(real)) return real;
  const isData = real.startsWith("/var/") && places.files.stat(real)?.kind === "folder";
  return isData ? null : places.admit(real);
}

/** The settings that the file at this place names. */
export function namedBy(files: Files, real: string): string[] {
  const stat = files.stat(real);
  const isReadable = stat?.kind === "file" && stat.size <= Limits.settingsFileBytes;
  return (isReadable && files.summary(real, stat)?.names) || [];
}
