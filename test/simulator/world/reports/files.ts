/** What a simulated machine would have on its disk for `muster status` and the alert to read. */
import type { NodeEffect } from "../../../../internal/engine/node/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import {
  type Facts,
  type NodeRecords,
  timelineFactsOf,
} from "../../../../internal/reports/timeline/mod.ts";
import type { Machine } from "../machine.ts";

export class Files {
  readonly #machine: Machine;
  readonly #events: NonNullable<NodeRecords["events"]> = [];

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  take(effect: NodeEffect): void {
    if (effect.type !== "log" || effect.event === undefined) return;
    const { now, engine } = this.#machine;
    this.#events.push({
      atMs: now.wallMs,
      upMs: now.monotonicMs,
      pid: engine?.pid ?? 0,
      event: effect.event,
    });
  }

  facts(): Facts {
    const { name: node, clockMs: nowMs, disk } = this.#machine;
    const clock = { nowMs, zone: [{ sinceMs: 0, offset: 0 }] };
    const cib = printXml(disk.read().cib);
    return timelineFactsOf(
      [{ node, cib, history: [], inputs: [], log: [], events: this.#events, clock }],
      nowMs,
    );
  }
}
