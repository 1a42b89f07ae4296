import { Ocf } from "../base/mod.ts";
import {
  isConnection,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../executor/mod.ts";
import type { Notes } from "./journal.ts";

/** For each action: the answer of a probe that cannot be trusted while its work goes on, and what counts instead. */
const DOUBTED = new Map<string, { found: number; counts: number }>([
  ["start", { found: Ocf.notRunning, counts: Ocf.error }],
  ["migrate_from", { found: Ocf.notRunning, counts: Ocf.error }],
  ["stop", { found: Ocf.notRunning, counts: Ocf.error }],
  ["promote", { found: Ocf.ok, counts: Ocf.failedPromoted }],
]);

/**
 * Operations that an engine's crash has cut off. Their agents are killed, but not what those handed to
 * a daemon or to systemd. As after a timeout, only a stop makes sure of the service.
 */
export class CutOffOperations {
  readonly #notes: Notes<string> | undefined;
  /** Actions by resource, until it is probed. */
  readonly #inherited: Map<string, string>;

  constructor(notes?: Notes<string>) {
    this.#notes = notes;
    this.#inherited = new Map(notes?.inherited);
  }

  begin(request: OperationRequest): void {
    if (!isNoted(request)) return;
    this.#inherited.delete(request.resource);
    this.#notes?.set(request.resource, request.action);
  }

  /** The result as it is to be recorded. */
  end(result: OperationResult): OperationResult {
    const { request, status, rc } = result;
    const { resource } = request;
    if (isNoted(request)) this.#notes?.set(resource, null);
    const action = this.#inherited.get(resource);
    if (action === undefined || request.action !== "monitor") return result;
    this.#inherited.delete(resource);
    const doubted = DOUBTED.get(action);
    // The note stays until the stop: this engine may crash too.
    if (status === OpStatus.DONE && rc === doubted?.found) {
      const exitReason = `Its ${action} was cut off by a crash of the engine, and may still go on`;
      return { ...result, rc: doubted.counts, exitReason };
    }
    this.#notes?.set(resource, null);
    return result;
  }
}

/** A unit's probe waits for its job; fence devices and connections end with their engine. */
function isNoted({ action, agent }: OperationRequest): boolean {
  const endsWell = agent.class === "systemd" || agent.class === "stonith" || isConnection(agent);
  return DOUBTED.has(action) && !endsWell;
}
