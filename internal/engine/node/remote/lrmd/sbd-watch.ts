import type { Element } from "../../../../foundations/xml/mod.ts";
import type { WatchdogVerdict } from "../session.ts";
import type { LrmdNews } from "./messages.ts";

/** The name under which sbd's watcher of Pacemaker signs on to the CIB. */
const WATCHER = "sbd:pcmk";
/** It tries to sign on once a second. */
const OVERDUE_MS = 60_000;

/**
 * Looks out for sbd among a remote node's tools. That it runs there proves nothing: until it has once
 * seen its node online in the CIB, it feeds the watchdog whatever happens.
 */
export class SbdWatch {
  #session: string | null = null;
  #seen = false;
  #waiting: { verdict: WatchdogVerdict; dueMs: number } | null = null;

  expect(verdict: WatchdogVerdict, nowMs: number): void {
    if (this.#seen) verdict.passed();
    else this.#waiting = { verdict, dueMs: nowMs + OVERDUE_MS };
  }

  /** It asks for signs of life only when it has read the CIB and follows it. */
  overhear(news: LrmdNews<"request">, xml: Element): void {
    if (this.#seen || news.lrmd_ipc_user !== "root") return;
    const request = xml.first("lrmd_ipc_msg")?.first();
    if (request?.get("cib_clientname") === WATCHER) this.#session = news.lrmd_ipc_session;
    if (news.lrmd_ipc_session !== this.#session || request?.get("cib_op") !== "noop") return;
    this.#seen = true;
    this.#waiting?.verdict.passed();
    this.#waiting = null;
  }

  tick(nowMs: number): void {
    if (this.#waiting === null || nowMs < this.#waiting.dueMs) return;
    this.#waiting.dueMs = Infinity;
    this.#waiting.verdict.overdue();
  }
}
