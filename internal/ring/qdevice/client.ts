/** corosync-qdevice: tells the arbitrator of this node's ring, and casts its vote in that ring. */
import { Limits } from "../../foundations/base/mod.ts";
import { DEVICE_CANNOT_VOTE, type DeviceSettings } from "../../foundations/corosync-conf/mod.ts";
import type { Cancel, Random } from "../../foundations/ports/mod.ts";
import { Connection, type ConnectionPorts } from "./connection.ts";
import { type HeuristicsPorts, type HeuristicsResults, HeuristicsRunner } from "./heuristics.ts";
import type { Message } from "./protocol.ts";
import { isSameRing, type Poll, type RingView } from "./types.ts";

/**
 * The vote is a lease: it ends so many heartbeats after the last answered echo was sent. An arbitrator
 * gives it to others only after 1.5 heartbeats of silence, so two sides never have it together.
 */
const LEASE_HEARTBEATS = 1.4;
/** A ring that waits for the vote goes on without it when an echo takes this part of a heartbeat. */
const PATIENCE_HEARTBEATS = 0.4;
/** While nodes are missing, quorum may rest on the lease, so it is renewed more often. */
const URGENT_ECHOES_PER_HEARTBEAT = 8;
const RETRY_MS = { first: 100, longest: 2_000 };

export interface ClientPorts extends ConnectionPorts, HeuristicsPorts {
  random: Random;
  /** `done` is called later, when the ring has taken the poll. Polls stay in order. */
  poll(poll: Poll, done: () => void): void;
  /** Whether this node could run no service now, as in standby. */
  isIdle?(): boolean;
}

export interface ClientStatus {
  view: RingView;
  state: "connecting" | "connected" | "failed" | "disconnected";
  /** Why the last connection failed or ended; null while one stands. */
  problem: string | null;
  casts: boolean | null;
  tls: boolean;
  heuristics: HeuristicsResults;
  /** By the wall clock. */
  times: { poll?: number; connected?: number; echo?: number };
}

type TimerName = "poll" | "echo" | "patience" | "lease" | "retry";

/** It follows the settings that the ring runs on, so a reload needs no restart. */
export class DeviceClient {
  readonly #ports: ClientPorts;
  readonly #heuristics: HeuristicsRunner;
  readonly #timers = new Map<TimerName, Cancel>();
  readonly #times: ClientStatus["times"] = {};
  #view: RingView;
  #settings: DeviceSettings | null = null;
  #connection: Connection | null = null;
  #state: ClientStatus["state"] = "disconnected";
  #problem: string | null = null;
  #casts: boolean | null = false;
  /** The arbitrator has been told of the present ring. */
  #reported = false;
  /** It has not been told of that ring's quorum yet. */
  #quorumDue = false;
  /** This node reports failed heuristics for that ring, because it can run nothing. Any arbitrator understands that. */
  #yields = false;
  #leaseEndsMs = 0;
  /** The echo that is under way; no `seq` while the ring has yet to show that it runs. */
  #echo: { seq?: number; sentMs: number } | null = null;
  #unansweredPolls = 0;
  #retryMs = RETRY_MS.first;

