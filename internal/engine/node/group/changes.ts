import { localTime } from "../../../foundations/base/mod.ts";
import { type CibStamp, formatLastWritten } from "../../../foundations/cib/mod.ts";
import type { ChangeReason, CibChange, HistoryResult } from "../../controller/mod.ts";
import type { Parts } from "../parts.ts";
import type { DiscardedCib, Peer } from "../types.ts";
import { refusalBeforeSending } from "./admission.ts";
import type { Baseline } from "./baseline.ts";
import { changeRequests, type WireRequest } from "./messages.ts";
import type { ChangeDone } from "./outbox.ts";
import { withoutStatus } from "./replica.ts";

const PERSIST_RETRY_MS = 1_000;

/** Changes of the CIB on their way out: to the group, signed by who wants them, and to the disk. */
export class Changes {
  readonly #parts: Parts;
  /** As it was last written. */
  #baselineKept: Baseline | null;
  /** Until a write has succeeded that includes it. */
  #discarded: { copy: DiscardedCib; write: number | null } | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#baselineKept = parts.options.baseline;
  }

  /** What the node itself wants changed. */
  own(
    reason: ChangeReason,
    changes: CibChange[],
    result: HistoryResult | null,
    done: ChangeDone | null,
  ): void {
    const requests = changeRequests(changes, this.#stamp("hacluster", "hacluster"));
    const message = { kind: "change" as const, reason, requests, ...(result && { result }) };
    this.#parts.effects.emit({ type: "change", message, done });
  }

  /** The state of a remote node. No join says it again, so it waits for the members to agree. */
  ofRemote(changes: CibChange[], reason: "membership" | "state" = "membership"): void {
    const requests = changeRequests(changes, this.#stamp("hacluster", "hacluster"));
    const message = { kind: "change", reason, requests } as const;
    this.#parts.effects.emit({ type: "change", message, done: null, lasting: true });
  }

  /**
   * Calls back once this node has heard all that the ring has ordered until now, its own loss too.
   * It does not wait for the members to agree, which one slow engine can hold up.
   */
  catchUp(done: () => void): void {
    this.own("state", [], null, done);
  }

  ofClient(
    requests: WireRequest[],
    peer: Peer & { client?: string | undefined },
    done: ChangeDone,
  ): void {
    for (const request of requests) {
      const failure = refusalBeforeSending(this.#parts.cib, request);
      if (failure !== null) return done({ failure });
    }
    const stamp = this.#stamp(peer.client ?? peer.user, peer.user);
    const stamped = requests.map((request) => ({ ...request, stamp }));
    const message = { kind: "change", reason: "client", requests: stamped } as const;
    this.#parts.effects.emit({ type: "change", message, done });
  }

  #stamp(client: string, user: string): CibStamp {
    const { nowMs, options } = this.#parts;
    const lastWritten = formatLastWritten(
      nowMs,
      localTime(nowMs, options.timeZone).localOffset / 60,
    );
    return { origin: options.nodeName, client, user, lastWritten };
  }

  /** The next write keeps this copy as a checkpoint, before it replaces the stored one. */
  keepDiscarded({ checkpoint, cib }: DiscardedCib): void {
    this.#discarded = { copy: { checkpoint, cib: withoutStatus(cib) }, write: null };
  }

  /** Has the CIB written when it is another than the disk's, and nothing is being written. */
  persist(): void {
    const { lineage, replica, outbox } = this.#parts.group;
    const { baseline } = replica;
    // A copy that the disk has as one without quorum is confirmed: that has to be kept, too.
    if (baseline === null && this.#baselineKept !== null) outbox.replaced();
    const sequence = outbox.nextWrite();
    if (sequence === null) return;
    this.#baselineKept = baseline;
    const cib = withoutStatus(replica.cib);
    if (this.#discarded !== null) this.#discarded.write = sequence;
    const discarded = this.#discarded?.copy ?? null;
    const stored = { cib, baseline, lineage: lineage.stored(), discarded };
    this.#parts.effects.emit({ type: "persist", sequence, ...stored });
  }

  persisted(sequence: number, error: string | null): void {
    const { effects, group } = this.#parts;
    if (error !== null) {
      effects.log("error", `The CIB could not be written: ${error}`);
      effects.setTimer("node:persist", PERSIST_RETRY_MS);
    }
    if (error === null && this.#discarded?.write === sequence) this.#discarded = null;
    group.outbox.written(sequence, error);
  }
}
