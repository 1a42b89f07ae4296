import type { RunOutcome } from "../../executor/mod.ts";
import { connectionLost, type LinkRun, type RemoteLink, succeeded } from "./link.ts";
import type { RemoteOutput } from "./output.ts";

const RETRY_MS = 1_000;
const TICK_MS = 1_000;
/** The shortest silence after which a connection counts as lost. */
const SILENCE_MS = 6_000;
/** TCP doubles its pauses, so the silence can last twice as long as the cut. */
const BACKOFF = 2;
/** The least time that an engine which was started again has to find the connection of the one before. */
const TAKE_OVER_MS = 15_000;
/** How long a tool's request waits for a sign of life. */
const ANSWER_MS = 10_000;

export interface LifecycleOptions {
  nodeName: string;
  monotonicMs(): number;
  /** A monitor watches the connection, or an action waits for its node. */
  isAwaited(link: RemoteLink): boolean;
  /** A guest may be suspended, or out of this host's reach, while its machine migrates. */
  isMigrating(link: RemoteLink): boolean;
  /** Once a second while it is up. */
  tick(link: RemoteLink): void;
  /** Nothing comes over this connection any more: forget what waits for it. */
  dropped(link: RemoteLink): void;
  /** It was up and is no longer, or could not be had in time. */
  lost(link: RemoteLink): void;
  /** It could not be made in the time its start had. */
  abandoned(link: RemoteLink): void;
}

/**
 * How a connection comes and goes: attempts, pings, loss, and the operations on it that wait for one
 * of these. It knows nothing of what is sent over it beside greetings and pings.
 */
export class RemoteLifecycle {
  readonly #options: LifecycleOptions;
  readonly #output: RemoteOutput;
  #counter = 0;

  constructor(options: LifecycleOptions, output: RemoteOutput) {
    this.#options = options;
    this.#output = output;
  }

  connect(link: RemoteLink): void {
    this.#counter += 1;
    link.id = `${link.name}#${this.#counter}`;
    link.phase = "connecting";
    this.#output.connect(link);
  }

  /** Makes a connection that an engine before this one held. */
  takeOver(link: RemoteLink): void {
    this.#output.setTimer(`takeover:${link.name}`, TAKE_OVER_MS);
    link.resuming = true;
    link.silentSinceMs = this.#options.monotonicMs();
    this.connect(link);
  }

