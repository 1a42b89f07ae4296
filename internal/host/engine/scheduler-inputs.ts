import { futimesSync, renameSync } from "node:fs";
import { join } from "node:path";
import { compressBzip2 } from "../files/bzip2-compress.ts";
import {
  createClusterFile,
  inClusterFolder,
  readCounter,
  writeCounter,
} from "../files/regular-file.ts";

export type InputKind = "input" | "error";

/** Inputs that may wait for the disk, in characters; further ones are not kept. */
const MOST_WAITING = 64 * 1024 * 1024;

export interface SchedulerInput {
  folder: string;
  kind: InputKind;
  number: number;
  /** The number of the one after it. */
  next: number;
  text: string;
  nowMs: number;
  /** Also keep it as pe-input-N.bz2, for programs that know only Pacemaker's format. */
  withBzip2Copy?: boolean;
}

/**
 * What the scheduler was asked, one file a run: pe-input-N.zst, numbered around. For
 * `crm_simulate -x` and for whoever wants to know afterwards why something was decided.
 */
export class SchedulerInputs {
  readonly #folder: string;
  readonly #write: (input: SchedulerInput) => Promise<void>;
  readonly #next: Record<InputKind, number>;
  #waiting = 0;

  /** `write` has {@link writeInput} done where nobody waits for it, and never rejects. */
  constructor(folder: string, write: (input: SchedulerInput) => Promise<void>) {
    this.#folder = folder;
    this.#write = write;
    const next = (kind: InputKind): number => readCounter(join(folder, `pe-${kind}.last`));
    this.#next = { input: next("input"), error: next("error") };
  }

  /** Gives the path that the input is going to have, or null. `kept`: how many of its kind; -1 all. */
  save(kind: InputKind, text: string, nowMs: number, kept: number): string | null {
    if (kept === 0 || this.#waiting > MOST_WAITING) return null;
    const round = kept > 0 ? kept : Number.MAX_SAFE_INTEGER;
    const number = this.#next[kind] % round;
    const next = (number + 1) % round;
    const input = { folder: this.#folder, kind, number, next, text, nowMs };
    this.#next[kind] = next;
    this.#waiting += text.length;
    void this.#write(input).then(() => {
      this.#waiting -= text.length;
    });
    return join(this.#folder, nameOf(input));
  }
}

function nameOf({ kind, number }: SchedulerInput): string {
  return `pe-${kind}-${number}.zst`;
}

/** The name or path of an input's copy in Pacemaker's format. */
export function bzip2CopyOf(input: string): string {
  return input.replace(/\.zst$/, ".bz2");
}

/** As in Pacemaker's inputs, `execution-date` has crm_simulate decide for the same moment. */
function dated({ text, nowMs }: SchedulerInput): string {
  const date = ` execution-date="${Math.floor(nowMs / 1000)}"`;
  return text.replace(
    /^<cib\b[^>]*?(?=\/?>)/,
    (tag) => tag.replace(/ execution-date="[^"]*"/, "") + date,
  );
}

export function writeInput(input: SchedulerInput): void {
  // A replay reads rules as of the file's date, however late the disk took it.
  const date = new Date(input.nowMs);
  inClusterFolder(input.folder, (at) => {
    const put = (name: string, packed: Uint8Array): void => {
      createClusterFile(at(".new"), packed, 0o640, (fd) => futimesSync(fd, date, date));
      renameSync(at(".new"), at(name));
    };
    const bytes = Buffer.from(dated(input));
    put(nameOf(input), Bun.zstdCompressSync(bytes, { level: 3 }));
    writeCounter(at(`pe-${input.kind}.last`), input.next);
    if (input.withBzip2Copy === true) put(bzip2CopyOf(nameOf(input)), compressBzip2(bytes));
  });
}
