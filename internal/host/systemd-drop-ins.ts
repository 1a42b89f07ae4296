import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import type { Log } from "../ports/mod.ts";
import { makeOpenFolder } from "./umask.ts";

/**
 * Stands between the cluster's units and ours, and stays up when the engine crashes. With a direct order
 * systemd would hold the engine's restart behind any start or stop under way.
 */
const TARGET = "pacemaker-resources.target";

export interface DropInPaths {
  /** systemd's folder of units in /run. */
  units: string;
  /** Where drop-ins wait while no engine looks after their units; null: they stay in place. */
  parked: string | null;
}

/**
 * While the cluster runs a unit, a drop-in keeps systemd from restarting it, and from stopping it
 * before the cluster when the machine shuts down. A service is worth more than its drop-in: whatever
 * fails here is a warning.
 */
export class DropIns {
  readonly #paths: DropInPaths;
  readonly #reload: () => Promise<void>;
  readonly #log: Log;
  /** The files differ from what systemd has read. */
  #unread = false;
  #loading = Promise.resolve(true);

  constructor(paths: DropInPaths, reload: () => Promise<void>, log: Log) {
    this.#paths = paths;
    this.#reload = reload;
    this.#log = log;
  }

  put(unit: string): void {
    const file = this.#file(unit);
    if (existsSync(file)) return;
    this.#change(unit, () => {
      makeOpenFolder(dirname(file));
      writeFileSync(`${file}.new`, dropInText(unit));
      // Everybody may read a unit.
      chmodSync(`${file}.new`, 0o644);
      renameSync(`${file}.new`, file);
    });
  }

  remove(unit: string): void {
    if (existsSync(this.#file(unit))) this.#change(unit, () => rmSync(this.#file(unit)));
  }

  /** Gives every unit back to systemd, at the engine's start and end. */
  parkAll(): void {
    const { units, parked } = this.#paths;
    if (parked === null || !existsSync(units)) return;
    for (const name of readdirSync(units)) {
      const unit = name.replace(/\.d$/, "");
      if (!existsSync(this.#file(unit))) continue;
      this.#change(unit, () => {
        mkdirSync(parked, { recursive: true });
        renameSync(this.#file(unit), join(parked, unit));
      });
    }
  }

  /** The cluster has looked at a unit: one that an earlier engine started is the cluster's again. */
  found(unit: string, isUp: boolean): void {
    const { parked } = this.#paths;
    if (parked === null || !existsSync(join(parked, unit))) return;
    rmSync(join(parked, unit), { force: true });
    if (!isUp) return;
    this.put(unit);
    void this.load();
  }

  /**
   * Has systemd read the files; false when it refuses, as it does with little room in /run. It reads
   * all its units each time, so changes that come meanwhile share the next reading.
   */
  load(): Promise<boolean> {
    this.#loading = this.#loading.then(async () => {
      if (!this.#unread) return true;
      this.#unread = false;
      try {
        await this.#reload();
        return true;
      } catch (error) {
        this.#unread = true;
        this.#warn("systemd did not reload its units", error);
        return false;
      }
    });
    return this.#loading;
  }

  #file(unit: string): string {
    return join(this.#paths.units, `${unit}.d`, "50-pacemaker.conf");
  }

  #change(unit: string, work: () => void): void {
    try {
      work();
      this.#unread = true;
    } catch (error) {
      this.#warn(`The drop-in of ${unit} could not be changed`, error);
    }
  }

  #warn(what: string, error: unknown): void {
    this.#log.write("warning", `${what}, going on without: ${(error as Error).message}`);
  }
}

function dropInText(unit: string): string {
  const name = unit.replace(/\.[a-z]+$/, "");
  const service = unit.endsWith(".service") ? "\n[Service]\nRestart=no\n" : "";
  return `[Unit]\nDescription=Cluster Controlled ${name}\nBefore=${TARGET}\n${service}`;
}
