import { within } from "../os/clock.ts";
import { DbusError } from "./dbus.ts";
import { type DbusMessage, dictionaryValue, Reader } from "./dbus-wire.ts";
import {
  MANAGER,
  type Over,
  PROPERTIES,
  SYSTEMD,
  SystemdBus,
  type SystemdPaths,
} from "./systemd-bus.ts";

/** How long what no operation waits for is tried. */
const PATIENCE_MS = 60_000;
/** Others start jobs too: only the last few can be ours. */
const MOST_ENDED = 256;
const SIGKILL = 9;

/** The error for a name that no unit can have, such as a template without its instance. */
export const INVALID_NAME = `${SYSTEMD}.InvalidName`;

const NOT_UP = ["inactive", "failed", "maintenance", "activating", "deactivating", "not-found", ""];

/** A unit as systemd describes it whenever one of its properties changes. */
export interface UnitState {
  unit: string;
  state: string;
  hasJob: boolean;
}

type Relation =
  | "Before"
  | "ConsistsOf"
  | "BoundBy"
  | "TriggeredBy"
  | "Triggers"
  | "Wants"
  | "Requires";

/** systemd has ever more words for a unit that is up: active, reloading, refreshing. */
export function isUp(state: string): boolean {
  return !NOT_UP.includes(state);
}

/** systemd's manager object: units, their jobs, and word of their changes. */
export class SystemdManager {
  readonly #bus: SystemdBus;
  readonly #onChange: (changed: UnitState) => void;
  /** Results of jobs by object path: a job can end before the reply that names it. */
  readonly #ended = new Map<string, string>();
  readonly #awaited = new Map<string, () => void>();
  /** From the names that were asked about to the units' own: systemd tells of `mysql` as `mariadb`. */
  readonly #aliases = new Map<string, string>();
  #resubscribing = false;
  #reloaded = true;
  #closed = false;

