/**
 * What the actions of a started instance leave for each other, one file for each note. A package replaces the agent under a
 * running instance, so the texts stay as 0.5.0 and 0.6.0 read and write them.
 */
import { lsnNumber, lsnText } from "../log.ts";
import { type Promotion, parsePromotion, promotionText } from "../record.ts";
import type { Files, Limits } from "./ports.ts";

export interface Paths {
  bindir: string;
  /** The folder of postgresql.conf. */
  pgdata: string;
  datadir: string;
}

/** The result of an election that this node has won. */
export interface Elected {
  before: Promotion | null;
  next: Promotion;
  /** resumes: the stopped primary goes on with its timeline. outside: the log is from outside the cluster. */
  way: "promotes" | "resumes" | "outside";
}

/** Null stands for a file that does not exist. */
interface Format<T> {
  read(text: string | null): T;
  write(value: T): string | null;
}

const TEXT: Format<string> = { read: (text) => text ?? "", write: (value) => value };
const FLAG: Format<boolean> = { read: (text) => text !== null, write: (is) => (is ? "" : null) };
const NAMES: Format<string[]> = {
  read: (text) => (text ? text.split(",") : []),
  write: (names) => names.join(","),
};
const NUMBER = optional<number>(Number, String);

function optional<T>(read: (text: string) => T, write: (value: T) => string): Format<T | null> {
  return {
    read: (text) => (text ? read(text) : null),
    write: (value) => (value === null ? null : write(value)),
  };
}

const NUMBERS_BY_NAME: Format<Limits> = {
  read: (text) =>
    Object.fromEntries(
      [...(text ?? "").matchAll(/^(\w+) = (\d+)$/gm)].map(([, name, value]) => [
        name,
        Number(value),
      ]),
    ),
  write: (numbers) =>
    Object.entries(numbers)
      .map(([name, value]) => `${name} = ${Math.round(value)}`)
      .join("\n"),
};

const FORMATS = {
  /** The instance is started while it has these. */
  paths: optional<Paths>(
    (text) => {
      const [bindir = "", pgdata = "", datadir = ""] = text.split("\n");
      return { bindir, pgdata, datadir };
    },
    ({ bindir, pgdata, datadir }) => [bindir, pgdata, datadir].join("\n"),
  ),
  /** The owner's line in the list of accounts. */
  owner: TEXT,

  /** The process that rejoins, and whether it has had its first turn. */
  worker: NUMBER,
  settled: FLAG,
  /** A promotion is under way. `willStop`: this node's server need not start again. */
  expects: optional<{ sinceMs: number; willStop: boolean }>(
    (text) => {
      const [seconds, stop] = text.split(" ");
      return { sinceMs: Number(seconds) * 1000, willStop: stop !== undefined };
    },
    ({ sinceMs, willStop }) => `${sinceMs / 1000}${willStop ? " stop" : ""}`,
  ),
  /** As it is published. */
  state: TEXT,
  /** How far a standby had replayed at the last monitor. */
  replayed: NUMBER,
  /** The last monitor has had no answer. */
  hangs: FLAG,
  /** The processes that serve logical consumers, before a demotion. */
  consumers: optional<number[]>((text) => text.split(",").map(Number), String),

  elected: optional<Elected | null>(
    (text) => {
      const [before = "", after = "", way] = text.split("\n");
      const next = parsePromotion(after);
      const known = way === "resumes" || way === "outside" ? way : "promotes";
      return next && { before: parsePromotion(before), next, way: known };
    },
    (elected) => {
      const { before = null, next = null, way } = elected ?? {};
      return [promotionText(before), promotionText(next), way === "promotes" ? "" : way].join("\n");
    },
  ),
  /** At the election, enough nodes had an engine to record a promotion. */
  "had-engines": FLAG,
  promoted: FLAG,
  /** Where the primary's log ended at the last monitors. */
  positions: {
    read: (text) => (text ? text.split("\n").map(lsnNumber) : []),
    write: (positions) => positions.map(lsnText).join("\n"),
  } satisfies Format<number[]>,
  "role-exists": FLAG,
  /** Since when each slot of an absent standby is idle. */
  "idle-since": NUMBERS_BY_NAME,
  /** The slots of the last primary that this one lacks. */
  "lost-slots": NAMES,
  /** The path of pg_hba.conf. */
  rules: TEXT,

  /** The file with which the server starts. The next eight notes go into it. */
  "postgresql.conf": TEXT,
  upstream: TEXT,
  slot: TEXT,
  "copies-slots": FLAG,
  standbys: NAMES,
  alone: FLAG,
  "awaited-slots": NAMES,
  /** In bytes. */
  "slot-bound": NUMBER,
  /** The numbers that the start has put over the administrator's. */
  limits: NUMBERS_BY_NAME,
  /** The agent's settings when the server was last told to read them. */
  reloaded: TEXT,
  /** The standby has been restarted because its primary has lowered a limit. */
  "has-lowered": FLAG,

  /** The administrator's settings when they last had no mistake, and whether they stand in for the files. */
  "good-settings": optional(String, String),
  "uses-good-settings": FLAG,
  mistake: TEXT,
  /** The administrator's restore_command, and whether the server may use it. */
  "restore-command": TEXT,
  "uses-archive": FLAG,
};

export type Noted = { [Name in keyof typeof FORMATS]: ReturnType<(typeof FORMATS)[Name]["read"]> };

export type NoteFiles = Pick<Files, "read"> & { asRoot: Pick<Files["asRoot"], "write" | "remove"> };

export class Notes {
  readonly #files: NoteFiles;
  readonly #folder: string;

  constructor(files: NoteFiles, folder: string) {
    this.#files = files;
    this.#folder = folder;
  }

  get<Name extends keyof Noted>(name: Name): Noted[Name] {
    return formatOf(name).read(this.#files.read(this.pathOf(name)));
  }

  set<Name extends keyof Noted>(name: Name, value: Noted[Name]): void {
    const [path, text] = [this.pathOf(name), formatOf(name).write(value)];
    if (text === this.#files.read(path)) return;
    if (text === null) this.#files.asRoot.remove(path);
    else this.#files.asRoot.write(path, text);
  }

  forget(...names: (keyof Noted)[]): void {
    for (const name of names) this.#files.asRoot.remove(this.pathOf(name));
  }

  pathOf(name: keyof Noted): string {
    return `${this.#folder}/${name}`;
  }
}

function formatOf<Name extends keyof Noted>(name: Name): Format<Noted[Name]> {
  return (FORMATS as { [Each in keyof Noted]: Format<Noted[Each]> })[name];
}
