/**
 * What the agent needs of the world. `host/postgresql` makes these ports real, and the tests make them up. What fails throws a
 * `Failure` with the program's complaint. Positions in the log are numbers.
 */
import type { Peer } from "../alone.ts";
import type { Slot } from "../slots.ts";

/** As this role, the standbys connect to the primary. */
export const ROLE = "muster_replication";

export interface Ports {
  machine: Machine;
  files: Files;
  programs: Programs;
  server: Server;
  local: LocalQueries;
  remote: RemoteQueries;
  cluster: Cluster;
}

export interface Machine {
  /** Since the boot, so all processes of the agent agree on it. */
  nowMs(): number;
  wallMs(): number;
  sleep(ms: number): Promise<void>;
  log(line: string): void;
  salt(): Uint8Array;
  hasProgram(name: string): boolean;
  /** The kernel reports the errors of syncfs, which can then replace an fsync of every file. */
  canSyncWholeDisk(): boolean;
  /** Of this process. */
  pid(): number;
  /** The process that rejoins in the background. Returns its number. */
  startWorker(): Promise<number>;
  isWorker(pid: number): boolean;
  /** With the programs that it runs, apart from the server. Returns whether they have ended in time. */
  killWorker(pid: number, limitMs: number): Promise<boolean>;
}

export interface Space {
  device: number;
  freeBytes: number;
  usedBytes: number;
  /** From 0 to 1. */
  usedInodes: number;
}

export interface Files {
  /** Without the last line's end; null if the file cannot be read. */
  read(path: string): string | null;
  /** Sorted; empty if the folder cannot be read. */
  list(folder: string): string[];
  /** Follows links. Null if there is nothing. */
  status(path: string): { uid: number; device: number; changedMs: number } | null;
  /** Null if the path is no link. */
  target(link: string): string | null;
  space(folder: string): Space;
  isMountPoint(folder: string): boolean;
  /** Root does these, since the database's owner may not be able to write into the folder above. */
  asRoot: {
    /** Readers see the old text or the new one, but a power cut can lose both. */
    write(path: string, text: string): void;
    /** The same for a file that only the owner may read. The folder above is closed to other users. */
    writeSecret(path: string, text: string): void;
    /** With all that it holds. */
    remove(path: string): void;
    makeFolder(path: string): void;
    makeOwnersFolder(path: string): void;
    /** It lasts through a power cut afterwards. The target is complete or absent, even where the folder has to be copied. */
    moveFolder(from: string, to: string): void;
    sync(folder: string): void;
  };
  /** Root writes nothing among the data, where their owner could have put a link. */
  asOwner: {
    /** The file has its old content or the new one, also after a power cut. */
    write(path: string, text: string): Promise<void>;
    touch(path: string): Promise<void>;
    remove(path: string): Promise<void>;
    makeFolder(path: string): Promise<void>;
    /** This and the next three last through a power cut afterwards. */
    move(from: string, to: string): Promise<void>;
    link(path: string, target: string): Promise<void>;
    copy(folder: string, names: string[], to: string): Promise<void>;
    zero(path: string, offset: number, bytes: number): Promise<void>;
    prependLine(path: string, line: string): Promise<void>;
    commentOut(path: string, lines: RegExp): Promise<void>;
    lastLines(path: string): Promise<string>;
  };
}

/** Settings that a standby needs at least as high as its primary has them, such as max_connections. */
export type Limits = Record<string, number>;

/** The control file of the data. */
export interface Control {
  system: string;
  /** Such as "shut down", "in production" or "shut down in recovery". */
  state: string;
  /** Where the latest checkpoint's record begins, and its timeline. */
  checkpoint: number;
  timeline: number;
  /** The data need the log up to here. */
  leastEnd: number;
  pageBytes: number;
  segmentBytes: number;
  /** As the primary had them. */
  limits: Limits;
}

