/** A systemd with one unit, behind a bus that can be made to misbehave. It has no file for the name `missing`. */
import type { Socket } from "bun";
import { type DbusMessage, decodeMessage, Reader } from "../../internal/host/systemd/dbus-wire.ts";

/** What happens in place of an answer: an error of that name, or the end of the connection. */
export type Trouble = "hang-up" | `org.freedesktop.${string}`;

/** dbus-daemon's `max_replies_per_connection`. It refuses the rest before systemd has answered any. */
const MOST_PENDING = 128;

export class FakeSystemd {
  state = "inactive";
  /** Of the cluster's own unit. While it stops, jobs that heed their order wait. */
  ownState = "active";
  /** For the next calls of each method, and for the greeting (`AUTH`). */
  troubles: Record<string, Trouble[]> = {};
  readonly calls: string[] = [];
  /** The units whose stop was ordered. */
  readonly stopped: string[] = [];
  /** A start waits for another unit until it was asked about so many times. */
  startWaits = 0;
  /** The unit fails as soon as it was seen active. */
  dies = false;
  /** The machine shuts down, and the stop of the cluster's own unit waits for its turn. */
  shutsDown = false;
  /** Each unit's `Before=`. */
  before: Record<string, string[]> = {};
  /** The units to which each unit is related otherwise, by `UNIT PROPERTY`. */
  parts: Record<string, string[]> = {};
  /** The states of those that have yet to stop: `active` while the job waits, then `deactivating`. */
  stopping: Record<string, string> = {};
  /** The units whose cgroups have a process. All others are not loaded. */
  populated: string[] = [];
  #jobWaits = false;
  readonly #server: { stop(now: boolean): void };

  constructor(unix: string) {
    this.#server = Bun.listen<Buffer>({
      unix,
      data: Buffer.alloc(0),
      socket: { data: (socket, bytes) => this.#receive(socket, bytes) },
    });
  }

  stop(): void {
    this.#server.stop(true);
  }

  #receive(socket: Socket<Buffer>, bytes: Buffer): void {
    const text = bytes.toString("latin1");
    if (text.startsWith("\0AUTH")) {
      if (this.troubles["AUTH"]?.shift()) socket.end();
      else socket.write("OK 01\r\n");
      return;
    }
    socket.data = Buffer.concat([socket.data, bytes.subarray(text.startsWith("BEGIN") ? 7 : 0)]);
    const pending: DbusMessage[] = [];
    for (let next = decodeMessage(socket.data); next !== null; next = decodeMessage(socket.data)) {
      socket.data = next.rest;
      if (pending.length < MOST_PENDING) pending.push(next.message);
      else socket.write(reply(next.message.serial, "org.freedesktop.DBus.Error.LimitsExceeded"));
    }
    for (const message of pending) {
      const { member, serial } = message;
      this.calls.push(member);
      const answer = this.troubles[member]?.shift() ?? this.#answer(message);
      if (answer === "hang-up") return void socket.end();
      socket.write(reply(serial, answer));
    }
  }

  /** The end of a job is never announced, as to somebody who was cut off just then. */
  #answer({ member, path, body }: DbusMessage): Buffer | Trouble {
    const reader = new Reader(body);
    if (member === "LoadUnit") return string(`/unit/${reader.string()}`);
    if (member === "ListUnitsByNames")
      return listOfOne(body.includes("missing") ? "not-found" : "loaded", this.state);
    if (member === "StopUnit") this.stopped.push(reader.string());
    if (member === "StartUnit" || member === "StopUnit") {
      this.#jobWaits =
        (this.shutsDown || this.ownState === "deactivating") && body.includes("replace");
      if (!this.#jobWaits) this.state = member === "StartUnit" ? "active" : "inactive";
      return string("/job/1");
    }
    if (member === "GetUnitProcesses")
      return this.populated.includes(reader.string())
        ? numbers(32)
        : "org.freedesktop.systemd1.NoSuchUnit";
    if (member !== "Get") return Buffer.alloc(0);
    if (path === "/job/1" && !this.#jobWaits) return "org.freedesktop.DBus.Error.UnknownObject";
    return this.#property(path, body);
  }

  #property(path: string, body: Buffer): Buffer {
    const unit = path.replace("/unit/", "");
    if (body.includes("\0Before\0")) return strings(this.before[unit] ?? []);
    const relation = /\0(ConsistsOf|BoundBy|TriggeredBy|Triggers|Wants|Requires)\0/.exec(
      body.toString("latin1"),
    )?.[1];
    if (relation !== undefined) return strings(this.parts[`${unit} ${relation}`] ?? []);
    const part = this.stopping[unit];
    if (part !== undefined) return body.includes("\0Job\0") ? job(1) : text(part);
    if (body.includes("\0Job\0"))
      return path.includes("pacemaker") ? job(Number(this.shutsDown)) : this.#job();
    const state = path.includes("pacemaker") ? this.ownState : this.state;
    if (this.dies && !path.includes("pacemaker") && body.includes("ActiveState"))
      this.state = "failed";
    return text(body.includes("LoadState") ? "loaded" : state);
  }

  #job(): Buffer {
    if (this.startWaits === 1) this.state = "active";
    this.startWaits = Math.max(0, this.startWaits - 1);
    return job(this.startWaits);
  }
}

function job(id: number): Buffer {
  return Buffer.concat([Buffer.from("\x04(uo)\0\0\0"), numbers(id), string("/")]);
}

/** A list of one unit, of which only the load state and the active state are filled in. */
function listOfOne(load: string, state: string): Buffer {
  const fields = ["", "", load, state, "", "", "/", 0, "", "/"].map((each) =>
    typeof each === "number" ? numbers(each) : string(each),
  );
  const unit = aligned(fields);
  return Buffer.concat([numbers(unit.length, 0), unit]);
}

function text(value: string): Buffer {
  return Buffer.concat([Buffer.from("\x01s\0\0"), string(value)]);
}

function strings(texts: string[]): Buffer {
  const items = aligned(texts.map(string));
  return Buffer.concat([Buffer.from("\x02as\0"), numbers(items.length), items]);
}

function aligned(fields: Buffer[]): Buffer {
  let all = Buffer.alloc(0);
  for (const field of fields) all = Buffer.concat([all, Buffer.alloc(-all.length & 3), field]);
  return all;
}

function numbers(...values: number[]): Buffer {
  return Buffer.from(new Uint32Array(values).buffer);
}

function string(text: string): Buffer {
  return Buffer.concat([numbers(text.length), Buffer.from(`${text}\0`)]);
}

function reply(to: number, answer: Buffer | string): Buffer {
  const failed = typeof answer === "string";
  const name = failed ? [Buffer.from("\x04\x01s\0"), string(answer)] : [];
  const fields = Buffer.concat([Buffer.from("\x05\x01u\0"), numbers(to), ...name]);
  const body = failed ? Buffer.alloc(0) : answer;
  const head = [Buffer.from([0x6c, failed ? 3 : 2, 0, 1]), numbers(body.length, 1, fields.length)];
  return Buffer.concat([...head, fields, Buffer.alloc(-fields.length & 7), body]);
}
