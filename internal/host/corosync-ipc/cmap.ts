/** libcmap: the ring's settings and statistics, by key. */

import type { Cancel, Clock } from "../../foundations/ports/mod.ts";
import type { MapName } from "../clients/mod.ts";
import { adjusted, type MapValue, parseValue, typeNumber, valueBytes } from "./cmap-values.ts";
import { type Entries, MapCopy } from "./map-copy.ts";
import { Cs, field, listAt, message, NAME_ROOM, reply, status, u32 } from "./messages.ts";
import {
  change,
  Handles,
  type LibraryClient,
  type RingAccess,
  type Service,
  type Session,
} from "./service.ts";

const Request = {
  set: 0,
  delete: 1,
  get: 2,
  adjust: 3,
  iterate: 4,
  next: 5,
  endIteration: 6,
  track: 7,
  untrack: 8,
  chooseMap: 9,
} as const;
const CHANGE_EVENT = 9;
const Track = { deleted: 1, modified: 2, added: 4, prefix: 8 } as const;
const MAPS: MapName[] = ["icmap", "stats"];
/** Hidden from those who may only read, as on the ring's own socket. */
const SECRET_KEY = "totem.key";

export class CmapService implements Service {
  readonly #ring: RingAccess;
  readonly #copies: Record<MapName, MapCopy>;

  constructor(ring: RingAccess, clock: Clock) {
    this.#ring = ring;
    this.#copies = {
      icmap: new MapCopy(ring, "icmap", clock),
      stats: new MapCopy(ring, "stats", clock),
    };
  }

  open(client: LibraryClient): Session {
    return new CmapSession(this.#ring, this.#copies, client);
  }

  mapChanged(): void {
    for (const name of MAPS) this.#copies[name].changed();
  }
}

class CmapSession implements Session {
  readonly #ring: RingAccess;
  readonly #copies: Record<MapName, MapCopy>;
  readonly #client: LibraryClient;
  readonly #iterations = new Handles<[string, MapValue][]>();
  /** `tag`: the two words by which the library knows the tracker. */
  readonly #trackers = new Handles<{ tag: number[]; cancel: Cancel }>();
  #map: MapName = "icmap";
  #isClosed = false;

