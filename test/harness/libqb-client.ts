/** What libqb's client does, for tests on machines without Corosync's libraries. */
import { dlopen, toArrayBuffer } from "bun:ffi";
import { closeSync, openSync, statSync } from "node:fs";

const libc = dlopen("libc.so.6", {
  socket: { args: ["i32", "i32", "i32"], returns: "i32" },
  connect: { args: ["i32", "ptr", "u32"], returns: "i32" },
  send: { args: ["i32", "ptr", "u64", "i32"], returns: "i64" },
  recv: { args: ["i32", "ptr", "u64", "i32"], returns: "i64" },
  mmap: { args: ["ptr", "u64", "i32", "i32", "i32", "i64"], returns: "ptr" },
  sem_post: { args: ["u64"], returns: "i32" },
  sem_trywait: { args: ["u64"], returns: "i32" },
}).symbols;
const [DONT_WAIT, NO_SIGNAL] = [0x40, 0x4000];
const SEMAPHORE = 8208;

export async function eventually<T>(attempt: () => T): Promise<NonNullable<T>> {
  for (const end = performance.now() + 60_000; performance.now() < end; await Bun.sleep(5)) {
    const result = attempt();
    if (result) return result;
  }
  throw new Error(`waited in vain for ${attempt}`);
}

/** `fields`: 32-bit numbers or bytes, by their offset. */
export function request(
  id: number,
  size = 16,
  fields: Record<number, number | string> = {},
): Buffer {
  const bytes = Buffer.alloc(size);
  for (const [at, value] of Object.entries({ 0: id, 8: size, ...fields })) {
    if (typeof value === "number") bytes.writeUInt32LE(value, Number(at));
    else bytes.set(Buffer.from(value, "latin1"), Number(at));
  }
  return bytes;
}

/** The fields of a request that names a group or a key. */
export const named = (name: string) => ({ 16: name.length, 24: name });

function map(path: string): { address: number; words: Uint32Array } {
  const [fd, { size }] = [openSync(path, "r+"), statSync(path)];
  const address = libc.mmap(null, size, 3, 1, fd, 0)!;
  closeSync(fd);
  return { address: Number(address), words: new Uint32Array(toArrayBuffer(address, 0, size)) };
}

class Queue {
  readonly path: string;
  readonly header: ReturnType<typeof map>;
  readonly data: Uint32Array;

  constructor(path: string) {
    this.path = path;
    [this.header, this.data] = [map(`${path}-header`), map(`${path}-data`).words];
  }

  put(bytes: Buffer) {
    const { header, data } = this;
    const body = new Uint32Array(Math.ceil(bytes.length / 4));
    Buffer.from(body.buffer).set(bytes);
    const used = (header.words[0]! - header.words[1]! + data.length) % data.length;
    if (used + body.length + 3 > data.length) return false;
    const at = header.words[0]!;
    for (let i = 0; i < body.length; i++) data[(at + 2 + i) % data.length] = body[i]!;
    data[at] = bytes.length;
    data[(at + 1) % data.length] = 0xa1a1a1a1;
    header.words[0] = (at + 2 + body.length) % data.length;
    return libc.sem_post(header.address + SEMAPHORE) === 0;
  }

  take(): Buffer | null {
    const { header, data } = this;
    if (libc.sem_trywait(header.address + SEMAPHORE) !== 0) return null;
    const [at, length] = [header.words[1]!, data[header.words[1]!]!];
    const body = new Uint32Array(Math.ceil(length / 4));
    for (let i = 0; i < body.length; i++) body[i] = data[(at + 2 + i) % data.length]!;
    header.words[1] = (at + 2 + body.length) % data.length;
    return Buffer.from(body.buffer, 0, length);
  }
}

export class LibqbClient {
  queues: Queue[] = [];
  /** The negative errno with which the server has refused the connection, or 0. */
  error = 0;
  #fd = libc.socket(1, 1 | 0o2000000, 0);

  static async connect(name: string) {
    const client = new LibqbClient();
    const address = Buffer.alloc(110);
    address.write(`\x01\0\0${name}`);
    await eventually(() => libc.connect(client.#fd, address, 110) === 0);
    libc.send(client.#fd, request(2 ** 32 - 1, 24), 24, NO_SIGNAL);
    const answer = Buffer.alloc(12_328);
    await eventually(() => Number(libc.recv(client.#fd, answer, answer.length, DONT_WAIT)) >= 0);
    client.error = answer.readInt32LE(16);
    const path = (at: number) => answer.toString("utf8", at, answer.indexOf(0, at));
    if (client.error === 0) client.queues = [40, 4136, 8232].map((at) => new Queue(path(at)));
    return client;
  }

  async send(bytes: Buffer) {
    await eventually(() => this.queues[0]!.put(bytes));
    libc.send(this.#fd, bytes, 1, NO_SIGNAL);
  }

  async call(bytes: Buffer): Promise<Buffer> {
    await this.send(bytes);
    return eventually(() => this.queues[1]!.take());
  }

  /** Corosync's error code of the reply. */
  async code(bytes: Buffer) {
    return (await this.call(bytes)).readUInt32LE(16);
  }

  async event() {
    await eventually(() => Number(libc.recv(this.#fd, Buffer.alloc(1), 1, DONT_WAIT)) === 1);
    return this.queues[2]!.take()!;
  }

  /** Passes over what the server has written, until it has closed the connection. */
  async disconnected() {
    const rest = Buffer.alloc(65_536);
    await eventually(() => Number(libc.recv(this.#fd, rest, rest.length, DONT_WAIT)) === 0);
  }

  close() {
    closeSync(this.#fd);
  }
}
