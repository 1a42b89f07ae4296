/**
 * Replaces a service's files on this node, and puts them back. Whenever it is cut off, each file is whole:
 * all new files and all former versions are on the disk before the first rename.
 */
import * as fs from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  type Attributes,
  attributesOf,
  disk,
  setAttributes,
  withDescriptor,
  writeAtomic,
} from "../../host/files/mod.ts";
import { Paths, textOrEmpty, underRoot } from "../../host/os/mod.ts";
import { exactDigest } from "../../reports/settings/mod.ts";

/** The former versions of so many syncs are kept for each service. */
const KEPT_SYNCS = 10;
/** These vouch for the old content. */
const OF_CONTENT = /^security\.(ima|evm|capability)$/;

export interface Ownership {
  mode: number;
  uid: number;
  gid: number;
}

export interface Version extends Ownership {
  /** A text is that of a link. */
  content: Buffer | string;
  modifiedMs: number;
  attributes: Attributes;
}

/** By place. Null removes a file. */
export type Versions = ReadonlyMap<string, Version | null>;

/** What has been replaced since the last `keep` or `putBack`. */
interface Journal {
  /** The folder with the former versions. */
  former: string;
  /** `written` has what we have put there. A file that holds something else is the administrator's. */
  places: Record<string, { existed: boolean; written: (string | null)[] }>;
  madeFolders: string[];
}

export class Replacement {
  readonly #folder: string;
  readonly #journalFile: string;

  constructor(service: string) {
    this.#folder = join(Paths.syncFolder, service);
    this.#journalFile = underRoot(join(this.#folder, "open.json"));
  }

