import { getU16 } from "../wire/mod.ts";

/** Above the numbers of Corosync's services and of their functions. */
const MOST = 8;

/** Messages by service and function. */
export class ServiceCounts {
  readonly #counts = new Float64Array(MOST * MOST);

  add(message: Uint8Array): void {
    const fn = getU16(message, 0);
    const service = getU16(message, 2);
    if (service < MOST && fn < MOST) this.#counts[service * MOST + fn]! += 1;
  }

  of(service: number, fn: number): number {
    return this.#counts[service * MOST + fn] ?? 0;
  }
}