/** PostgreSQL's programs that need no server on this node. A `connection` leads to the primary. */
export interface Programs {
  control(): Promise<Control>;
  /** A setting by the administrator's files, or by `file`. It fails if they have a mistake. */
  setting(name: string, file?: string): Promise<string>;
  /** The length of the record with the checkpoint of a shutdown; null if that is another record. */
  shutdownRecordBytes(timeline: number, lsn: number): Promise<number | null>;
  /** Null if the log cannot be read. */
  countCommits(timeline: number, from: number, to: number): Promise<number | null>;
  isInArchive(restoreCommand: string, file: string, limitMs: number): Promise<boolean>;
  createDatabase(): Promise<void>;
  /** `tablespaces` says where the folder of each goes instead. */
  copy(
    connection: string,
    folder: string,
    tablespaces: Map<string, string>,
    onProgress: (percent: number) => Promise<void>,
  ): Promise<void>;
  rewind(connection: string, syncsWholeDisk: boolean): Promise<void>;
}

/** What the processes of a standby show, even before it opens. */
export interface Recovery {
  /** Of the process that replays. working: it computes, or waits for the disk. stopped: by a signal. */
  state: "working" | "waiting" | "stopped";
  /** The file of the log that it reads, if it says so. */
  file: string | null;
  /** How far it has received the log; null while it receives none. */
  received: number | null;
}

/** The processes of this node's server. */
export interface Server {
  /** Of the main process. stopped: by a signal. ending: it has begun to shut down. */
  state(): "absent" | "running" | "stopped" | "ending";
  recovery(): Recovery | null;
  /** Its program has been replaced on the disk. */
  hasOldProgram(): boolean;
  /** Returns what the start has printed, once the server is open, has ended, or has had its time. */
  start(settings: Record<string, string | number>, patienceMs: number): Promise<string>;
  promote(limitMs: number): Promise<void>;
  /** `stop` also wakes the processes that a signal has stopped. `abort` ends it without a checkpoint. */
  signal(what: "reload" | "stop" | "abort"): void;
  /** Asks those of these processes to end that are its children. During a shutdown, no query can do that. */
  endChildren(pids: number[]): void;
  /** Kills all processes, also those that have outlived the main one. Returns whether there were any. */
  kill(): boolean;
}

/** A query that has failed. silent: it has had no answer in time. refused: it has got no connection. */
export class QueryFailure extends Error {
  readonly kind: "silent" | "refused" | "failed";

  constructor(message: string, kind: QueryFailure["kind"]) {
    super(message);
    this.kind = kind;
  }
}

/** What a standby says of its replay. */
export interface Replay {
  /** read: a reader's query holds it up. delayed: recovery_min_apply_delay does. */
  state: "running" | "paused" | "read" | "delayed";
  replayed: number;
  /** From where it has asked for more log, or how far it has received that. Null until it has replayed all of its own. */
  requested: number | null;
  /** The timeline that it receives; null while it does not stream. */
  streams: number | null;
  /** Those with which the server runs. */
  limits: Limits;
}

/** A connection of the primary that sends its log. */
export interface Sender {
  pid: number;
  /** The name that its receiver gives, which for a standby is the node. */
  name: string;
  /** It belongs to the agent's role. */
  isOurs: boolean;
  /** It decodes the log for a subscriber, or for a tool such as Debezium. */
  isLogical: boolean;
  isStreaming: boolean;
  /** Commits may count on it. */
  acknowledges: boolean;
  /** Null before the receiver's first report. */
  written: number | null;
  flushed: number | null;
  replayed: number | null;
}

/** What a primary says of its log. */
export interface Sending {
  timeline: number;
  flushed: number;
  /** The value of synchronous_standby_names. */
  names: string;
  /** The one that is furthest comes first. */
  senders: Sender[];
}

