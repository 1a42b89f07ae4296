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
import type { Log } from "../../foundations/ports/mod.ts";
import { makeOpenFolder } from "../os/umask.ts";

/**
 * Stands between the cluster's units and ours, and stays up when the engine crashes. With a direct order
 * systemd would hold the engine's restart behind any start or stop under way.
 */
export const TARGET = "pacemaker-resources.target";

/** systemd reads drop-ins in the order of their names, and ours has to win over the `override.conf` of `systemctl edit`. */
const FILE = "zz-pacemaker.conf";
/** The name that Pacemaker uses, as did muster up to 0.5.0. */
const FORMER_FILE = "50-pacemaker.conf";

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
  readonly #unordered = new Set<string>();
  /** The files differ from what systemd has read. */
  #unread = false;
  #loading = Promise.resolve(true);

  constructor(paths: DropInPaths, reload: () => Promise<void>, log: Log) {
    this.#paths = paths;
    this.#reload = reload;
    this.#log = log;
  }

  /** Whether the cluster runs this unit. */
  has(unit: string): boolean {
    return existsSync(this.#file(unit));
  }

  put(unit: string): void {
    if (!this.has(unit)) this.#write(unit);
  }

  /**
   * For a unit that comes after the cluster by its own file. Our order would close a cycle, which systemd
   * breaks at a shutdown by skipping any stop in it, the engine's too.
   */
  dropOrder(unit: string): void {
    if (this.isUnordered(unit) || !this.has(unit)) return;
    this.#unordered.add(unit);
    this.#write(unit);
    void this.load();
    this.#log.write(
      "warning",
      `${unit} is ordered after the cluster, so a shutdown stops it without regard to constraints: remove After=pacemaker.service or After=multi-user.target`,
    );
  }

  isUnordered(unit: string): boolean {
    return this.#unordered.has(unit);
  }

  remove(unit: string): void {
    this.#unordered.delete(unit);
    if (this.has(unit)) this.#change(unit, () => rmSync(this.#file(unit)));
  }

  /** Gives every unit back to systemd, at the engine's start and end. */
  parkAll(): void {
    const { units, parked } = this.#paths;
    if (parked === null || !existsSync(units)) return;
    for (const name of readdirSync(units)) {
      const unit = name.replace(/\.d$/, "");
      for (const file of [FORMER_FILE, FILE].map((each) => this.#file(unit, each))) {
        if (!existsSync(file)) continue;
        this.#change(unit, () => {
          mkdirSync(parked, { recursive: true });
          renameSync(file, join(parked, unit));
        });
      }
    }
  }

  /** The cluster has looked at a unit: true if an earlier engine started it, and it is the cluster's again. */
  found(unit: string, isUp: boolean): boolean {
    const { parked } = this.#paths;
    if (parked === null || !existsSync(join(parked, unit))) return false;
    rmSync(join(parked, unit), { force: true });
    if (!isUp) return false;
    this.put(unit);
    void this.load();
    return true;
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

  #file(unit: string, name = FILE): string {
    return join(this.#paths.units, `${unit}.d`, name);
  }

  #write(unit: string): void {
    const file = this.#file(unit);
    this.#change(unit, () => {
      makeOpenFolder(dirname(file));
      writeFileSync(`${file}.new`, dropInText(unit, !this.isUnordered(unit)));
      // Everybody may read a unit.
      chmodSync(`${file}.new`, 0o644);
      renameSync(`${file}.new`, file);
    });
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
    this.#log.write("warning", `${what}; continuing anyway: ${(error as Error).message}`);
  }
}

/** By the unit's kind. A persistent timer would take the runs on other nodes for missed, and repeat one after each move. */
const SETTINGS: Readonly<Record<string, string>> = {
  service: "\n[Service]\nRestart=no\nRestartForceExitStatus=\n",
  timer: "\n[Timer]\nPersistent=no\n",
};

function dropInText(unit: string, ordered: boolean): string {
  const at = unit.lastIndexOf(".");
  const order = ordered ? `Before=${TARGET}\n` : "";
  return `[Unit]\nDescription=Cluster Controlled ${unit.slice(0, at)}\n${order}${SETTINGS[unit.slice(at + 1)] ?? ""}`;
}
