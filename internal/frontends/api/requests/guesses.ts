import { Limits } from "../../../foundations/base/mod.ts";
import { Problem } from "../../../reports/status/mod.ts";

const MINUTE_MS = 60_000;
const MOST_ADDRESSES = 10_000;

/** Slows wrong passwords down by address; by user, a stranger could lock the administrator out. */
export class Guesses {
  readonly #counts = new Map<string, { sinceMs: number; wrong: number }>();

  async attempt(address: string, nowMs: number, check: () => Promise<boolean>): Promise<boolean> {
    const known = this.#counts.get(address);
    const count =
      known && Math.abs(nowMs - known.sinceMs) < MINUTE_MS ? known : { sinceMs: nowMs, wrong: 0 };
    if (count.wrong >= Limits.pcsdWrongPasswords) {
      throw new Problem(
        429,
        "access",
        "Too many failed log-ins from this address",
        "Try again in a minute.",
      );
    }
    this.#counts.set(address, count);
    if (this.#counts.size > MOST_ADDRESSES) this.#counts.delete(this.#counts.keys().next().value!);
    // Counted beforehand, or many at once would all pass.
    count.wrong += 1;
    const right = await check().catch((error) => {
      count.wrong -= 1;
      throw error;
    });
    if (right) count.wrong -= 1;
    return right;
  }
}
