import { z } from "zod";
import { DiskStatus } from "../sbd/mod.ts";
import type { Parts } from "./parts.ts";

/** A private node attribute: every engine holds it, and a change of it moves no resource. */
export const SBD_ATTRIBUTE = "#sbd-disks";
/** Latencies are renewed this often; a change of state is told at once. */
const RENEW_MS = 15_000;

const Disks = z.array(DiskStatus).nullable();

/** The disks as that node's watcher sees them; null if the watcher has ended. */
export function readSbdAttribute(value: string): DiskStatus[] | null {
  try {
    return Disks.parse(JSON.parse(value));
  } catch {
    return [];
  }
}

/** Tells all members how this node's SBD watcher sees its disks. */
export class SbdAttribute {
  readonly #parts: Parts;
  #states = "";
  #toldMs = Number.NEGATIVE_INFINITY;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  update(disks: DiskStatus[] | null): void {
    const { attributes, group, leaving, now } = this.#parts;
    if (!group.synced || leaving.exited) return;
    const states = JSON.stringify(disks?.map(({ state }) => state) ?? null);
    if (states === this.#states && now.monotonicMs - this.#toldMs < RENEW_MS) return;
    this.#states = states;
    this.#toldMs = now.monotonicMs;
    attributes.request({ name: SBD_ATTRIBUTE, value: JSON.stringify(disks), private: true });
  }
}
