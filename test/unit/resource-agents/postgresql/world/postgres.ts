/** As much of PostgreSQL as the agent can tell. Each record of the log has a number of its own, and takes eight bytes. */
import { timelineName } from "../../../../../internal/resource-agents/postgresql/agent/data.ts";
import type {
  Control,
  Limits,
  Replay,
  Sending,
} from "../../../../../internal/resource-agents/postgresql/mod.ts";
import { forkOf, lsnText, type Slot } from "../rules.ts";
import type { Disk } from "./disk.ts";

export const DATA = "/db/main";
export const NOTES = "/run/postgresql-db";
export const LOG_FILE = `${DATA}/log/server.log`;
export const TABLESPACE = "/fast/space";
export const RECORD = 8;
export const SEGMENT = 16 * RECORD;

export interface Data {
  /** Each copy has its own, and so has its tablespace. */
  id: string;
  system: string;
  state: string;
  log: number[];
  replayed: number;
  /** The first record that it still has. */
  oldest: number;
  timelines: { id: number; begin: number }[];
  checkpointTimeline: number;
  /** A rewound server opens only with so many records. */
  leastEnd: number;
  limits: Limits;
  /** The first record that each slot keeps. */
  slots: Map<string, number>;
  isDamaged: boolean;
}

export const timelineOf = ({ timelines }: Data): number => timelines.at(-1)!.id;

export function historyOf({ timelines }: Data): string {
  const line = ({ begin }: { begin: number }, at: number): string =>
    `${timelines[at]!.id}\t${lsnText(begin * RECORD)}\tno recovery target specified`;
  return timelines.slice(1).map(line).join("\n");
}

/** How many records the two have in common, as their histories say. */
export function forkBetween(own: Data, primary: Data): number {
  const logOf = (data: Data) => ({ timeline: timelineOf(data), history: historyOf(data) });
  return forkOf(logOf(own), { ...logOf(primary), lsn: primary.log.length * RECORD }) / RECORD;
}

export function writeData(disk: Disk, folder: string, data: Data, tablespace: string | null): void {
  disk.put(`${folder}/global/pg_control`, { data });
  disk.put(`${folder}/PG_VERSION`, "17");
  disk.put(`${folder}/pg_wal`);
  writeHistory(disk, folder, data);
  if (tablespace === null) return;
  disk.put(`${folder}/pg_tblspc/16400`, { target: tablespace });
  disk.put(`${tablespace}/PG_17_1/table`, data.id);
}

export function writeHistory(disk: Disk, folder: string, data: Data): void {
  const path = `${folder}/pg_wal/${timelineName(timelineOf(data))}.history`;
  if (timelineOf(data) > 1) disk.put(path, historyOf(data));
}

/** Whether the tablespace that this folder leads to belongs to its data. */
export function isComplete(disk: Disk, folder: string): boolean {
  const link = `${folder}/pg_tblspc/16400`;
  const { id } = disk.data<Data>(`${folder}/global/pg_control`)!;
  return disk.target(link) === null || disk.read(`${link}/PG_17_1/table`) === id;
}

let records = 0;
let connections = 1_000;

/** A server that runs. */
export class Postgres {
  readonly disk: Disk;
  readonly data: Data;
  readonly limits: Limits;
  isPrimary: boolean;
  /** stopped: by a signal. hung: for good. busy: each query takes so many milliseconds. */
  health: "well" | "stopped" | "hung" | { busyMs: number } = "well";
  /** What holds up the replay. */
  replay: Replay["state"] = "running";
  /** Its receiver hangs. */
  isDeaf = false;
  /** It receives only as much as the client writes, so it does not catch up. */
  isSlow = false;
  /** Its receiver ends and returns all the time, as on a full disk. */
  reconnects = false;
  /** Until it is free, commits wait or not as they did before. */
  isCheckpointerBusy = false;
  commitsWait = true;
  /** The primary from which it streams. */
  source: Postgres | null = null;
  /** The positions after the commits that have not been acknowledged. */
  waiting: number[] = [];
  /** Until it receives something new, a standby reports the beginning of the file for which it has asked. */
  #hasReceived = false;
  #file = "";

  constructor(disk: Disk, limits: Limits) {
    this.disk = disk;
    this.data = disk.data<Data>(`${DATA}/global/pg_control`)!;
    this.limits = limits;
    this.isPrimary = !disk.has(`${DATA}/standby.signal`);
    this.data.state = this.isPrimary ? "in production" : "in archive recovery";
    if (this.isPrimary) this.data.limits = limits;
    disk.remove(`${DATA}/backup_label`);
    this.reload();
  }

  reload(): void {
    const before = this.setting("primary_conninfo") + this.setting("primary_slot_name");
    this.#file = this.disk.read(`${NOTES}/postgresql.conf`) ?? "";
    if (before !== this.setting("primary_conninfo") + this.setting("primary_slot_name"))
      this.source = null;
  }

  setting(name: string): string {
    const at = this.#file.indexOf(`\n${name} = '`) + name.length + 5;
    return at < name.length + 5 ? "" : this.#file.slice(at, this.#file.indexOf("'\n", at));
  }

  get name(): string {
    return /application_name=(\w+)/.exec(this.setting("primary_conninfo"))![1]!;
  }