  readonly handlers: Session["handlers"] = {
    [Request.set]: (request) => {
      const value = parseValue(field(request, 288, 1)[0]!, field(request, 296, u32(request, 280)));
      return value === null ? status(Cs.INVALID_PARAM) : this.#write(keyOf(request), value);
    },
    [Request.delete]: (request) => this.#withValue(keyOf(request), (key) => this.#write(key, null)),
    [Request.get]: (request) => {
      const room = u32(request, 280);
      return this.#withValue(keyOf(request), (_, value) => valueReply(value, room));
    },
    [Request.adjust]: (request) => {
      const step = u32(request, 280) | 0;
      return this.#withValue(keyOf(request), (key, value) => {
        const next = adjusted(value, step);
        return next === null ? status(Cs.INVALID_PARAM) : this.#write(key, next);
      });
    },
    [Request.iterate]: (request) => {
      const prefix = keyOf(request);
      return this.#withEntries((entries) =>
        this.#iterations.add(
          [...entries].filter(([key]) => key.startsWith(prefix) && this.#maySee(key)),
        ),
      );
    },
    [Request.next]: (request) => this.#next(request),
    [Request.endIteration]: (request) => this.#iterations.remove(request),
    [Request.track]: (request) =>
      this.#track(keyOf(request), u32(request, 280), [u32(request, 288), u32(request, 292)]),
    [Request.untrack]: (request) => {
      const tracker = this.#trackers.get(request);
      if (tracker === undefined) return status(Cs.BAD_HANDLE);
      tracker.cancel();
      this.#trackers.remove(request);
      return reply(32, listAt(24, tracker.tag));
    },
    [Request.chooseMap]: (request) => {
      const map = MAPS[u32(request, 16)];
      if (map === undefined) return status(Cs.NOT_EXIST);
      if (this.#iterations.open.size + this.#trackers.open.size > 0) return status(Cs.BUSY);
      this.#map = map;
      return status();
    },
  };

  constructor(ring: RingAccess, copies: Record<MapName, MapCopy>, client: LibraryClient) {
    this.#ring = ring;
    this.#copies = copies;
    this.#client = client;
  }

  closed(): void {
    this.#isClosed = true;
    for (const { cancel } of this.#trackers.open.values()) cancel();
  }

  #maySee(key: string): boolean {
    return key !== SECRET_KEY || this.#client.right === "manage";
  }

  async #withEntries(answer: (entries: Entries) => Buffer | Promise<Buffer>): Promise<Buffer> {
    const entries = await this.#copies[this.#map].read();
    return entries === null || this.#isClosed ? status(Cs.TRY_AGAIN) : answer(entries);
  }

  #withValue(
    key: string,
    answer: (key: string, value: MapValue) => Buffer | Promise<Buffer>,
  ): Promise<Buffer> {
    return this.#withEntries((entries) => {
      const value = this.#maySee(key) ? entries.get(key) : undefined;
      return value === undefined ? status(Cs.NOT_EXIST) : answer(key, value);
    });
  }

  /** Null deletes the key. Trackers hear of this write before the client can make the next. */
  async #write(key: string, value: MapValue | null): Promise<Buffer> {
    if (this.#map === "stats" && !key.startsWith("stats.clear.")) return status(Cs.ACCESS);
    const outcome = await (value === null
      ? change(this.#ring, this.#client, "cmap-delete", { key })
      : change(this.#ring, this.#client, "cmap-set", { key, ...value }));
    const copy = this.#copies[this.#map];
    if (this.#client.right === "manage") copy.changed();
    await copy.read();
    return outcome;
  }

  #next(request: Buffer): Buffer {
    const rest = this.#iterations.get(request);
    const entry = rest?.shift();
    if (entry === undefined) return status(rest === undefined ? Cs.BAD_HANDLE : Cs.NO_SECTIONS);
    const [key, value] = entry;
    const found = reply(304, { 288: valueBytes(value).length, 296: typeNumber(value.type) });
    putKey(found, 24, key);
    return found;
  }

  #track(wanted: string, kinds: number, tag: number[]): Promise<Buffer> | Buffer {
    if (kinds === 0 || kinds >= 2 * Track.prefix) return status(Cs.INVALID_PARAM);
    const isPrefix = (kinds & Track.prefix) !== 0 || wanted === "";
    return this.#withEntries(() => {
      const cancel = this.#copies[this.#map].watch((key, before, after) => {
        const kind = !before ? Track.added : !after ? Track.deleted : Track.modified;
        const matches = isPrefix ? key.startsWith(wanted) : key === wanted;
        if (matches && (kinds & kind) !== 0 && this.#maySee(key))
          this.#client.event(changeEvent(tag, key, kind, [after, before]));
      });
      const added = this.#trackers.add({ tag, cancel });
      if (u32(added, 16) !== Cs.OK) cancel();
      return added;
    });
  }
}

function keyOf(request: Buffer): string {
  const length = Math.min(field(request, 16, 2).readUInt16LE(), NAME_ROOM);
  return field(request, 24, length).toString();
}

function putKey(bytes: Buffer, at: number, key: string): void {
  bytes.writeUInt16LE(bytes.write(key, at + 8, NAME_ROOM - 1), at);
}

/** With no `room` the client asks only for the length and the type. */
function valueReply(value: MapValue, room: number): Buffer {
  const bytes = valueBytes(value);
  if (room > 0 && room < bytes.length) return status(Cs.INVALID_PARAM);
  const size = room > 0 ? 40 + bytes.length : 40;
  const found = reply(size, { 24: bytes.length, 32: typeNumber(value.type) });
  bytes.copy(found, 40);
  return found;
}

/** `values`: the new one and the old one. */
function changeEvent(
  tag: number[],
  key: string,
  kind: number,
  values: (MapValue | undefined)[],
): Buffer {
  const types = values.map((value) => (value === undefined ? 0 : typeNumber(value.type)));
  const bytes = values.map((value) => (value === undefined ? Buffer.alloc(0) : valueBytes(value)));
  const both = Buffer.concat(bytes);
  const event = message(CHANGE_EVENT, 336 + both.length, {
    ...listAt(24, tag),
    ...listAt(296, [kind, ...types, ...bytes.map(({ length }) => length)], 8),
  });
  putKey(event, 32, key);
  both.copy(event, 336);
  return event;
}
