import { Refusal } from "./route.ts";

interface Line {
  running: number;
  /** Running, waiting, and those that have given up their place and not yet ended. */
  admitted: number;
  waiting: (() => void)[];
}

/** A few at a time for each key, a short queue, then 503. */
export class Turns {
  readonly #lines = new Map<string, Line>();
  readonly #what: string;
  readonly #limit: { running: number; waiting: number };
  readonly #turnMs: number | null;

  /** Work that lasts longer than `turnMs` goes on, but lets the next begin. */
  constructor(
    what: string,
    limit: { running: number; waiting: number },
    turnMs: number | null = null,
  ) {
    this.#what = what;
    this.#limit = limit;
    this.#turnMs = turnMs;
  }

  /** Whether any work of this key runs or waits. */
  busy(key: string): boolean {
    return this.#lines.has(key);
  }

  async take<T>(key: string, work: () => Promise<T>): Promise<T> {
    const line = this.#lines.get(key) ?? { running: 0, admitted: 0, waiting: [] };
    if (line.admitted >= this.#limit.running + this.#limit.waiting) {
      throw new Refusal(`Too many ${this.#what} at a time, try again in a moment`, 503);
    }
    this.#lines.set(key, line);
    line.admitted += 1;
    if (line.running < this.#limit.running) line.running += 1;
    else await new Promise<void>((begin) => line.waiting.push(begin));
    const turn = Promise.withResolvers<void>();
    void turn.promise.then(() => passOn(line));
    const timer = this.#turnMs === null ? undefined : setTimeout(turn.resolve, this.#turnMs);
    try {
      return await work();
    } finally {
      clearTimeout(timer);
      turn.resolve();
      line.admitted -= 1;
      if (line.admitted === 0) this.#lines.delete(key);
    }
  }
}

function passOn(line: Line): void {
  const next = line.waiting.shift();
  if (next === undefined) line.running -= 1;
  else next();
}