  constructor(view: RingView, ports: ClientPorts) {
    this.#view = view;
    this.#ports = ports;
    this.#heuristics = new HeuristicsRunner(ports, (result) => {
      const heuristics = this.#yields ? "fail" : result;
      if (this.#reported) this.#connection?.request({ type: "heuristics-change", heuristics });
    });
    this.#configure();
  }

  get status(): ClientStatus {
    return {
      view: this.#view,
      state: this.#state,
      problem: this.#problem,
      casts: this.#casts,
      tls: this.#connection?.tls === true,
      heuristics: this.#heuristics.results,
      times: this.#times,
    };
  }

  update(view: RingView): void {
    const before = this.#view;
    this.#view = view;
    const differs = (key: keyof RingView): boolean =>
      JSON.stringify(view[key]) !== JSON.stringify(before[key]);
    if (differs("settings")) {
      this.#configure();
      return;
    }
    if (differs("configured") && this.#isConnected) this.#sendConfigured("config");
    if (differs("ring")) this.#ringChanged();
    else if (differs("quorate") && this.#reported) this.#sendQuorum();
    else if (differs("quorate") && !view.quorate && !this.#isConnected) this.#cast(false);
  }

  /** The caller detaches from the ring first, which takes the vote away. */
  stop(): void {
    for (const cancel of this.#timers.values()) cancel();
    this.#timers.clear();
    this.#heuristics.stop();
    this.#connection?.close();
    this.#connection = null;
    this.#settings = null;
    this.#reported = false;
    this.#echo = null;
    this.#state = "disconnected";
  }

  get #isConnected(): boolean {
    return this.#connection?.hasJoined === true;
  }

  get #nowMs(): number {
    return this.#ports.clock.monotonicMs();
  }

  #set(name: TimerName, delayMs: number, run: () => void): void {
    this.#clear(name);
    this.#timers.set(name, this.#ports.clock.timer(Math.max(0, delayMs), run));
  }

  #clear(...names: TimerName[]): void {
    for (const name of names) this.#timers.get(name)?.();
  }

  #configure(): void {
    const { settings } = this.#view;
    const { log } = this.#ports;
    this.#casts = false;
    this.#poll();
    this.stop();
    this.#problem = null;
    this.#retryMs = RETRY_MS.first;
    if (settings === null) log.write("notice", "corosync.conf has no quorum device: waiting");
    else if (!settings.ok) log.write("error", `${DEVICE_CANNOT_VOTE}: ${settings.error}`);
    else {
      this.#settings = settings.value;
      this.#connect(settings.value);
    }
  }

  /** Only a node whose ring runs may compete for the vote. */
  #connect(settings: DeviceSettings): void {
    this.#state = "connecting";
    this.#poll(() => {
      if (this.#settings !== settings) return;
      this.#connection = new Connection(settings, this.#view, this.#ports, {
        joined: (askedMs) => this.#joined(settings, askedMs),
        message: (message) => this.#handle(settings, message),
        lost: (reason) => this.#lost(settings, reason),
      });
    });
  }

  #joined(settings: DeviceSettings, askedMs: number): void {
    this.#ports.log.write("notice", `Connected to the arbitrator ${addressOf(settings)}`);
    this.#state = "connected";
    this.#problem = null;
    this.#times.connected = this.#ports.clock.wallMs();
    this.#sendConfigured("first-config");
    this.#renewLease(settings, askedMs);
    this.#heuristics.run(settings.heuristics, "connect", () => this.#report());
  }

  #lost(settings: DeviceSettings, reason: string): void {
    const { log, random } = this.#ports;
    const wasConnected = this.#state === "connected";
    const what = wasConnected ? "Lost the connection to" : "Cannot connect to";
    if (wasConnected || reason !== this.#problem)
      log.write("warning", `${what} the arbitrator ${addressOf(settings)}: ${reason}`);
    if (wasConnected && this.#casts !== null && this.#reported) this.#retryMs = RETRY_MS.first;
    this.#state = wasConnected ? "disconnected" : "failed";
    this.#problem = reason;
    this.#reported = false;
    this.#echo = null;
    this.#clear("echo", "patience", "lease");
    this.#heuristics.stop();
    this.#cast(this.#casts === true && this.#outlastsArbitrator);
    this.#connection?.close();
    this.#connection = null;
    const pauseMs = this.#retryMs / 2 + (random.uint32() % (this.#retryMs / 2));
    this.#retryMs = Math.min(2 * this.#retryMs, RETRY_MS.longest);
    this.#set("retry", pauseMs, () => this.#connect(settings));
  }

  /** With lms and wait_for_all no other partition can become quorate, so this one keeps the vote. */
  get #outlastsArbitrator(): boolean {
    const settings = this.#settings;
    return settings?.algorithm === "lms" && settings.waitForAll && this.#view.quorate;
  }

  #ringChanged(): void {
    const settings = this.#settings;
    this.#reported = false;
    if (settings === null || !this.#isConnected) {
      this.#cast(false);
      return;
    }
    this.#casts = null;
    if (this.#echo === null) this.#sendEcho(settings);
    else this.#limitPatience(settings);
    this.#heuristics.run(settings.heuristics, "membership", () => this.#report());
  }

  #sendConfigured(list: "first-config" | "config"): void {
    const nodes = this.#view.configured.map((nodeId) => ({ nodeId }));
    this.#connection?.request({ type: "node-list", list, nodes });
  }

  #report(): void {
    const { ring, members, configured } = this.#view;
    if (members.length === 0) return;
    const nodes = members.map((nodeId) => ({ nodeId }));
    // Beside other members, it would cast a vote against the services that they run.
    this.#yields = members.length === 1 && configured.length > 1 && this.#ports.isIdle?.() === true;
    if (this.#yields)
      this.#ports.log.write(
        "notice",
        "This node can run no services, so it asks the arbitrator to prefer other nodes",
      );
    const heuristics = this.#yields ? "fail" : this.#heuristics.results.latest;
    this.#reported = true;
    this.#connection?.request({ type: "node-list", list: "membership", ring, nodes, heuristics });
    // While the ring waits for the vote, its quorum is still that of the ring before.
    if (this.#casts === null) this.#quorumDue = true;
    else this.#sendQuorum();
  }

  /**
   * Sent for every ring, also if the quorum is as before. The original's lms may answer the list of
   * members by outdated lists, and corrects that only when it gets this one.
   */
  #sendQuorum(): void {
    this.#quorumDue = false;
    const { quorate, members } = this.#view;
    const nodes = members.map((nodeId) => ({ nodeId, state: "member" as const }));
    this.#connection?.request({ type: "node-list", list: "quorum", quorate, nodes });
  }

  #handle(settings: DeviceSettings, { type, seq, vote, ring }: Message): void {
    if (type === "echo-reply") {
      if (this.#echo?.seq === undefined || seq !== this.#echo.seq) return;
      this.#times.echo = this.#ports.clock.wallMs();
      this.#renewLease(settings, this.#echo.sentMs);
      return;
    }
    const counts = this.#reported && ring !== undefined && isSameRing(ring, this.#view.ring);
    if (counts && (vote === "ack" || vote === "nack")) {
      this.#cast(vote === "ack");
      if (this.#quorumDue) this.#sendQuorum();
    }
    if (type !== "vote-info") return;
    if (this.#unansweredPolls > Limits.qdevicePolls) {
      this.#lost(settings, "it sends votes faster than corosync accepts them");
      return;
    }
    // The arbitrator gives the vote to others on this reply, so the ring must have given it up.
    const connection = this.#connection;
    this.#poll(() => connection?.send({ type: "vote-info-reply", seq }));
  }

  #renewLease(settings: DeviceSettings, sentMs: number): void {
    const { heartbeatMs } = settings;
    const { members, configured } = this.#view;
    const isUrgent = this.#casts === null || members.length < configured.length;
    const pauseMs = isUrgent ? heartbeatMs / URGENT_ECHOES_PER_HEARTBEAT : heartbeatMs;
    const leaseMs = Math.round(LEASE_HEARTBEATS * heartbeatMs);
    this.#echo = null;
    this.#leaseEndsMs = sentMs + leaseMs;
    this.#clear("patience");
    this.#set("echo", sentMs + pauseMs - this.#nowMs, () => this.#sendEcho(settings));
    this.#set("lease", this.#leaseEndsMs - this.#nowMs, () =>
      this.#lost(settings, `no heartbeat has been answered for ${leaseMs} ms`),
    );
    this.#poll();
  }

  /** Only after the ring has answered: a node whose ring hangs must fall silent. */
  #sendEcho(settings: DeviceSettings): void {
    const echo: { seq?: number; sentMs: number } = { sentMs: this.#nowMs };
    this.#echo = echo;
    this.#clear("echo");
    this.#limitPatience(settings);
    this.#poll(() => {
      if (this.#echo === echo) echo.seq = this.#connection!.request({ type: "echo" });
    });
  }

  #limitPatience({ heartbeatMs }: DeviceSettings): void {
    if (this.#casts !== null) return;
    this.#set("patience", PATIENCE_HEARTBEATS * heartbeatMs, () => {
      if (this.#casts === null) this.#cast(false);
    });
  }

  #cast(casts: boolean): void {
    const { log } = this.#ports;
    const members = this.#view.members.join(", ");
    if (casts && this.#casts !== true)
      log.write("notice", `The quorum device votes for the partition of ${members}`);
    if (!casts && this.#casts !== false)
      log.write("warning", `The quorum device does not vote for the partition of ${members}`);
    this.#casts = casts;
    this.#poll();
  }

  #poll(done?: () => void): void {
    const timeoutMs = this.#settings?.timeoutMs ?? 0;
    const isLeased = this.#casts === true && !this.#outlastsArbitrator;
    const leaseMs = this.#isConnected ? this.#leaseEndsMs - this.#nowMs : 0;
    const validMs = isLeased ? Math.max(0, Math.min(timeoutMs, leaseMs)) : timeoutMs;
    const casts = this.#casts === true ? validMs > 0 : this.#casts;
    const connected = this.#state === "connected";
    this.#unansweredPolls += 1;
    this.#times.poll = this.#ports.clock.wallMs();
    this.#clear("poll");
    this.#ports.poll({ ring: this.#view.ring, casts, validMs, connected }, () => {
      this.#unansweredPolls -= 1;
      if (this.#settings !== null && this.#unansweredPolls === 0)
        this.#set("poll", this.#settings.timeoutMs / 2, () => this.#poll());
      done?.();
    });
  }
}

function addressOf({ host, port }: DeviceSettings): string {
  return `${host}:${port}`;
}
