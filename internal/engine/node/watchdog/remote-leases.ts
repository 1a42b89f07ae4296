/** Steps 4 and 5 of "The remote node" in internal/safety.md: what this node grants to remote nodes, and when that has run out. */
import {
  LEASE_ATTRIBUTE,
  PROOF_ATTRIBUTE,
  REPORT_VALID_MS,
  type WatchdogProof,
} from "../../sbd/mod.ts";
import type { Parts } from "../parts.ts";

/** A lease is fed on for a moment after it was asked for. */
export const LEASE_MARGIN_MS = 1_000;
/** A node's attributes are erased when it connects, so they are looked at again after this time. */
const ANNOUNCE_MS = 3_000;

export interface RemoteWatchdog {
  timeoutMs: number;
  proof?: WatchdogProof | undefined;
}

interface Granted {
  /** By then its watchdog has reset the node, unless another member has granted more. */
  dueMs: number;
  /** Its last daemon here lives on grants alone. Otherwise `dueMs` says nothing of that one. */
  isLeased: boolean;
  announcedMs: number;
}

export class RemoteLeases {
  readonly #parts: Parts;
  readonly #nodes = new Map<string, Granted>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** This node has a lease, and all members know these rules. */
  get isInEffect(): boolean {
    const { group, lease } = this.#parts;
    return lease.isInEffect && !group.hasOlderMember;
  }

  /** A daemon has answered the greeting, until which it may have fed its watchdog by itself. */
  connected(node: string, timeoutMs: number | undefined): void {
    const dueMs = this.#nodes.get(node)?.dueMs ?? -Infinity;
    this.#nodes.set(node, { dueMs, isLeased: timeoutMs !== undefined, announcedMs: -Infinity });
    if (timeoutMs !== undefined) this.#note(node, 0, { timeoutMs });
  }

  /** For how long from its request the node may go on feeding. `waitMs` is null if nobody counts on its watchdog. */
  grant(node: string, watchdog: RemoteWatchdog, waitMs: number | null): number {
    const { lease, now } = this.#parts;
    const granted = this.#nodes.get(node);
    if (granted === undefined) return 0;
    const isLong = this.isInEffect && granted.isLeased && waitMs !== null;
    const mostMs = isLong ? waitMs - watchdog.timeoutMs - LEASE_MARGIN_MS : 0;
    // Step 4.
    const leftMs = lease.confirmedMs + lease.lengthMs - now.monotonicMs;
    const forMs = Math.max(0, Math.floor(Math.min(leftMs, mostMs)));
    this.#note(node, forMs, watchdog);
    if (now.monotonicMs - granted.announcedMs > ANNOUNCE_MS) {
      granted.announcedMs = now.monotonicMs;
      this.#announce(node, PROOF_ATTRIBUTE, watchdog.proof);
      this.#announce(node, LEASE_ATTRIBUTE, isLong ? Math.min(lease.lengthMs, mostMs) : undefined);
    }
    return forMs;
  }

  /** As for a member, a watchdog that was never timed may need twice its timeout. */
  #note(node: string, forMs: number, { timeoutMs, proof }: RemoteWatchdog): void {
    const granted = this.#nodes.get(node)!;
    const resetMs = typeof proof === "number" ? proof : 2 * timeoutMs;
    const dueMs = this.#parts.now.monotonicMs + forMs + REPORT_VALID_MS + resetMs;
    granted.dueMs = Math.max(granted.dueMs, dueMs);
  }

  #announce(node: string, name: string, wanted: string | number | undefined): void {
    const { attributes } = this.#parts;
    const value = wanted === undefined ? null : String(wanted);
    if ((attributes.query({ name, node })[0]?.value ?? null) !== value)
      attributes.request({ name, value, nodes: [node], remote: true });
  }

  /** Step 5: this node has ended its connection to a node that is being fenced, and grants no more. */
  released(node: string, operation: string): void {
    const { effects, fencer, group, lease, now, options } = this.#parts;
    if (group.hasOlderMember) return;
    const granted = this.#nodes.get(node);
    const inheritedMs =
      options.startedAt.monotonicMs +
      lease.lengthMs +
      REPORT_VALID_MS +
      (fencer.watchdogWaitMs(node) ?? 0);
    const dueInMs = Math.max(granted?.dueMs ?? 0, inheritedMs) - now.monotonicMs;
    effects.send({
      kind: "remote-released",
      node,
      operation,
      dueInMs: Math.max(0, dueInMs),
      ...(granted && { isLeased: granted.isLeased }),
    });
  }
}