  opened(link: RemoteLink, notFenced: boolean, promised: boolean): void {
    const { nodeName: from } = this.#options;
    this.#output.tell(link, {
      kind: "hello",
      remote: link.name,
      from,
      fresh: link.fresh,
      ...(notFenced && { notFenced }),
      leases: true,
      ...(promised && { promised }),
    });
  }

  welcome(link: RemoteLink): void {
    if (link.phase !== "connecting") return;
    link.phase = "up";
    link.resuming = false;
    link.obstacle = "";
    this.#output.clearTimer(`takeover:${link.name}`);
    this.#output.record({ kind: "remote-connected", node: link.name });
    link.fresh = false;
    this.#succeed(link, ({ operation }) => operation !== "monitor");
    this.#output.setTimer(`tick:${link.name}`, TICK_MS);
    this.ping(link);
  }

  /**
   * Only for a monitor, an action or a refresh. Whatever falls into a cut has TCP pause for up
   * to two minutes, and the next monitor would wait behind it.
   */
  ping(link: RemoteLink, monitor = false): void {
    link.asked += 1;
    link.silentSinceMs ??= this.#options.monotonicMs();
    this.#output.tell(link, { kind: "ping", number: link.asked, monitor });
  }

  /** The remote node answers, so its connection is well. */
  pong(link: RemoteLink, number: number): void {
    if (number === link.asked) link.silentSinceMs = null;
    this.#succeed(
      link,
      ({ operation, afterPing }) =>
        (operation === "monitor" || operation === "ping") && number > afterPing,
    );
  }

  /** Something came over the connection. */
  heard(link: RemoteLink): void {
    link.quietMs = 0;
    if (link.silentSinceMs !== null) link.silentSinceMs = this.#options.monotonicMs();
  }

  closed(link: RemoteLink, reason: string): void {
    if (link.phase === "up") {
      this.lost(link, reason);
      return;
    }
    if (link.phase === "lost") return;
    this.#output.hindered(link, reason);
    link.session = null;
    link.phase = "waiting";
    link.attemptsLeft -= 1;
    if (link.attemptsLeft > 0) this.#output.setTimer(`retry:${link.name}`, RETRY_MS);
    else for (const run of link.runs.keys()) this.#timedOut(link, run);
  }

  /** The node may be dead or alive: its connection's monitor fails, and the cluster decides. */
  lost(link: RemoteLink, reason: string, silentMs?: number): void {
    if (link.handedOver)
      this.#output.log("info", `Released the connection to remote node ${link.name}: ${reason}`);
    else this.#output.record({ kind: "remote-lost", node: link.name, reason, silentMs });
    link.phase = "lost";
    // First, so that a stop can call off the monitor that would fail.
    this.#options.lost(link);
    this.drop(link, true);
  }

  /** `discards`: orders that are stuck in the network would hit what the next driver has started. */
  drop(link: RemoteLink, discards = false): void {
    link.phase = "lost";
    link.resuming = false;
    for (const what of ["retry", "tick", "takeover"]) {
      this.#output.clearTimer(`${what}:${link.name}`);
    }
    this.#output.close(link, discards);
    link.id = "";
    link.session = null;
    this.#options.dropped(link);
  }

  /** Its history is to be forgotten, which a failure of what waits would outlast. */
  giveUp(link: RemoteLink): void {
    this.#succeed(link, ({ operation }) => operation !== "ping");
    this.drop(link, true);
  }

  // --- Operations that wait for the connection ------------------------------------------------

  wait(
    link: RemoteLink,
    run: string,
    operation: LinkRun["operation"],
    timeoutMs: number,
    done: (outcome: RunOutcome) => void,
  ): void {
    link.runs.set(run, { operation, afterPing: link.asked, done });
    this.#output.setTimer(`run:${link.name}:${run}`, timeoutMs);
  }

  /** A node can be silent for long before its connection counts as lost. */
  askAlive(link: RemoteLink, done: (answers: boolean) => void): void {
    this.wait(link, `ping-${link.asked}`, "ping", ANSWER_MS, (outcome) =>
      done(outcome === succeeded),
    );
    this.ping(link);
  }

  /** The executor has cancelled them, and reads no result. */
  endMonitors(link: RemoteLink): void {
    this.#succeed(link, ({ operation }) => operation === "monitor");
  }

  /** All that wait hear that there is no connection. */
  failWaiting(link: RemoteLink): void {
    for (const [run, { done }] of link.runs) {
      this.#output.clearTimer(`run:${link.name}:${run}`);
      done(connectionLost);
    }
    link.runs.clear();
  }

  #succeed(link: RemoteLink, which: (waiting: LinkRun) => boolean): void {
    for (const [run, waiting] of Array.from(link.runs)) {
      if (!which(waiting)) continue;
      link.runs.delete(run);
      this.#output.clearTimer(`run:${link.name}:${run}`);
      if (waiting.operation !== "ping") link.overdue = false;
      waiting.done(succeeded);
    }
  }

  /** `what` and `run` as they stand in the timer's id. */
  timer(link: RemoteLink, what: string | undefined, run: string): void {
    switch (what) {
      case "retry":
        this.connect(link);
        return;
      case "tick":
        if (link.phase === "up") this.#tick(link);
        return;
      case "takeover":
        if (link.phase !== "up") this.#takeOverDue(link);
        return;
      case "run":
        this.#timedOut(link, run);
        return;
    }
  }

  /** The node may be away for as long as if the connection had stayed. */
  #takeOverDue(link: RemoteLink): void {
    this.#excuseSilence(link, link.missedAction);
    if (this.#silentMs(link) < link.patienceMs)
      this.#output.setTimer(`takeover:${link.name}`, TICK_MS);
    else this.lost(link, "it could not be taken over in time");
  }

  #tick(link: RemoteLink): void {
    this.#excuseSilence(link, false);
    if (this.#silentMs(link) >= Math.max(SILENCE_MS, BACKOFF * link.patienceMs))
      return this.#lostInSilence(link);
    const quietMs = link.quietMs;
    if (quietMs >= link.mostQuietMs && !link.handedOver && this.#options.isAwaited(link))
      return this.lost(link, `it asked for no lease for ${quietMs / 1000} s`, quietMs);
    link.quietMs += TICK_MS;
    this.#output.setTimer(`tick:${link.name}`, TICK_MS);
    this.#options.tick(link);
  }

  /** A guest that is paused in maintenance would be restarted afterwards. */
  #excuseSilence(link: RemoteLink, missedAction: boolean): void {
    if (link.silentSinceMs === null) return;
    const awaited = missedAction || this.#options.isAwaited(link);
    if (!awaited || this.#options.isMigrating(link)) this.heard(link);
  }

  #silentMs({ silentSinceMs }: RemoteLink): number {
    return silentSinceMs === null ? 0 : this.#options.monotonicMs() - silentSinceMs;
  }

  #lostInSilence(link: RemoteLink): void {
    const silentMs = this.#silentMs(link);
    this.lost(link, `it kept silent for ${Math.round(silentMs / 1000)} s`, silentMs);
  }

  #timedOut(link: RemoteLink, run: string): void {
    const waiting = link.runs.get(run);
    if (waiting === undefined) return;
    if (waiting.operation === "ping") {
      link.runs.delete(run);
      return waiting.done(connectionLost);
    }
    // Left open, the connection would hold up what waits for it, and its end would be a second failure.
    const silent = link.phase === "up" && this.#silentMs(link) >= SILENCE_MS;
    if (silent && !this.#options.isMigrating(link)) return this.#lostInSilence(link);
    link.runs.delete(run);
    if (waiting.operation === "monitor" && this.#options.isMigrating(link)) {
      waiting.done(succeeded);
      return;
    }
    if (waiting.operation === "monitor") link.overdue = true;
    else {
      this.drop(link);
      this.#options.abandoned(link);
    }
    const { host, port } = link.address;
    const error = `Timed out connecting to ${host} port ${port}${link.obstacle && `: ${link.obstacle}`}`;
    waiting.done({ ...succeeded, outcome: "timeout", error });
  }
}
