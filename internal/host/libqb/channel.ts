/** The shared memory of one connection, and the answer that tells the client where it is. */
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type Owner, SharedQueue } from "./shared-queue.ts";

/** What a client sends first. Nothing in it matters: the server chooses transport and size. */
export const GREETING_BYTES = 24;

const Answer = { size: 8, error: 16, transport: 24, largest: 28, paths: 40, end: 12_328 } as const;
const PATH_BYTES = 4096;
const SHARED_MEMORY = 1;
/** The client adds this to the largest message, and rounds up to pages, to get the size of a data file. */
const OVERHEAD = 13;

const FOLDER = "/dev/shm";
const PREFIX = "qb-muster-";

function answer(error: number): Buffer {
  const bytes = Buffer.alloc(Answer.end);
  bytes.writeInt32LE(-1, 0);
  bytes.writeInt32LE(Answer.end, Answer.size);
  bytes.writeInt32LE(error, Answer.error);
  return bytes;
}

/** The answer to a greeting that turns the client away. */
export function refusal(errno: number): Buffer {
  return answer(-errno);
}

/** Removes the folders of servers that were killed. */
export function removeLeftovers(): void {
  for (const name of existsSync(FOLDER) ? readdirSync(FOLDER) : []) {
    if (!name.startsWith(PREFIX)) continue;
    const pid = Number.parseInt(name.slice(PREFIX.length), 10);
    try {
      if (!existsSync(`/proc/${pid}`)) rmSync(join(FOLDER, name), { recursive: true });
    } catch {
      // It belongs to another user.
    }
  }
}

export class Channel {
  readonly requests: SharedQueue;
  readonly replies: SharedQueue;
  readonly events: SharedQueue;
  readonly #folder: string;
  readonly #size: number;
  readonly #queues = new Map<string, SharedQueue>();

  /** `size` is a multiple of 64 KiB, which fits every page size. Throws when /dev/shm is full. */
  constructor(service: string, size: number, owner: Owner) {
    this.#size = size;
    this.#folder = mkdtempSync(join(FOLDER, `${PREFIX}${process.pid}-`));
    const open = (direction: string): SharedQueue => {
      const name = join(this.#folder, `qb-${direction}-${service}`);
      const queue = new SharedQueue(name, size, owner);
      this.#queues.set(name, queue);
      return queue;
    };
    try {
      // The folder stays ours: the client may open its files, but not replace them.
      chmodSync(this.#folder, 0o711);
      this.requests = open("request");
      this.replies = open("response");
      this.events = open("event");
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** The answer to the greeting. It must be written in one piece. */
  welcome(): Buffer {
    const bytes = answer(0);
    bytes.writeInt32LE(SHARED_MEMORY, Answer.transport);
    bytes.writeUInt32LE(this.#size - OVERHEAD, Answer.largest);
    for (const [index, name] of [...this.#queues.keys()].entries())
      bytes.write(name, Answer.paths + index * PATH_BYTES);
    return bytes;
  }

  close(): void {
    for (const queue of this.#queues.values()) queue.close();
    this.#queues.clear();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
