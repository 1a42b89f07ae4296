import { z } from "zod";
import type { RingQuorum } from "../../foundations/ports/mod.ts";
import { type Element, parseXml, printXml } from "../../foundations/xml/mod.ts";
import { type CibChange, findNodeState, isExcused, recalledChanges } from "../controller/mod.ts";
import type { Notes } from "./journal.ts";
import type { Parts } from "./parts.ts";

/**
 * Keeps the states of peers that have no engine for a good reason. The CIB's status ends with the last
 * engine, and the next one would fence them as never seen.
 */
export class AbsentPeers {
  readonly #parts: Parts;
  /** Each node_state as XML, by node id. */
  readonly #states: Notes<string>;
  /** The ring in which they were last true. */
  readonly #ring: Notes<string>;
  readonly #noted = new Map<string, Element | null>();
  #notedQuorum: RingQuorum | null = null;
  /** Until then the journal knows more than the CIB. */
  #recalled = false;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#states = parts.journal.topic("peer", z.string());
    this.#ring = parts.journal.topic("ring", z.string());
  }

  /** Before this engine's first join, for which the DC waits. */
  recall(): void {
    const { changes, leadership, membership } = this.#parts;
    const { quorum } = membership;
    const wanted = leadership.isDc && quorum !== null ? this.#missing(quorum) : [];
    this.#recalled = wanted.length === 0;
    if (this.#recalled) return;
    changes.own("state", wanted, null, () => {
      this.#recalled = true;
    });
  }

  /** Brings the journal up to date. */
  note(): void {
    const { cib, membership, names } = this.#parts;
    const { quorum } = membership;
    if (!this.#recalled || quorum === null) return;
    for (const { uuid, nodeId } of names.configured) {
      const state = findNodeState(cib, uuid);
      const excused = state !== null && isExcused(state, this.#hasEngine(nodeId)) ? state : null;
      if (excused === this.#noted.get(uuid)) continue;
      this.#noted.set(uuid, excused);
      this.#states.set(uuid, excused && printXml(excused));
    }
    if (quorum !== this.#notedQuorum) this.#ring.set("id", ringName(quorum));
    this.#notedQuorum = quorum;
  }

  #missing(quorum: RingQuorum): CibChange[] {
    const { cib, names, nowMs } = this.#parts;
    const sameRing = this.#ring.inherited.get("id") === ringName(quorum);
    return names.configured.flatMap((node) => {
      const known = this.#hasEngine(node.nodeId) || findNodeState(cib, node.uuid) !== null;
      const state = parseXml(this.#states.inherited.get(node.uuid) ?? "");
      if (known || !state.ok) return [];
      const inRing = quorum.members.includes(node.nodeId);
      return recalledChanges(node, state.value, { sameRing, inRing, nowMs });
    });
  }

  #hasEngine(nodeId: number): boolean {
    return this.#parts.group.members.some((member) => member.nodeId === nodeId);
  }
}

function ringName({ ringId }: RingQuorum): string {
  return `${ringId.rep}.${ringId.seq}`;
}
