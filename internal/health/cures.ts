import type { AvoidMark } from "../cib/mod.ts";
import type { Miss } from "../events/mod.ts";
import type { Report } from "./report.ts";

/** The first pause before a service that hangs again is restarted again. It doubles each time. */
const HANG_PAUSE_MS = { first: 15_000, longest: 3_600_000 };

/**
 * Which cures are left for a service: a restart, a move, and the move back if that did not help either.
 * Each node follows the moves by the marks of all nodes.
 */
export class Cures {
  /** unproven: the check has never passed. fresh: no move has been tried since it last did for a while. */
  #stage: "unproven" | "fresh" | "moved" | "returned" = "unproven";
  #newest: (AvoidMark & { node: string }) | undefined;
  #hasPassedHere = false;
  /** The member on which the check has passed last. */
  #lastWell: string | undefined;
  /** Why the service was restarted here. */
  restartedFor: Miss | undefined;
  /** A further restart of a service that hangs has to wait until then. */
  hangAtMs = -Infinity;
  #hangPauseMs = HANG_PAUSE_MS.first;

  get isProven(): boolean {
    return this.#stage !== "unproven";
  }

  passed(isHere: boolean): void {
    if (!this.isProven) this.#stage = "fresh";
    this.#hasPassedHere ||= isHere;
  }

  /** The service is well again. */
  renew(): void {
    if (this.isProven) this.#stage = "fresh";
    this.restartedFor = undefined;
    this.hangAtMs = -Infinity;
    this.#hangPauseMs = HANG_PAUSE_MS.first;
  }

  heard(reports: ReadonlyMap<string, Report>): void {
    if (!reports.has(this.#lastWell ?? "")) this.#lastWell = undefined;
    for (const [node, { state }] of reports) if (state === "passing") this.#lastWell = node;
  }

  follow(marks: ReadonlyMap<string, AvoidMark>): void {
    for (const [node, mark] of marks) {
      if (mark.serial <= (this.#newest?.serial ?? 0)) continue;
      this.#newest = { ...mark, node };
      if (this.isProven) this.#stage = mark.backTo === undefined ? "moved" : "returned";
    }
  }

  /** Uses up the restart, if it is left. */
  takeRestart(miss: Miss): boolean {
    if (this.#stage !== "fresh" || !this.#hasPassedHere || this.restartedFor) return false;
    this.restartedFor = miss;
    return true;
  }

  /** Uses up the next move, and returns the mark that asks for it. */
  takeMove(self: string): AvoidMark | null {
    const serial = (this.#newest?.serial ?? 0) + 1;
    const home = (this.#lastWell ?? self) === self ? this.#newest?.node : this.#lastWell;
    const backTo = this.#stage === "moved" ? home : undefined;
    if (this.#stage !== "fresh" && (backTo ?? self) === self) return null;
    this.follow(new Map([[self, { serial, backTo }]]));
    return { serial, backTo };
  }

  takeHangRestart(nowMs: number): void {
    this.hangAtMs = nowMs + this.#hangPauseMs;
    this.#hangPauseMs = Math.min(2 * this.#hangPauseMs, HANG_PAUSE_MS.longest);
  }
}
