import { z } from "zod";
import { Ocf } from "../../../foundations/base/mod.ts";
import {
  isConnection,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../../executor/mod.ts";
import type { Journal, Notes } from "../journal.ts";

/** For each action: the answer of a probe that cannot be trusted while its work goes on, and what counts instead. */
const DOUBTED = new Map<string, { found: number; counts: number }>([
  ["start", { found: Ocf.notRunning, counts: Ocf.error }],
  ["migrate_from", { found: Ocf.notRunning, counts: Ocf.error }],
  ["stop", { found: Ocf.notRunning, counts: Ocf.error }],
  ["promote", { found: Ocf.ok, counts: Ocf.failedPromoted }],
]);

/** So long beyond its timeout the work may go on: systemd gives a job 90 s. */
const LINGER_MS = 120_000;

/** `untilMs` is by the machine's uptime. */
const underWay = z.object({ action: z.string(), untilMs: z.number() });
type UnderWay = z.infer<typeof underWay>;

/**
 * Operations that an engine's crash has cut off. Their agents are killed, but not what those handed to
 * a daemon or to systemd. As after a timeout, only a stop makes sure of the service.
 */
export class CutOffOperations {
  readonly #notes: Notes<UnderWay>;
  readonly #uptimeMs: () => number;
  /** By resource, until it is probed. */
  readonly #inherited: Map<string, UnderWay>;
  /** Their stop only tidies up. In doubt here, they would count as running twice. */
  readonly #migratedAway = new Set<string>();

  constructor(journal: Journal, uptimeMs: () => number) {
    this.#notes = journal.topic("under-way", underWay);
    this.#uptimeMs = uptimeMs;
    this.#inherited = new Map(this.#notes.inherited);
  }

  begin(request: OperationRequest): void {
    if (!isNoted(request)) return;
    const { resource, action, startDelayMs, timeoutMs } = request;
    this.#inherited.delete(resource);
    if (this.#migratedAway.delete(resource) && action === "stop") return;
    const untilMs = this.#uptimeMs() + startDelayMs + timeoutMs + LINGER_MS;
    this.#notes.set(resource, { action, untilMs });
  }

  /** The result as it is to be recorded. */
  end(result: OperationResult): OperationResult {
    const { request, status, rc } = result;
    const { resource } = request;
    // One that timed out was cut off too, and a crash would forget that its stop is due.
    const awaitsStop = status === OpStatus.TIMEOUT && request.action !== "stop";
    if (isNoted(request) && !awaitsStop) this.#notes.set(resource, null);
    if (request.action === "migrate_to" && status === OpStatus.DONE && rc === Ocf.ok)
      this.#migratedAway.add(resource);
    const cutOff = this.#inherited.get(resource);
    if (cutOff === undefined || request.action !== "monitor") return result;
    this.#inherited.delete(resource);
    const { action, untilMs } = cutOff;
    // Later the probe is right, and the service may have been running elsewhere for long.
    const doubted = this.#uptimeMs() < untilMs ? DOUBTED.get(action) : undefined;
    // The note stays until the stop: this engine may crash too.
    if (status === OpStatus.DONE && rc === doubted?.found) {
      const exitReason = `Its ${action} was interrupted by a crash of pacemakerd, and may still be running`;
      return { ...result, rc: doubted.counts, exitReason, onFail: "restart" };
    }
    this.#notes.set(resource, null);
    return result;
  }
}

/** A unit's probe waits for its job; fence devices and connections end with their engine. */
function isNoted({ action, agent }: OperationRequest): boolean {
  const endsWell = agent.class === "systemd" || agent.class === "stonith" || isConnection(agent);
  return DOUBTED.has(action) && !endsWell;
}
