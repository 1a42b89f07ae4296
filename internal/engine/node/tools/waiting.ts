import { ExitCode, Limits } from "../../../foundations/base/mod.ts";
import type { Parts } from "../parts.ts";
import { type Asked, DONE, failed, NOT_CONNECTED, tooMany } from "./asked.ts";
import type { LocalAnswer } from "./local.ts";

/** How long an answer of another node is awaited. */
export const PEER_TIMEOUT_MS = 30_000;
const TIMED_OUT = failed({ code: ExitCode.TIMEOUT, message: "Timer expired", legacy: -62 });

interface Wait {
  timeoutMs?: number;
  /** The nodes whose answers are due; absent: the first answer ends it. */
  from?: string[];
  /** It waits for the DC to have nothing left to do. */
  idle?: boolean;
  /** Requests with the same key share the work that is under way. */
  key?: string;
  /** Called when all went well, whether or not the tool is still there. */
  succeeded?: () => void;
}

interface Entry extends Wait {
  user: string;
  askers: Set<Asked>;
}

/** Requests that wait for other nodes or for the fencer, each under a token that is also its timer. */
export class Waiting {
  readonly #parts: Parts;
  readonly #entries = new Map<string, Entry>();
  #counter = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** `begin` starts the work whose end {@link arrived} tells of. */
  add(asked: Asked, wait: Wait, begin: (token: string) => void): void {
    const { effects, options } = this.#parts;
    const { user } = asked.peer;
    let own = 0;
    for (const [token, entry] of this.#entries) {
      if (wait.key !== undefined && entry.key === wait.key) return this.#join(token, entry, asked);
      if (entry.user === user) own += 1;
    }
    if (own >= Limits.waitingRequests) return asked.answer(tooMany("requests"));
    this.#counter += 1;
    // Other nodes may still answer what an earlier engine of this node has asked.
    const token = `wait:${options.nodeName}:${options.startedAt.wallMs}:${this.#counter}`;
    const entry = { ...wait, user, askers: new Set<Asked>() };
    this.#entries.set(token, entry);
    this.#join(token, entry, asked);
    effects.setTimer(token, wait.timeoutMs ?? PEER_TIMEOUT_MS);
    begin(token);
  }

  #join(token: string, entry: Entry, asked: Asked): void {
    entry.askers.add(asked);
    asked.onGone = () => {
      entry.askers.delete(asked);
      // Other work goes on without its tool, and counts until it ends.
      if (entry.idle === true) this.#end(token, DONE);
    };
  }

  arrived(token: string, answer: LocalAnswer, from: string | null = null): void {
    const entry = this.#entries.get(token);
    if (entry === undefined) return;
    entry.from = entry.from?.filter((node) => node !== from) ?? [];
    if (entry.from.length === 0 || !answer.ok) this.#end(token, answer);
  }

  #end(token: string, answer: LocalAnswer): void {
    const entry = this.#entries.get(token);
    if (entry === undefined) return;
    this.#entries.delete(token);
    this.#parts.effects.clearTimer(token);
    for (const asked of entry.askers) asked.answer(answer);
    if (answer.ok) entry.succeeded?.();
  }

  /** The DC changed: it does not know who waits. */
  askIdleAgain(): void {
    for (const [token, { idle }] of this.#entries) {
      if (idle === true) this.#parts.effects.send({ kind: "wait-idle", token });
    }
  }

  /** An engine went away: what it was to confirm can no more be otherwise there. */
  lost(node: string): void {
    for (const [token, { from }] of this.#entries) {
      if (from?.includes(node) === true) this.arrived(token, DONE, node);
    }
  }

  timedOut(token: string): void {
    this.#end(token, TIMED_OUT);
  }

  /** The ring is gone: nothing that was asked of others will be answered. */
  disconnected(): void {
    for (const token of this.#entries.keys()) this.#end(token, NOT_CONNECTED);
  }
}
