import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { RunOutcome, ServiceNews, ServiceStep } from "../../engine/executor/mod.ts";
import { canonicalAddress, Ocf } from "../../foundations/base/mod.ts";
import type { Cancel } from "../../foundations/ports/mod.ts";
import { clock } from "../os/clock.ts";
import { rootPrefix, underRoot } from "../os/paths.ts";
import { whenProcessEnds } from "../os/process-end.ts";
import { startOf } from "../os/process-stat.ts";
import { watchAddresses } from "../sockets/address-changes.ts";
import { ownAddresses } from "../sockets/own-addresses.ts";
import {
  DaemonList,
  daemonsOf,
  endedInOrder,
  namedPidFiles,
  type Period,
  type PidFile,
  supervisorOf,
  usualPidFiles,
} from "./service-processes.ts";

const TICK_MS = 10;
/** A daemon may fork once more after its agent has ended. */
const LATE_FORK_MS = 500;
const MOST_PERIODS = 4;
/** Each watched process takes two file descriptors. */
const MOST_PROCESSES = { service: 8, all: 256 };
/** One search serves all services that wait, and the searches take at most a twentieth of the time. */
const SEARCH_PAUSE = { leastMs: 50, factor: 20 };
/** An address that is back within this time was only gone while its interface was set up again. */
const ADDRESS_GRACE_MS = 5_000;
const RUNNING: number[] = [Ocf.ok, Ocf.promoted, Ocf.degraded, Ocf.degradedPromoted];

interface Service {
  /** Of its start, and of later actions that may have restarted it. */
  periods: Period[];
  /** When the monitor began that has found it running, and with which parameters. */
  monitorTicks: number;
  parameters: [string, string][];
  /** unwatched: its next good monitor leads to a search. wanted: it waits for the next search. */
  state: "unwatched" | "wanted" | "watched";
  processes: Cancel[];
  /** When each of them started, by its pid, which may belong to another process later. */
  starts: Map<number, string | null>;
  /** Those among its parameters that this machine had at the search. */
  addresses: string[];
  /** Runs while one of them is gone. */
  addressTimer: Cancel | null;
}

/**
 * Reports when a process of a monitored service has crashed or its address stays gone, and when this
 * machine gains an address. The watch of a service begins with a monitor
 * that finds the service running, so it needs no start by this engine, and leaves other services alone.
 */
export class ServiceWatch {
  /** Keeps the periods for the next engine, one file for each service that has a process. */
  readonly #folder: string;
  readonly #onChange: (news: ServiceNews) => void;
  readonly #services = new Map<string, Service>();
  readonly #daemons = new DaemonList();
  #processCount = 0;
  #searching = false;
  #notBeforeMs = 0;
  readonly #stopAddresses = watchAddresses(() => this.#compareAddresses());
  #addresses = machineAddresses();

  constructor(folder: string, onChange: (news: ServiceNews) => void) {
    this.#folder = folder;
    this.#onChange = onChange;
  }

  /** An agent has ended. `startTicks`: when it began. */
  ran(
    { resource, kind }: ServiceStep,
    env: Record<string, string>,
    startTicks: number,
    { outcome, code, runMs }: RunOutcome,
  ): void {
    if (kind === "ends") return this.#forget(resource);
    const service = this.#services.get(resource) ?? this.#add(resource);
    if (kind === "changes") {
      this.#unwatch(service);
      const period: Period = [startTicks, startTicks + (runMs + LATE_FORK_MS) / TICK_MS];
      service.periods = [...service.periods, period].slice(-MOST_PERIODS);
    } else if (service.state === "unwatched" && outcome === "exited" && RUNNING.includes(code)) {
      service.state = "wanted";
      service.monitorTicks = startTicks;
      service.parameters = Object.entries(env).filter(([name]) => name.startsWith("OCF_RESKEY_"));
      this.#searchSoon();
    }
  }

  /** Kills the processes of a service that hangs, unless this is cancelled in time. */
  killAfter(resource: string, delayMs: number): Cancel {
    return clock.timer(delayMs, () => {
      for (const [pid, start] of this.#services.get(resource)?.starts ?? []) {
        try {
          if (start !== null && startOf(pid) === start) process.kill(pid, "SIGKILL");
        } catch {
          // It has just ended by itself.
        }
      }
    });
  }

  close(): void {
    for (const service of this.#services.values()) this.#unwatch(service);
    this.#stopAddresses();
  }

  #add(resource: string): Service {
    const periods = this.#storedPeriods(resource);
    const service: Service = {
      periods,
      monitorTicks: 0,
      parameters: [],
      state: "unwatched",
      processes: [],
      starts: new Map(),
      addresses: [],
      addressTimer: null,
    };
    this.#services.set(resource, service);
    return service;
  }