  get upstream(): string {
    return /^host=(\S+)/.exec(this.setting("primary_conninfo"))![1]!;
  }

  get isOpen(): boolean {
    return this.data.replayed >= this.data.leastEnd;
  }

  append(): number {
    this.data.replayed = this.data.log.push(++records);
    return this.data.replayed;
  }

  /** `primary` is what its primary_conninfo reaches. */
  recover(primary: Postgres | null, archive: Postgres | null): void {
    const { data } = this;
    if (primary !== this.source) this.source = null;
    const fits = (other: Postgres | null): other is Postgres =>
      other?.data.system === data.system && forkBetween(data, other.data) >= data.log.length;
    if (this.source === null && data.replayed === data.log.length && this.replay === "running") {
      const slot = this.setting("primary_slot_name");
      const hasSlot = slot === "" || primary?.data.slots.has(slot) === true;
      if (fits(primary) && hasSlot && primary.data.oldest <= data.log.length) this.source = primary;
      else if (this.disk.has(`${NOTES}/uses-archive`) && fits(archive)) this.receive(archive);
    }
    if (this.source !== null && !this.isDeaf) this.receive(this.source);
    if (data.limits["max_connections"]! > this.limits["max_connections"]!) this.replay = "paused";
    if (this.replay === "running") data.replayed = data.log.length;
  }

  receive({ data: from }: Postgres): void {
    const { data } = this;
    this.#hasReceived ||= from.log.length > data.log.length;
    data.log.push(
      ...from.log.slice(data.log.length, this.isSlow ? data.log.length + 1 : undefined),
    );
    data.limits = from.limits;
    const slot = this.setting("primary_slot_name");
    if (from.slots.has(slot)) from.slots.set(slot, data.log.length);
    if (timelineOf(data) === timelineOf(from)) return;
    data.timelines = [...from.timelines];
    writeHistory(this.disk, DATA, data);
  }

  promote(): void {
    const { data, disk } = this;
    let id = timelineOf(data) + 1;
    while (disk.has(`${DATA}/pg_wal/${timelineName(id)}.history`)) id++;
    data.timelines = [...data.timelines, { id, begin: data.log.length }];
    Object.assign(data, { state: "in production", limits: this.limits });
    writeHistory(disk, DATA, data);
    disk.remove(`${DATA}/standby.signal`);
    this.isPrimary = true;
    this.source = null;
    this.append();
  }

  #mayAcknowledge(standby: Postgres): boolean {
    return this.setting("synchronous_standby_names").includes(`"${standby.name}"`);
  }

  /** Returns the commits of which their clients are told now. */
  acknowledge(standbys: Postgres[]): number[] {
    if (!this.isCheckpointerBusy)
      this.commitsWait = this.setting("synchronous_standby_names") !== "";
    const reached = standbys.map((each) => (this.#mayAcknowledge(each) ? each.data.log.length : 0));
    const most = this.commitsWait ? Math.max(0, ...reached) : Infinity;
    const told = this.waiting.filter((end) => end <= most);
    this.waiting = this.waiting.slice(told.length);
    return told.map((end) => this.data.log[end - 1]!);
  }

  /** As a checkpoint does with a small wal_keep_size. */
  removeOldLog(): void {
    const kept = Math.min(this.data.log.length, ...this.data.slots.values());
    this.data.oldest = Math.max(this.data.oldest, kept - (kept % (SEGMENT / RECORD)));
  }

  sending(standbys: Postgres[]): Sending {
    const senders = standbys.map((standby) => ({
      pid: standby.reconnects ? ++connections : standby.name.charCodeAt(0),
      name: standby.name,
      isOurs: true,
      isLogical: false,
      isStreaming: true,
      acknowledges: this.#mayAcknowledge(standby),
      written: standby.data.log.length * RECORD,
      flushed: standby.data.log.length * RECORD,
      replayed: standby.data.replayed * RECORD,
    }));
    const names = this.setting("synchronous_standby_names");
    const flushed = this.data.log.length * RECORD;
    return { timeline: timelineOf(this.data), flushed, names, senders };
  }

  replaying(): Replay | null {
    if (this.isPrimary) return null;
    const end = this.data.log.length * RECORD;
    return {
      state: this.replay,
      replayed: this.data.replayed * RECORD,
      requested: this.#hasReceived ? end : end - (end % SEGMENT),
      streams: this.source && timelineOf(this.data),
      limits: this.limits,
    };
  }

  slots(standbys: Postgres[]): Slot[] {
    return [...this.data.slots].map(([name, first]) => ({
      name,
      isActive: standbys.some((each) => each.setting("primary_slot_name") === name),
      keptBytes: (this.data.log.length - first) * RECORD,
      follows: false,
      isCopy: false,
      isTemporary: false,
      isLost: false,
    }));
  }
}

export function controlOf(data: Data): Control {
  return {
    system: data.system,
    state: data.state,
    checkpoint: (data.log.length - 1) * RECORD,
    timeline: timelineOf(data),
    leastEnd: data.leastEnd * RECORD,
    pageBytes: SEGMENT,
    segmentBytes: SEGMENT,
    limits: data.limits,
  };
}