/** What a monitor asks the server, in one query. */
export interface Survey {
  system: string;
  /** One of these two is null. */
  sending: Sending | null;
  replay: Replay | null;
  /** The file that sets synchronous_standby_names. */
  namesFrom: string | null;
  synchronousCommit: string;
  logLevel: string;
  listenAddresses: string;
  slots: Slot[];
  /** The size of the log, and how much of it the server keeps anyway. */
  logBytes: number;
  usualLogBytes: number;
  /** The lines of the configuration files as they are now, whether or not they were reloaded. */
  lines: {
    file: string | null;
    line: number | null;
    name: string | null;
    value: string | null;
    error: string | null;
  }[];
  wrongRule: string | null;
  lastUnarchived: string | null;
  pendingRestart: string[];
}

/** What an election needs to know of a server. */
export interface Identity {
  system: string;
  timeline: number;
  /** Where its log ends. */
  lsn: number;
  /** Somebody has created something in it. */
  isUsed: boolean;
  /** Null on a primary. */
  replay: Replay | null;
}

/** Queries to this node's server. Each has a time limit, gets in although clients have filled the server, and throws `QueryFailure`. */
export interface LocalQueries {
  /** As `pg_isready` sees the server. One that is full counts as ready. */
  readiness(): Promise<"ready" | "rejecting" | "silent">;
  isPrimary(): Promise<boolean>;
  identity(): Promise<Identity>;
  survey(limitMs?: number): Promise<Survey>;
  sending(): Promise<Sending>;
  /** Whether a commit is seen to wait for a standby. */
  doCommitsWait(): Promise<boolean>;
  checkpoint(limitMs: number): Promise<void>;
  /** Does not wait for its end. */
  beginCheckpoint(): void;
  endSenders(pids: number[]): Promise<void>;
  /** Ends the open transactions of a standby's clients, if the replay waits for one. */
  endReaders(): Promise<void>;
  /** Creates the agent's role, or sets its password, without waiting for a standby. */
  createRole(secret: string): Promise<void>;
  slots(): Promise<Slot[]>;
  createSlots(names: string[]): Promise<void>;
  /** Also ends the connections that use them. */
  dropSlots(names: string[]): Promise<void>;
  logSnapshot(): Promise<void>;
}

/** Queries to the primary, with the same promises. */
export interface RemoteQueries {
  /** With the history of that timeline. */
  identify(
    connection: string,
    timeline: number,
  ): Promise<{ system: string; timeline: number; lsn: number; history: string }>;
  /** This alone needs an ordinary connection, as pg_rewind does. */
  checkpointTimeline(connection: string): Promise<number>;
  /** The name of the oldest file of its log, without the timeline. */
  oldestLog(connection: string): Promise<string>;
  /** The folder is empty for the tablespaces among the data. */
  tablespaces(connection: string): Promise<{ folder: string; bytes: number }[]>;
  /** Creates the slot if it is missing or lost. Returns false if an earlier connection still has it. */
  reserveSlot(connection: string, name: string): Promise<boolean>;
}

export interface Cluster {
  /** The values of an attribute, by node. It lasts until its node leaves. */
  attributes(name: string): Promise<Map<string, string>>;
  /** An empty value deletes it. With `wait`, all nodes that are present have the value afterwards. */
  setAttribute(
    name: string,
    node: string,
    value: string,
    options: { isPrivate: boolean; wait: boolean },
  ): Promise<void>;
  /** An attribute in the configuration; empty if there is none. */
  permanent(name: string, node: string): Promise<string>;
  /** On one node, or on all. */
  forgetPermanent(name: string, node: string | null): Promise<void>;
  property(name: string): Promise<string>;
  /** It is on this node's disk afterwards. */
  saveProperty(name: string, value: string): Promise<void>;
  /** The nodes of this partition. One without an engine votes, but has no copy of the present configuration. */
  members(): Promise<{ name: string; hasEngine: boolean }[]>;
  /** All other nodes. */
  peers(): Promise<Peer[]>;
  /** False if the cluster does not say so at once. */
  lacksQuorum(): Promise<boolean>;
  /** All nodes of corosync.conf, with their address on each link. */
  configuredNodes(): { name: string | null; addresses: string[] }[];
  /** Null if the cluster has none. */
  key(): Uint8Array | null;
}
