import { diffCib } from "../../cib/mod.ts";
import { type Element, printXml } from "../../xml/mod.ts";
import type { Parts } from "../parts.ts";
import { clusterInfo } from "./info.ts";
import type { WatchCall, WatchLine } from "./local.ts";

/** Connections that follow the cluster's state. */
export class Watchers {
  #watching = new Map<number, WatchCall>();
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  #send(id: number, line: WatchLine): void {
    this.#parts.effects.emit({ type: "watch-line", id, line });
  }

  add(id: number, what: WatchCall): void {
    this.#watching.set(id, what);
    if (what.cluster === true) this.#send(id, { type: "cluster", info: clusterInfo(this.#parts) });
    if (what.fencing === true)
      this.#send(id, { type: "fencing", entries: this.#parts.requests.history() });
    if (what.cib === true) this.#send(id, { type: "cib", xml: printXml(this.#parts.cib) });
  }

  remove(id: number): void {
    this.#watching.delete(id);
  }

  changed(before: Element, after: Element): void {
    if (!this.#any("cib")) return;
    const patch = diffCib(before, after, { digest: false });
    if (patch !== null) this.#all("cib", { type: "patch", xml: printXml(patch) });
  }

  replaced(): void {
    if (this.#any("cib")) this.#all("cib", { type: "cib", xml: printXml(this.#parts.cib) });
  }

  cluster(): void {
    this.#all("cluster", { type: "cluster", info: clusterInfo(this.#parts) });
  }

  fencing(): void {
    this.#all("fencing", { type: "fencing", entries: this.#parts.requests.history() });
  }

  #any(kind: keyof WatchCall): boolean {
    for (const what of this.#watching.values()) if (what[kind] === true) return true;
    return false;
  }

  #all(kind: keyof WatchCall, line: WatchLine): void {
    for (const [id, what] of this.#watching) if (what[kind] === true) this.#send(id, line);
  }
}
