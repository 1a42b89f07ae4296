/** One watcher on simulated disks, in simulated time. */

import type { ClusterReport, Timeouts } from "../../../../internal/engine/sbd/mod.ts";
import {
  DEFAULT_TIMEOUTS,
  deliver,
  type Message,
  readSettings,
  Watcher,
  type WatcherSettings,
  type WatcherStatus,
} from "../../../../internal/engine/sbd/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { EventQueue } from "../../../simulator/world/event-queue.ts";
import { queueClock, SharedDisk } from "../../../simulator/world/shared-disks.ts";

export class Stage {
  readonly queue = new EventQueue(0);
  readonly clock = queueClock(this.queue);
  readonly disks: SharedDisk[];
  watcher!: Watcher;
  /** What the engine keeps reporting; `silentSinceMs` is when it last did. */
  cluster: (Partial<ClusterReport> & { silentSinceMs?: number }) | null = null;
  status: WatcherStatus | null = null;
  /** The timeout of a device that does not take the one asked for. */
  deviceTimeoutMs: number | null = null;
  /** What options of the command line set. */
  options: Partial<WatcherSettings> = {};
  armed = false;
  ready = false;
  feedings: number[] = [];
  reset: { action: string; atMs: number } | null = null;
  ended: { failure: string | null } | null = null;
  log: string[] = [];
  #life = 0;

  constructor(disks: number, timeouts: Timeouts | null = DEFAULT_TIMEOUTS) {
    this.disks = Array.from({ length: disks }, () => new SharedDisk(this.queue, timeouts));
  }

  /** Also ends the watcher that runs, as a crash would. */
  start(variables: Record<string, string> = {}): this {
    const life = ++this.#life;
    const devices = this.disks.map((_, at) => `/dev/d${at}`).join(";");
    const settings = readSettings({ SBD_DEVICE: devices, ...variables }, "node1");
    if (!settings.ok) throw new Error(settings.error);
    const timer = (delayMs: number, due: () => void) =>
      this.queue.after(delayMs, () => life === this.#life && due());
    this.ready = false;
    this.ended = null;
    this.watcher = new Watcher(
      { ...settings.value, ...this.options },
      {
        clock: { ...this.clock, timer },
        log: { write: (_, line) => this.log.push(line) },
        disk: (path) => this.disks[Number(path.at(-1))]!.port("node1"),
        clusterReport: () => this.#report(),
        arm: (timeoutMs) => {
          this.armed = true;
          return ok(this.deviceTimeoutMs ?? timeoutMs);
        },
        feed: () => this.feedings.push(this.queue.nowMs),
        disarm: () => (this.armed = false),
        reset: (action) => (this.reset = { action, atMs: this.queue.nowMs }),
        publish: (status) => (this.status = status),
        ready: () => (this.ready = true),
        ended: (failure) => (this.ended = { failure }),
      },
      this.status,
    );
    this.watcher.start();
    return this;
  }

  /** The machine boots: nothing is left of the last watcher. */
  boot(variables: Record<string, string> = {}): this {
    Object.assign(this, { status: null, reset: null, armed: false, cluster: null });
    return this.start(variables);
  }

  run(seconds: number): this {
    this.queue.runUntil(this.queue.nowMs + 1000 * seconds);
    return this;
  }

  /** node2 sends; the result is filled in when it is done. */
  send(message: Message, node = "node1", quorumLagMs = 0) {
    const result = { delivered: null as boolean | null, failures: [] as string[], atMs: 0 };
    const ports = this.disks.map(
      (disk, at) =>
        [
          `/dev/d${at}`,
          { disk: disk.port("node2"), clock: this.clock, requestLimitMs: 3000 },
        ] as const,
    );
    deliver({ node, message, sender: "node2", quorumLagMs }, new Map(ports), (done) =>
      Object.assign(result, done, { atMs: this.queue.nowMs }),
    );
    return result;
  }

  #report(): ClusterReport | null {
    if (this.cluster === null) return null;
    const atMs = this.cluster.silentSinceMs ?? this.queue.nowMs;
    const usual = { state: "well", required: false, replacesDisks: true, quorumLagMs: 0 } as const;
    return { ...usual, atMs, ...this.cluster };
  }
}
