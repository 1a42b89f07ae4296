import { NodeFlag } from "../wire/mod.ts";

/** All that {@link DeviceVote.flags} can hold. */
export const DEVICE_FLAGS: number =
  NodeFlag.deviceRegistered | NodeFlag.deviceAlive | NodeFlag.deviceCastVote;

/** What this node's corosync-qdevice has said. It exists while that daemon is registered. */
export class DeviceVote {
  /** It has polled lately. */
  alive = false;
  casts = false;
  /** It can reach its arbitrator. */
  connected = false;
  #expiresMs = Infinity;
  /** Until then a new ring waits for the device's decision; Infinity when none waits. */
  #awaitedUntilMs = Infinity;

  get flags(): number {
    return (
      NodeFlag.deviceRegistered |
      (this.alive ? NodeFlag.deviceAlive : 0) |
      (this.casts ? NodeFlag.deviceCastVote : 0)
    );
  }

  /** While true, {@link casts} is still the vote of the ring before. */
  get isAwaited(): boolean {
    return this.#awaitedUntilMs !== Infinity;
  }

  get nextTick(): number {
    return Math.min(this.#awaitedUntilMs, this.#expiresMs);
  }

  /** Rings that follow each other before any is counted share one deadline. */
  awaitUntil(deadlineMs: number): void {
    if (this.alive) this.#awaitedUntilMs = Math.min(this.#awaitedUntilMs, deadlineMs);
  }

  /** The ring goes on without the vote, until a poll brings it. */
  stopWaiting(): void {
    if (this.isAwaited) this.casts = false;
    this.#awaitedUntilMs = Infinity;
  }

  /** `casts` is null while the arbitrator has not decided. */
  poll(casts: boolean | null, connected: boolean, untilMs: number): void {
    this.alive = true;
    this.connected = connected;
    this.#expiresMs = untilMs;
    if (casts !== null) this.#awaitedUntilMs = Infinity;
    if (!this.isAwaited) this.casts = casts === true;
  }

  tick(nowMs: number): void {
    if (nowMs < this.nextTick) return;
    this.stopWaiting();
    if (nowMs < this.#expiresMs) return;
    this.#expiresMs = Infinity;
    this.alive = false;
    this.casts = false;
    this.connected = false;
  }
}
