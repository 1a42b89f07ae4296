/**
 * What this node remembers of a service's syncs: its base (`reports/settings/base.ts`), and the way back from the last.
 * A base is stored only after its files, and withdrawn before them. Whenever that is cut off, a file therefore looks
 * edited, which at worst costs a question.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { Limits } from "../../foundations/base/mod.ts";
import { disk, writeAtomic } from "../../host/files/mod.ts";
import { Paths, textOrEmpty, underRoot } from "../../host/os/mod.ts";
import {
  type Base,
  type Collected,
  covers,
  exactDigest,
  hasContent,
  type Listing,
  type Sync,
  stateOf,
} from "../../reports/settings/mod.ts";
import { baseFileOf } from "../settings/mod.ts";
import { listOf } from "./own.ts";
import { type Replaced, versionAt } from "./replace.ts";

export interface Snapshot {
  base: Base;
  /** The files as the base has them, and those that it lacks. */
  files: Listing["files"];
  scope: Collected["scope"];
}

export interface Taken {
  sync: Sync;
  before: Snapshot | null;
  wasSynced: boolean;
  /** The files that this node has sent. */
  sent: string[];
  replaced: Replaced | null;
}

interface Stored {
  now: Snapshot | null;
  /** Until `keep` or `putBack`. With `isBack`, it takes `last` back. With `hasFailed`, no node has kept its files. */
  open?: Taken & { isBack: boolean; hasFailed?: true };
  last?: Taken & { isTakenBack?: boolean };
}

export class History {
  readonly #file: string;
  /** The content of the base's files, because no sync keeps what an editor replaces on the sender. */
  readonly #copies: string;
  /** The times of the files cannot tell that: those of a new installation are the newest. */
  readonly #syncedMark: string;

  constructor(service: string) {
    const folder = underRoot(join(Paths.syncFolder, service));
    this.#file = baseFileOf(service);
    this.#copies = join(folder, "base");
    this.#syncedMark = join(folder, "synced");
  }

