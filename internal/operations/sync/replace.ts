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
import { exactDigest, keepingAgentsLine } from "../../reports/settings/mod.ts";
import { NO_ACL } from "./acl.ts";

/** The former versions of so many syncs are kept for each service. Those that no sync had written are kept for good. */
const KEPT_SYNCS = 10;
/** These vouch for the old content. */
const OF_CONTENT = /^security\.(ima|evm|capability)$/;

interface Ownership {
  mode: number;
  uid: number;
  gid: number;
}

export type Folder = Ownership & { attributes?: Attributes };

export interface Version extends Ownership {
  /** A text is that of a link. */
  content: Buffer | string;
  modifiedMs: number;
  attributes: Attributes;
}

/** By place. Null removes a file. */
export type Versions = ReadonlyMap<string, Version | null>;

export interface Replaced {
  /** The folder with the former versions. */
  former: string;
  /** `written` has what we have put there. A file that holds something else is the administrator's. */
  places: Record<string, { existed: boolean; written: (string | null)[] }>;
}

/** What has been replaced since the last `keep` or `putBack`. */
interface Journal extends Replaced {
  madeFolders: string[];
  /** A sync had written all former versions, so they exist on some other node too, or did. */
  hasOnlyCopies?: boolean;
  /** The folder also has edits that were made between two writes, and that `putBack` does not restore. */
  hasEdits?: boolean;
}

/** What outlasts a journal. Release 0.7.0 has none, so its folders stay for good. */
interface Ledger {
  /** By place: what the last sync has put there. */
  written: Record<string, string>;
  /** The folders with former versions that may go. */
  dispensable: string[];
}

export class Replacement {
  readonly #folder: string;
  readonly #journalFile: string;
  readonly #ledgerFile: string;

  constructor(service: string) {
    this.#folder = join(Paths.syncFolder, service);
    this.#journalFile = underRoot(join(this.#folder, "open.json"));
    this.#ledgerFile = underRoot(join(this.#folder, "written.json"));
  }

  get isOpen(): boolean {
    return fs.existsSync(this.#journalFile);
  }

  get replaced(): Replaced | null {
    const journal = this.#read();
    return journal && { former: journal.former, places: journal.places };
  }

  /** `folderAccess` is for the folders that have to be made. If this or `finish` throws, all is as before the call. */
  write(versions: Versions, folderAccess: (folder: string) => Folder, finish: () => void): void {
    if (versions.size === 0) {
      finish();
      return;
    }
    const earlier = this.#read();
    const journal = structuredClone(earlier) ?? this.#newJournal();
    const folders = missingFolders([...versions].flatMap(([place, to]) => (to ? place : [])));
    const before = new Map([...versions.keys()].map((place) => [place, versionAt(place)]));
    const { written } = this.#ledger();
    const copies = new Map<string, Version>();
    for (const [place, version] of versions) {
      const was = before.get(place)!;
      const known = journal.places[place]?.written ?? [];
      journal.places[place] ??= { existed: was !== null, written: [] };
      const isFirst = journal.places[place].existed && !exists(journal.former + place);
      const isCopy = [written[place], ...known].includes(markOf(was));
      // An edit between two writes of one journal must not take the place of the first former version.
      if (was !== null && (isFirst || !isCopy))
        copies.set(journal.former + place + (isFirst ? "" : `.${Date.now()}`), was);
      if (was !== null && !isCopy) journal.hasOnlyCopies = false;
      if (was !== null && !isCopy && !isFirst) journal.hasEdits = true;
      journal.places[place].written.push(markOf(version));
    }
    journal.madeFolders.push(...folders);
    try {
      writeAtomic(this.#journalFile, JSON.stringify(journal));
      // With their true modes, so that copying the former files back changes no folder.
      for (const folder of missingFolders([...copies.keys()]))
        makeFolder(folder, folderAt(folder.slice(journal.former.length) || "/"));
      exchange(copies, false);
      for (const folder of folders) makeFolder(folder, folderAccess(folder));
      exchange(succeeding(before, versions), true);
      finish();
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
    const { written, dispensable } = this.#ledger();
    for (const [place, { written: marks }] of Object.entries(journal.places)) {
      delete written[place];
      if (marks.at(-1)) written[place] = marks.at(-1)!;
    }
    if (journal.hasOnlyCopies) dispensable.push(journal.former);
    for (const folder of dispensable.splice(0, Math.max(0, dispensable.length - KEPT_SYNCS)))
      fs.rmSync(underRoot(folder), { recursive: true, force: true });
    writeAtomic(this.#ledgerFile, JSON.stringify({ written, dispensable }));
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
    const hasEdits = versions.length < Object.keys(journal.places).length;
    this.#end(journal, hasEdits || journal.hasEdits === true);
    return versions.map(([place]) => place);
  }

  #read(): Journal | null {
    return JSON.parse(textOrEmpty(this.#journalFile) || "null");
  }

  #ledger(): Ledger {
    return JSON.parse(textOrEmpty(this.#ledgerFile) || '{"written":{},"dispensable":[]}');
  }

  /** A clock that is set back must not lead into the folder of an earlier sync. */
  #newJournal(): Journal {
    for (let atMs = Date.now(); ; atMs++) {
      const former = join(this.#folder, new Date(atMs).toISOString());
      if (!exists(former)) return { former, places: {}, madeFolders: [], hasOnlyCopies: true };
    }
  }

  #end({ former, places }: Journal, keepsFormer: boolean): void {
    for (const place of Object.keys(places)) remove(asideOf(place));
    disk.remove(this.#journalFile);
    if (!keepsFormer) fs.rmSync(underRoot(former), { recursive: true, force: true });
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

export function markOf(version: Version | null): string | null {
  if (version === null) return null;
  const { content, mode, uid, gid } = version;
  return typeof content === "string"
    ? `link ${content}`
    : `${exactDigest(content)} ${mode} ${uid}:${gid}`;
}

/** A new version keeps the attributes that it does not bring itself, and what an agent has written. */
function succeeding(before: Versions, versions: Versions): Versions {
  return new Map(
    [...versions].map(([place, version]) => {
      const old = before.get(place);
      if (!version || !old) return [place, version];
      const kept = [...old.attributes].filter(([name]) => !OF_CONTENT.test(name));
      const content =
        typeof old.content === "string" || typeof version.content === "string"
          ? version.content
          : keepingAgentsLine(old.content, version.content);
      return [
        place,
        { ...version, content, attributes: new Map([...kept, ...version.attributes]) },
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
    // A file system without ACLs has none to remove.
    const lost = setAttributes(fd, attributes).filter((name) => attributes.get(name) !== NO_ACL);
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

export function folderAt(place: string): Folder {
  const { mode, uid, gid } = fs.statSync(underRoot(place));
  return { mode: mode & 0o7777, uid, gid, attributes: attributesOf(underRoot(place)) };
}

function makeFolder(folder: string, { mode, uid, gid, attributes = new Map() }: Folder): void {
  const path = underRoot(folder);
  fs.mkdirSync(path, 0o700);
  fs.chownSync(path, uid, gid);
  withOpen(path, "r", (fd) => setAttributes(fd, attributes));
  fs.chmodSync(path, mode);
}

/** One that holds something by now stays. */
function removeFolders(folders: readonly string[]): void {
  for (const folder of folders.toSorted().reverse().map(underRoot))
    if (fs.existsSync(folder) && disk.list(folder).length === 0) fs.rmdirSync(folder);
}