  get isOpen(): boolean {
    return fs.existsSync(this.#journalFile);
  }

  /** `folderAccess` is for the folders that have to be made. If this throws, all is as before the call. */
  write(versions: Versions, folderAccess: (folder: string) => Ownership): void {
    const earlier = this.#read();
    const former = join(this.#folder, new Date().toISOString());
    const journal: Journal = structuredClone(earlier) ?? { former, places: {}, madeFolders: [] };
    const folders = missingFolders([...versions].flatMap(([place, to]) => (to ? place : [])));
    const before = new Map([...versions.keys()].map((place) => [place, versionAt(place)]));
    for (const [place, version] of versions) {
      journal.places[place] ??= { existed: before.get(place) !== null, written: [] };
      journal.places[place].written.push(markOf(version));
    }
    journal.madeFolders.push(...folders);
    try {
      writeAtomic(this.#journalFile, JSON.stringify(journal));
      for (const [place, version] of before) {
        const copy = journal.former + place;
        if (version === null || !journal.places[place]!.existed || exists(copy)) continue;
        fs.mkdirSync(underRoot(dirname(copy)), { recursive: true, mode: 0o700 });
        exchange(new Map([[copy, version]]), false);
      }
      for (const folder of folders) makeFolder(folder, folderAccess(folder));
      exchange(withAttributesOf(before, versions), true);
    } catch (error) {
      // Even a rename can fail on a full disk.
      const replaced = [...before].filter(
        ([place, was]) => markOf(versionAt(place)) !== markOf(was),
      );
      exchange(new Map(replaced), true);
      removeFolders(folders);
      if (earlier === null) this.#end(journal, false);
      throw error;
    }
  }

  /** Returns the folder with the former versions; null if no file was replaced. */
  keep(): string | null {
    const journal = this.#read();
    if (journal === null) return null;
    this.#end(journal, true);
    return exists(journal.former) ? journal.former : null;
  }

  /** Returns the places that have changed. */
  putBack(): string[] {
    const journal = this.#read();
    if (journal === null) return [];
    const versions = Object.entries(journal.places).flatMap(([place, { existed, written }]) => {
      const former = existed ? versionAt(journal.former + place) : null;
      const isOurs = written.includes(markOf(versionAt(place))) && existed === (former !== null);
      return isOurs ? [[place, former] as const] : [];
    });
    exchange(new Map(versions), true);
    removeFolders(journal.madeFolders);
    this.#end(journal, versions.length < Object.keys(journal.places).length);
    return versions.map(([place]) => place);
  }

  #read(): Journal | null {
    return JSON.parse(textOrEmpty(this.#journalFile) || "null");
  }

  #end({ former, places }: Journal, keepsFormer: boolean): void {
    for (const place of Object.keys(places)) remove(asideOf(place));
    disk.remove(this.#journalFile);
    const dated = disk.list(underRoot(this.#folder)).filter((name) => /^\d{4}-/.test(name));
    const outdated = dated.slice(0, -KEPT_SYNCS).map((name) => join(this.#folder, name));
    for (const folder of keepsFormer ? outdated : [former])
      fs.rmSync(underRoot(folder), { recursive: true, force: true });
  }
}

function exists(place: string): boolean {
  return fs.lstatSync(underRoot(place), { throwIfNoEntry: false }) !== undefined;
}

export function versionAt(place: string): Version | null {
  const path = underRoot(place);
  const stat = fs.lstatSync(path, { throwIfNoEntry: false });
  if (stat === undefined || !(stat.isFile() || stat.isSymbolicLink())) return null;
  const { uid, gid, mode, mtimeMs } = stat;
  const content = stat.isFile() ? fs.readFileSync(path) : fs.readlinkSync(path);
  const attributes = stat.isFile() ? attributesOf(path) : new Map();
  return { content, uid, gid, mode: mode & 0o7777, modifiedMs: Math.floor(mtimeMs), attributes };
}

function markOf(version: Version | null): string | null {
  if (version === null) return null;
  const { content, mode, uid, gid } = version;
  return typeof content === "string"
    ? `link ${content}`
    : `${exactDigest(content)} ${mode} ${uid}:${gid}`;
}

/** A new version keeps the ACL and the other attributes of the file that it replaces. */
function withAttributesOf(before: Versions, versions: Versions): Versions {
  return new Map(
    [...versions].map(([place, version]) => {
      const kept = [...(before.get(place)?.attributes ?? [])].filter(
        ([name]) => !OF_CONTENT.test(name),
      );
      return [
        place,
        version && { ...version, attributes: new Map([...kept, ...version.attributes]) },
      ];
    }),
  );
}

/** The dot keeps it out of a pattern such as `conf.d/*`, and the digest within the length of a name. */
function asideOf(place: string): string {
  return join(dirname(place), `.${exactDigest(basename(place)).slice(0, 16)}.muster-new`);
}

function remove(place: string): void {
  if (exists(place)) fs.unlinkSync(underRoot(place));
}

/** Without `needsAttributes`, the file system may lack them. */
function exchange(versions: Versions, needsAttributes: boolean): void {
  try {
    for (const [place, version] of versions) {
      remove(asideOf(place));
      const [lost] = version === null ? [] : create(underRoot(asideOf(place)), version);
      if (lost !== undefined && needsAttributes)
        throw new Error(`cannot give ${place} its ${lost}`);
    }
    for (const [place, version] of versions)
      if (version === null) remove(place);
      else fs.renameSync(underRoot(asideOf(place)), underRoot(place));
  } finally {
    for (const place of versions.keys()) remove(asideOf(place));
  }
  for (const folder of new Set([...versions.keys()].map(dirname)))
    if (exists(folder)) withOpen(underRoot(folder), "r", fs.fsyncSync);
}

/** Returns the attributes that could not be set. */
function create(
  path: string,
  { content, mode, uid, gid, modifiedMs, attributes }: Version,
): string[] {
  // The middle of the millisecond, so that no rounding changes it.
  const seconds = (modifiedMs + 0.5) / 1000;
  if (typeof content === "string") {
    fs.symlinkSync(content, path);
    fs.lchownSync(path, uid, gid);
    fs.lutimesSync(path, seconds, seconds);
    return [];
  }
  return withOpen(path, "wx", (fd) => {
    fs.writeFileSync(fd, content);
    fs.fchownSync(fd, uid, gid);
    const lost = setAttributes(fd, attributes);
    fs.fchmodSync(fd, mode);
    fs.futimesSync(fd, seconds, seconds);
    fs.fsyncSync(fd);
    return lost;
  });
}

function withOpen<T>(path: string, flags: string, use: (fd: number) => T): T {
  return withDescriptor(fs.openSync(path, flags, 0o600), use);
}

/** The outer ones come first. */
function missingFolders(places: string[]): string[] {
  const missing = new Set<string>();
  for (const place of places)
    for (let at = dirname(place); !missing.has(at) && !exists(at); at = dirname(at))
      missing.add(at);
  return [...missing].sort();
}

function makeFolder(folder: string, { mode, uid, gid }: Ownership): void {
  const path = underRoot(folder);
  fs.mkdirSync(path, 0o700);
  fs.chownSync(path, uid, gid);
  fs.chmodSync(path, mode);
}

/** One that holds something by now stays. */
function removeFolders(folders: readonly string[]): void {
  for (const folder of folders.toSorted().reverse().map(underRoot))
    if (fs.existsSync(folder) && disk.list(folder).length === 0) fs.rmdirSync(folder);
}