  /** Whether this node has ever had the cluster's settings. */
  get wasSynced(): boolean {
    return fs.existsSync(this.#syncedMark);
  }

  get now(): Snapshot | null {
    return this.#read().now;
  }

  /** The last sync, even if it was cut off. `replaced` is what the open journal has. */
  latest(replaced: Replaced | null): Stored["last"] {
    const { open, last } = this.#read();
    return open && !open.isBack ? { ...open, replaced } : last;
  }

  /** A file that the settings no longer name has not been removed, so its mark says nothing. */
  listing(own: Collected): NonNullable<Listing["history"]> {
    const { files, scope } = own;
    const { now, open } = this.#read();
    const marks = Object.entries({ ...now?.base, ...restoredMarks(open, own) });
    const counted = marks.filter(([path]) => files.has(path) || covers(scope, path));
    const { sync, isTakenBack = false } = this.latest(null) ?? {};
    return {
      base: now && Object.fromEntries(counted),
      last: sync && { ...sync, isOpen: open?.isBack === false, isTakenBack },
    };
  }

  /** Takes those of the sender's marks whose files it has. Without `sync`, no node gets a file, and it is final at once. */
  note(own: Collected, marks: Base, sync: Sync | null, sent: string[] = []): void {
    const stored = this.#read();
    const files = listOf(own);
    const base = { ...stored.now?.base, ...restoredMarks(stored.open, own) };
    for (const [path, { state, lineage }] of Object.entries(marks))
      if (hasContent(state, files[path]?.exact))
        base[path] = { state: stateOf(files[path]), lineage };
    this.#open(stored, own, base, sync && { sync, sent, isBack: false });
  }

  /** `base` is null if the sync that is taken back was this node's first. */
  noteBack(own: Collected, base: Base | null, sync: Sync): void {
    this.#open(this.#read(), own, base, { sync, sent: [], isBack: true });
  }

  keep(replaced: Replaced | null): void {
    const { now, open, last } = this.#read();
    if (open?.isBack) {
      if (!last!.wasSynced) disk.remove(this.#syncedMark);
      this.#store({ now, last: { ...last!, isTakenBack: true } });
      return;
    }
    // A sync that only brings a missed node along is a part of the one before.
    const isRepeated = replaced === null && open?.sync.id === last?.sync.id;
    if (open) this.#store({ now, last: isRepeated ? last! : { ...open, replaced } });
    this.noteSynced();
  }

  putBack(): void {
    const { open, last } = this.#read();
    if (open) this.#store({ now: open.before, ...(last && { last }) });
  }

  /** The sync stays the last one, so that `--back` takes the sender's mistake back. */
  giveUp(): void {
    const { open, ...rest } = this.#read();
    if (open) this.#store({ ...rest, open: { ...open, hasFailed: true } });
  }

  /** A sync with a node of 0.7.0 keeps no base up to date. */
  forget(): void {
    if (fs.existsSync(this.#file)) this.#store({ now: null });
  }

  noteSynced(): void {
    writeAtomic(this.#syncedMark, "");
  }

  /** Null if it was too large, or has not reached the disk. */
  copyOf(exact: string): Buffer | null {
    const read = disk.read(join(this.#copies, exact));
    const bytes = read && Buffer.from(read);
    return bytes !== null && exactDigest(bytes) === exact ? bytes : null;
  }

  #open(
    { now, open, last }: Stored,
    own: Collected,
    base: Base | null,
    taken: Pick<NonNullable<Stored["open"]>, "sync" | "sent" | "isBack"> | null,
  ): void {
    const next = base && snapshotOf(own, base, now);
    const { before, wasSynced, sent } = open ?? {
      before: now,
      wasSynced: this.wasSynced,
      sent: [],
    };
    const rest = { before, wasSynced, replaced: null };
    this.#store({
      now: next,
      ...(taken && { open: { ...taken, ...rest, sent: [...new Set([...sent, ...taken.sent])] } }),
      ...(last && { last }),
    });
    if (next !== null) this.#copy(own, next);
  }

  /** The smallest first, and no more than one sync can send. */
  #copy({ places }: Collected, { files }: Snapshot): void {
    let room = Limits.syncBytes;
    const plain = Object.entries(files).filter(([, { isOnlyLink }]) => !isOnlyLink);
    for (const [path, { exact, size }] of plain.sort((a, b) => a[1].size - b[1].size)) {
      room -= size;
      if (room < 0 || this.copyOf(exact) !== null) continue;
      const { content } = versionAt(places.resolve(path) ?? path) ?? {};
      if (!(content instanceof Buffer) || exactDigest(content) !== exact) continue;
      try {
        fs.mkdirSync(this.#copies, { recursive: true, mode: 0o700 });
        fs.writeFileSync(join(this.#copies, exact), content, { mode: 0o600 });
      } catch {
        // With a full disk, `--back` names the file that it cannot restore.
        return;
      }
    }
  }

  #read(): Stored {
    return JSON.parse(textOrEmpty(this.#file) || '{"now":null}');
  }

  #store(stored: Stored): void {
    writeAtomic(this.#file, JSON.stringify(stored));
    const snapshots = [stored.now, stored.open?.before, stored.last?.before];
    const files = snapshots.flatMap((each) => Object.values(each?.files ?? {}));
    const needed = new Set(files.map(({ exact }) => exact));
    for (const name of disk.list(this.#copies))
      if (!needed.has(name)) fs.rmSync(join(this.#copies, name), { force: true });
  }
}

/** A file that is again as it was before a failed sync has not been edited, since no other node knows of the attempt. */
function restoredMarks(open: Stored["open"], own: Collected): Base {
  if (!open?.hasFailed || open.before === null) return {};
  const files = listOf(own);
  const marks = Object.entries(open.before.base);
  return Object.fromEntries(marks.filter(([path, { state }]) => stateOf(files[path]) === state));
}

function snapshotOf(own: Collected, marks: Base, earlier: Snapshot | null): Snapshot {
  const files = listOf(own);
  for (const [path, { state }] of Object.entries(marks)) {
    if (stateOf(files[path]) === state) continue;
    delete files[path];
    if (earlier?.files[path]) files[path] = earlier.files[path];
  }
  // The marks of removed files stay, for a node that is off. Without one, its copy is only not removed unasked.
  const gone = Object.keys(marks).filter((path) => !own.files.has(path));
  const dropped = new Set(gone.slice(0, Math.max(0, gone.length - Limits.settingsFiles)));
  const base = Object.entries(marks).filter(([path]) => !dropped.has(path));
  return { base: Object.fromEntries(base), files, scope: own.scope };
}
