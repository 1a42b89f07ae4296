import { aclEnabled, diffCib, isPrivileged } from "../../../foundations/cib/mod.ts";
import { Element, printXml, XPathLimitError } from "../../../foundations/xml/mod.ts";
import type { Parts } from "../parts.ts";
import type { Peer } from "../types.ts";
import { admit } from "./admit.ts";
import { historyEntries } from "./fencing.ts";
import { clusterInfo } from "./info.ts";
import type { WatchCall, WatchLine } from "./local.ts";
import { aclPeer, seenBy } from "./views.ts";

/** Filtering costs as much as the CIB is large: restricted watchers get changes gathered this long. */
const GATHER_MS = 250;
const NOTHING = new Element("cib");

/** The watchers of the CIB who have the same rights, and so get the same lines. */
interface Audience {
  peer: Peer;
  ids: Set<number>;
  shown: Element;
}

/** Connections that follow the cluster's state. Of the CIB each sees what a query would show it. */
export class Watchers {
  readonly #parts: Parts;
  readonly #watching = new Map<number, WatchCall>();
  readonly #audiences = new Map<string, Audience>();
  #gathering = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  add(id: number, what: unknown, from: Peer): void {
    const admitted = admit("watch", what, aclPeer(this.#parts.cib, from));
    if (!admitted.ok) return this.#parts.dropped(`a watch of ${from.user}`, admitted.error.message);
    const { call, peer } = admitted.value;
    this.#watching.set(id, call);
    if (call.cluster === true) this.cluster([id]);
    if (call.fencing === true) this.fencing([id]);
    if (call.cib !== true) return;
    const key = JSON.stringify([peer.user, peer.groups, peer.remote]);
    const audience = this.#audiences.get(key) ?? { peer, ids: new Set(), shown: this.#seen(peer) };
    this.#audiences.set(key, audience);
    this.#update(audience);
    audience.ids.add(id);
    this.#send([id], { type: "cib", xml: printXml(audience.shown) });
  }

  remove(id: number): void {
    this.#watching.delete(id);
    for (const [key, { ids }] of this.#audiences) {
      if (ids.delete(id) && ids.size === 0) this.#audiences.delete(key);
    }
  }

  changed(): void {
    const { cib, effects } = this.#parts;
    for (const audience of this.#audiences.values()) {
      if (isPrivileged(aclPeer(cib, audience.peer).user) || !aclEnabled(cib))
        this.#update(audience);
      else if (!this.#gathering) {
        this.#gathering = true;
        effects.setTimer("node:watchers", GATHER_MS);
      }
    }
  }

  gathered(): void {
    this.#gathering = false;
    for (const audience of this.#audiences.values()) this.#update(audience);
  }

  replaced(): void {
    for (const audience of this.#audiences.values()) {
      audience.shown = this.#seen(audience.peer);
      this.#send(audience.ids, { type: "cib", xml: printXml(audience.shown) });
    }
  }

  cluster(ids = this.#following("cluster")): void {
    if (ids.length > 0) this.#send(ids, { type: "cluster", info: clusterInfo(this.#parts) });
  }

  fencing(ids = this.#following("fencing")): void {
    if (ids.length > 0) this.#send(ids, { type: "fencing", entries: historyEntries(this.#parts) });
  }

  #update(audience: Audience): void {
    const before = audience.shown;
    audience.shown = this.#seen(audience.peer);
    const patch =
      before === audience.shown ? null : diffCib(before, audience.shown, { digest: false });
    if (patch !== null) this.#send(audience.ids, { type: "patch", xml: printXml(patch) });
  }

  #seen(peer: Peer): Element {
    const { cib } = this.#parts;
    try {
      return seenBy(cib, aclPeer(cib, peer)) ?? NOTHING;
    } catch (error) {
      // A permission that cannot be evaluated may be one that denies.
      if (error instanceof XPathLimitError) return NOTHING;
      throw error;
    }
  }

  #following(kind: keyof WatchCall): number[] {
    return [...this.#watching].flatMap(([id, what]) => (what[kind] === true ? [id] : []));
  }

  #send(ids: Iterable<number>, line: WatchLine): void {
    for (const id of ids) this.#parts.effects.emit({ type: "watch-line", id, line });
  }
}