  #forget(resource: string): void {
    const service = this.#services.get(resource);
    if (service !== undefined) this.#unwatch(service);
    this.#services.delete(resource);
    this.#storePeriods(resource, []);
  }

  #unwatch(service: Service): void {
    for (const cancel of service.processes) cancel();
    this.#processCount -= service.processes.length;
    service.processes = [];
    service.addresses = [];
    clearAddressTimer(service);
    service.state = "unwatched";
  }

  #changed(resource: string, service: Service): void {
    this.#unwatch(service);
    this.#onChange({ type: "service-changed", resource });
  }

  #wanted(): [string, Service][] {
    return [...this.#services].filter(([, { state }]) => state === "wanted");
  }

  #searchSoon(): void {
    if (this.#searching) return;
    this.#searching = true;
    const delayMs = Math.max(SEARCH_PAUSE.leastMs, this.#notBeforeMs - clock.monotonicMs());
    clock.timer(delayMs, async () => {
      const wanted = this.#wanted();
      await this.#search(wanted).catch(() => {
        // Without /proc or a free descriptor, the monitors' intervals remain.
        for (const [, service] of wanted) service.state = "watched";
      });
      this.#searching = false;
      if (this.#wanted().length > 0) this.#searchSoon();
    });
  }

  async #search(wanted: [string, Service][]): Promise<void> {
    const begunMs = clock.monotonicMs();
    const listing = this.#daemons.read();
    this.#notBeforeMs = begunMs + SEARCH_PAUSE.factor * (clock.monotonicMs() - begunMs);
    const named = await Promise.all(wanted.map(([, each]) => namedPidFiles(each.parameters)));
    const daemons = await listing;
    const usual = await usualPidFiles(underRoot("/run"));
    for (const [at, [resource, service]] of wanted.entries()) {
      // Another action may have ended meanwhile.
      if (service.state !== "wanted") continue;
      this.#unwatch(service);
      service.state = "watched";
      const supervisors = named[at]!.map(({ pid }) => supervisorOf(pid));
      const pids = new Set([...supervisors, ...daemonsOf(resource, service, daemons)]);
      const pidFiles = [...named[at]!, ...usual.filter(({ pid }) => pids.has(pid))];
      this.#watchProcesses(resource, service, [...pids], pidFiles);
      service.addresses = service.parameters
        .map(([, value]) => canonicalAddress(value))
        .filter((value) => this.#addresses.has(value));
    }
  }

  #watchProcesses(resource: string, service: Service, pids: number[], pidFiles: PidFile[]): void {
    const ended = async (pid: number, status: number | null): Promise<void> => {
      const ownFiles = pidFiles.filter((file) => file.pid === pid);
      const inOrder = await endedInOrder(status, ownFiles.length > 0 ? ownFiles : pidFiles);
      if (service.processes !== processes) return;
      if (!inOrder) this.#changed(resource, service);
      // Its other processes stay watched, and the next search finds the successor of this one.
      else if (service.state === "watched") service.state = "unwatched";
    };
    const most = Math.min(MOST_PROCESSES.service, MOST_PROCESSES.all - this.#processCount);
    const processes = pids
      .slice(0, most)
      .flatMap((pid) => whenProcessEnds(pid, (status) => void ended(pid, status)) ?? []);
    service.processes = processes;
    service.starts = new Map(pids.slice(0, most).map((pid) => [pid, startOf(pid)]));
    this.#processCount += processes.length;
    if (processes.length > 0) this.#storePeriods(resource, service.periods);
  }

  #compareAddresses(): void {
    const before = this.#addresses;
    this.#addresses = machineAddresses();
    for (const [resource, service] of this.#services) {
      if (service.addresses.every((each) => this.#addresses.has(each))) clearAddressTimer(service);
      else
        service.addressTimer ??= clock.timer(ADDRESS_GRACE_MS, () =>
          this.#changed(resource, service),
        );
    }
    // The nodes of a sandbox share their addresses, so each would see the others' starts.
    if (rootPrefix() !== "") return;
    for (const address of this.#addresses.difference(before))
      this.#onChange({ type: "address-added", address });
  }

  #storePeriods(resource: string, periods: Period[]): void {
    const path = join(this.#folder, encodeURIComponent(resource));
    try {
      if (periods.length === 0) return rmSync(path, { force: true });
      mkdirSync(this.#folder, { recursive: true, mode: 0o750 });
      writeFileSync(path, periods.map((period) => `${period.join(" ")}\n`).join(""), {
        mode: 0o600,
      });
    } catch {
      // /run is full or gone: the next engine has the pid files and the environment to go by.
    }
  }

  #storedPeriods(resource: string): Period[] {
    try {
      const text = readFileSync(join(this.#folder, encodeURIComponent(resource)), "latin1");
      return [...text.matchAll(/^(\S+) (\S+)$/gm)].map(([, from, to]) => [
        Number(from),
        Number(to),
      ]);
    } catch {
      return [];
    }
  }
}

function machineAddresses(): Set<string> {
  return new Set(ownAddresses().map(canonicalAddress));
}

function clearAddressTimer(service: Service): void {
  service.addressTimer?.();
  service.addressTimer = null;
}