  constructor(paths: SystemdPaths, onChange: (changed: UnitState) => void) {
    this.#onChange = onChange;
    this.#bus = new SystemdBus(
      paths,
      (message) => this.#signal(message),
      () => void this.#resubscribe(),
    );
  }

  /** Gives the path of the job. */
  async enqueue(member: string, unit: string, mode: string, over: Over): Promise<string> {
    const reply = await this.#bus.call({ ...MANAGER, member, arguments: [unit, mode] }, over);
    return new Reader(reply.body).string();
  }

  /**
   * A job's result (done, canceled, timeout, failed, dependency, skipped); `unheard` when it ended
   * while we were cut off; null when it goes on after `waitMs`.
   */
  async result(job: string, waitMs: number, over: Over): Promise<string | null> {
    if (!this.#ended.has(job)) {
      await within(waitMs, new Promise<void>((resolve) => this.#awaited.set(job, resolve)));
      this.#awaited.delete(job);
    }
    if (!this.#ended.has(job) && (await this.#exists(job, over))) return null;
    return this.#ended.get(job) ?? "unheard";
  }

  /** The unit's active state (active, inactive, failed, activating …), or `not-found`. */
  async state(unit: string, over: Over): Promise<string> {
    const path = await this.#load(unit, over);
    const [load, active] = await Promise.all([
      this.#property(path, "Unit", "LoadState", over),
      this.#property(path, "Unit", "ActiveState", over),
    ]);
    // A unit whose file was removed while it runs is still there.
    return load === "not-found" && (active === "inactive" || active === "failed") ? load : active;
  }

  async kill(unit: string, over: Over): Promise<void> {
    await this.#bus.call(
      { ...MANAGER, member: "KillUnit", arguments: [unit, "all", SIGKILL] },
      over,
    );
  }

  async resetFailed(unit: string, over: Over): Promise<void> {
    const call = { ...MANAGER, member: "ResetFailedUnit", arguments: [unit] };
    await this.#bus.call(call, over).catch(unlessUnloaded);
  }

  /** How a service has failed, such as `exit-code, status 1`; null if it has not. */
  async ending(unit: string, over: Over): Promise<string | null> {
    const path = await this.#load(unit, over);
    const result = await this.#property(path, "Service", "Result", over);
    if (result === "success" || result === "") return null;
    if (!["exit-code", "signal", "core-dump"].includes(result)) return result;
    const variant = await this.#variant(path, "Service", "ExecMainStatus", over);
    variant.signature();
    // It is 0 if another command than the main one has failed.
    const status = variant.uint32();
    return status === 0 ? result : `${result}, status ${status}`;
  }

  /** Those that made systemd skip the last start, as the unit's file has them: `ConditionPathExists=/srv/shop`. */
  async unmetConditions(unit: string, over: Over): Promise<string[]> {
    const list = await this.#variant(await this.#load(unit, over), "Unit", "Conditions", over);
    if (list.signature() !== "a(sbbsi)") return [];
    const length = list.uint32();
    list.align(8);
    const unmet: string[] = [];
    for (const end = list.at + length; list.at < end; ) {
      list.align(8);
      const name = list.string();
      const marks = `${list.uint32() ? "|" : ""}${list.uint32() ? "!" : ""}`;
      const value = list.string();
      // The last number is signed: positive for a condition that holds, and zero for one that was not tested.
      if ((list.uint32() | 0) < 0) unmet.push(`${name}=${marks}${value}`);
    }
    return unmet;
  }

  /** Whether the unit's cgroup has a process. */
  async hasProcesses(unit: string, over: Over): Promise<boolean> {
    const call = { ...MANAGER, member: "GetUnitProcesses", arguments: [unit] };
    const reply = await this.#bus.call(call, over).catch(unlessUnloaded);
    // The reply is an array, which begins with its length.
    return reply !== null && new Reader(reply.body).uint32() > 0;
  }

  async hasJob(unit: string, over: Over): Promise<boolean> {
    return namesJob(await this.#variant(await this.#load(unit, over), "Unit", "Job", over));
  }

  /** The loaded units that this one is directly related to in that way. */
  async related(unit: string, relation: Relation, over: Over): Promise<string[]> {
    const list = await this.#variant(await this.#load(unit, over), "Unit", relation, over);
    list.signature();
    const end = list.uint32() + list.at;
    const units: string[] = [];
    while (list.at < end) units.push(list.string());
    return units;
  }

  /** Whether systemd has read its units anew since this was last asked. */
  takeReloaded(): boolean {
    const reloaded = this.#reloaded;
    this.#reloaded = false;
    return reloaded;
  }

  async reload(): Promise<void> {
    // Not again and again: it may be this very call that keeps systemd from answering.
    await this.#bus.call({ ...MANAGER, member: "Reload", arguments: [] }, this.#patience(), 2);
  }

  close(): void {
    this.#closed = true;
    this.#bus.close();
  }

  /** Gives the unit's path. */
  async #load(unit: string, over: Over): Promise<string> {
    const call = { ...MANAGER, member: "LoadUnit", arguments: [unit] };
    const reply = await this.#bus.call(call, over).catch((error: unknown) => {
      const refused = error instanceof DbusError && error.error.endsWith(".InvalidArgs");
      throw refused ? new DbusError(INVALID_NAME, error.message) : error;
    });
    const path = new Reader(reply.body).string();
    if (unitOfPath(path) === unit) this.#aliases.delete(unit);
    else this.#aliases.set(unit, unitOfPath(path));
    return path;
  }

  async #exists(job: string, over: Over): Promise<boolean> {
    try {
      await this.#property(job, "Job", "State", over);
      return true;
    } catch (error) {
      if (error instanceof DbusError && /\.(Unknown\w+|NoSuchJob)$/.test(error.error)) return false;
      throw error;
    }
  }

  async #property(path: string, kind: string, name: string, over: Over): Promise<string> {
    return (await this.#variant(path, kind, name, over)).textVariant() ?? "";
  }

  async #variant(path: string, kind: string, name: string, over: Over): Promise<Reader> {
    const call = {
      path,
      interface: PROPERTIES,
      member: "Get",
      arguments: [`${SYSTEMD}.${kind}`, name],
    };
    return new Reader((await this.#bus.call(call, over)).body);
  }

  /** Else a service that dies would go unnoticed until its next monitor, which connects anyway. */
  async #resubscribe(): Promise<void> {
    if (this.#closed || this.#resubscribing) return;
    this.#resubscribing = true;
    await this.#property(MANAGER.path, "Manager", "Version", this.#patience()).catch(() => "");
    this.#resubscribing = false;
  }

  #patience(): Over {
    const end = performance.now() + PATIENCE_MS;
    return () => this.#closed || performance.now() > end;
  }

  #signal(message: DbusMessage): void {
    const reader = new Reader(message.body);
    if (message.member === "JobRemoved") {
      reader.uint32();
      const job = reader.string();
      reader.string();
      this.#ended.set(job, reader.string());
      if (this.#ended.size > MOST_ENDED) this.#ended.delete(this.#ended.keys().next().value!);
      this.#awaited.get(job)?.();
    } else if (message.member === "Reloading") {
      this.#reloaded = true;
    } else if (message.member === "PropertiesChanged" && reader.string() === `${SYSTEMD}.Unit`) {
      const state = dictionaryValue(message.body, "ActiveState")?.textVariant();
      const job = dictionaryValue(message.body, "Job");
      const hasJob = job !== null && namesJob(job);
      if (state == null) return;
      const unit = unitOfPath(message.path);
      this.#onChange({ unit, state, hasJob });
      for (const [alias, own] of this.#aliases)
        if (own === unit) this.#onChange({ unit: alias, state, hasJob });
    }
  }
}

/** systemd keeps a unit loaded for as long as it has failed, or its cgroup has a process. */
function unlessUnloaded(error: unknown): null {
  if (error instanceof DbusError && error.error.endsWith(".NoSuchUnit")) return null;
  throw error;
}

/** `/org/freedesktop/systemd1/unit/nginx_2eservice` is nginx.service. */
function unitOfPath(path: string): string {
  const last = path.slice(path.lastIndexOf("/") + 1);
  return last.replace(/_([0-9a-f]{2})/g, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/** The property `Job` holds the job's number and its path. Number 0 means that there is no job. */
function namesJob(property: Reader): boolean {
  property.signature();
  property.align(8);
  return property.uint32() !== 0;
}
