import { hash } from "node:crypto";
import { z } from "zod";
import { Limits, largestGroup } from "../../foundations/base/mod.ts";
import type { Disk } from "../../foundations/ports/mod.ts";
import { json } from "./input.ts";

const Entry = z.object({ creation_date: z.string(), token: z.string(), username: z.string() });
type Entry = z.infer<typeof Entry>;

/**
 * The tokens that this daemon has given out, in pcs_users.conf: a JSON list, indented by four, keys
 * sorted, mode 0600. A damaged file counts as empty: everybody logs in again.
 */
export class TokenStore {
  #disk: Disk;
  #file: string;
  /** Any stranger's request has the file read: it is parsed only when it has changed. */
  #parsed: { bytes: Uint8Array; entries: Entry[] } | null = null;
  /** Each ends a user's other logins, and gives their number. */
  readonly onRevoke: ((user: string) => number)[] = [];

  constructor(disk: Disk, file: string) {
    this.#disk = disk;
    this.#file = file;
  }

  /** The user that a token was given to, or null. */
  userOf(token: string): string | null {
    if (token === "") return null;
    return this.#entries().find((entry) => sameText(entry.token, token))?.username ?? null;
  }

  /** Stores a new token; throws DiskError when it cannot be kept. */
  add(username: string, token: string, nowMs: number): void {
    const entries = [...this.#entries(), { creation_date: rubyDate(nowMs), token, username }];
    if (entries.length > Limits.pcsdTokens) {
      // So that one user's log-ins do not end the tokens by which the nodes know each other.
      const most = largestGroup(entries, (entry) => entry.username);
      entries.splice(entries.indexOf(most[0]!), 1);
    }
    this.#save(entries);
  }

  /** Forgets some tokens, or all. */
  remove(tokens: string[] | "all"): void {
    const gone = new Set(tokens);
    this.#save(tokens === "all" ? [] : this.#entries().filter((entry) => !gone.has(entry.token)));
  }

  /** The id names a token without revealing it. */
  list(): { id: string; user: string; created: string }[] {
    return this.#entries().map(({ token, username, creation_date }) => ({
      id: idOf(token),
      user: username,
      created: creation_date,
    }));
  }

  /** Forgets the tokens of a user, or the one with this id, except for those that are `needed`. */
  revoke(userOrId: string, needed: readonly string[]): { revoked: number; kept: number } {
    const meant = this.#entries().filter(
      ({ username, token }) => username === userOrId || idOf(token) === userOrId,
    );
    const gone = meant.map(({ token }) => token).filter((token) => !needed.includes(token));
    if (gone.length > 0) this.remove(gone);
    const others = this.onRevoke.reduce((sum, end) => sum + end(userOrId), 0);
    return { revoked: gone.length + others, kept: meant.length - gone.length };
  }

  #entries(): Entry[] {
    const bytes = this.#disk.read(this.#file);
    if (bytes === null) return [];
    if (this.#parsed === null || Buffer.compare(bytes, this.#parsed.bytes) !== 0) {
      const entries = json(z.array(Entry)).safeParse(new TextDecoder().decode(bytes)).data ?? [];
      this.#parsed = { bytes, entries };
    }
    return this.#parsed.entries;
  }

  #save(entries: Entry[]): void {
    this.#disk.writeAtomic(this.#file, JSON.stringify(entries, null, 4), 0o600);
  }
}

function idOf(token: string): string {
  return hash("sha256", token).slice(0, 12);
}

/** Compares without telling by its duration how much was right. */
function sameText(a: string, b: string): boolean {
  if (a.length !== b.length) return false;
  let difference = 0;
  for (let i = 0; i < a.length; i++) difference |= a.charCodeAt(i) ^ b.charCodeAt(i);
  return difference === 0;
}

/** `2026-11-23 02:28:02 +0000`. */
function rubyDate(nowMs: number): string {
  return `${new Date(nowMs).toISOString().slice(0, 19).replace("T", " ")} +0000`;
}
