/** Where a path really leads on one node, and whether that place can belong to a service. */
import { isWithin } from "../../foundations/base/mod.ts";
import type { Summary } from "./content.ts";
import {
  ancestryOf,
  folderOf,
  isCommonFolder,
  isMachinesOwn,
  isNeverEdited,
  isPlainPath,
  looksLikeSetting,
} from "./paths.ts";

export interface Stat {
  kind: "file" | "folder" | "link" | "other";
  size: number;
  mode: number;
  uid: number;
  gid: number;
  modifiedMs: number;
  /** When it last changed on this node. No program can set this time back. */
  changedMs: number;
  /** What a link holds. */
  link?: string;
}

/** One node's disk. Each path that it gets is free of links, except in its last part. */
export interface Files {
  /** Follows no link. Null if nothing is there. */
  stat(path: string): Stat | null;
  /** Null if the folder cannot be read. */
  names(folder: string): string[] | null;
  /** Null if the file cannot be read. */
  summary(path: string, stat: Stat): Summary | null;
}

/** As in Linux. */
const MOST_LINKS = 40;

export class Places {
  readonly files: Files;
  readonly #shared: readonly string[];
  /** Free of links. */
  readonly #own = new Set<string>();

  /** `shared`: the folders whose content is not this node's own. They are never touched, since their server may be lost. Files that are no part of the service are passed over in the same way. */
  constructor(files: Files, shared: readonly string[]) {
    this.files = files;
    this.#shared = shared;
  }

  isShared(path: string): boolean {
    return this.#shared.some((folder) => isWithin(path, folder));
  }

  /** The path without links; its last parts need not exist. Null if it leads to shared storage, or in a circle. */
  resolve(path: string): string | null {
    const rest = path.split("/").reverse();
    let [at, links] = ["", 0];
    for (let part = rest.pop(); part !== undefined; part = rest.pop()) {
      if (part === "..") at = at.slice(0, Math.max(0, at.lastIndexOf("/")));
      if (["", ".", ".."].includes(part)) continue;
      const next = `${at}/${part}`;
      if (this.isShared(next) || links > MOST_LINKS) return null;
      const link = this.files.stat(next)?.link;
      if (link === undefined) at = next;
      else {
        links += 1;
        if (link.startsWith("/")) at = "";
        rest.push(...link.split("/").reverse());
      }
    }
    return at || "/";
  }

  /** Where a link at `place` leads. */
  follow(place: string, link: string): string | null {
    return this.resolve(link.startsWith("/") ? link : `${folderOf(place)}/${link}`);
  }

  /** Where the entry itself is, also if it is a link. */
  locate(path: string): string | null {
    const folder = this.resolve(folderOf(path));
    const place = folder && folder.replace(/\/$/, "") + path.slice(path.lastIndexOf("/"));
    return place === null || this.isShared(place) ? null : place;
  }

  /**
   * Where a path leads, if settings can be there; otherwise null. What the administrator has listed
   * may also be where packages have their files, but only if its name says so.
   */
  admit(path: string, isListed = false): string | null {
    const isBarred = (each: string): boolean =>
      isMachinesOwn(each) ||
      isCommonFolder(each) ||
      (isNeverEdited(each) && !(isListed && isNeverEdited(path)));
    const real = isPlainPath(path) && !isBarred(path) ? this.resolve(path) : null;
    return real === null || isBarred(real) ? null : real;
  }

  /** The same for a path that a setting names. A link on the way must not lead to what nobody could name. */
  admitNamed(path: string): string | null {
    const real = this.admit(path);
    const entry = real === null ? null : this.locate(path);
    return entry === path || (entry !== null && (looksLikeSetting(entry) || this.has(entry)))
      ? real
      : null;
  }

  add(real: string): void {
    this.#own.add(real);
  }

  /** Whether the service has this place, or a folder above it. */
  has(real: string): boolean {
    return !isMachinesOwn(real) && ancestryOf(real).some((each) => this.#own.has(each));
  }
}
