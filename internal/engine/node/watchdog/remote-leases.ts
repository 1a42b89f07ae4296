/** Steps 4, 5 and 7 of "The remote node" in internal/safety.md: what this node grants to remote nodes, and when that has run out. */
import type { Element } from "../../../foundations/xml/mod.ts";
import {
  LEASE_ATTRIBUTE,
  PROOF_ATTRIBUTE,
  REPORT_VALID_MS,
  type WatchdogProof,
} from "../../sbd/mod.ts";
import type { Parts } from "../parts.ts";
import { emptyingObstacle } from "../remote/self-emptying.ts";

/** A lease is fed on for a moment after it was asked for. */
export const LEASE_MARGIN_MS = 1_000;
/** A shorter grant could end before the next one arrives. */
const SHORTEST_GRANT_MS = 2_000;
/** A node's attributes are erased when it connects, so they are looked at again after this time. */
const ANNOUNCE_MS = 3_000;

/** By then the DC has heard of a connection that has come up. */
const RECORDED_MS = 1_000;

export interface RemoteWatchdog {
  timeoutMs: number;
  /** The daemon has been told that all its resources were probed. */
  isProbed?: boolean | undefined;
  proof?: WatchdogProof | undefined;
}

interface Granted {
  /** By then its watchdog has reset the node, unless another member has granted more. */
  dueMs: number;
  /** Its last daemon here lives on grants alone. Otherwise `dueMs` says nothing of that one. */
  isLeased: boolean;
  connectedMs: number;
  announcedMs: number;
  /** Whether it may stop its services by itself, and the CIB that says so. */
  emptying?: { cib: Element; isAllowed: boolean };
}

/** What a daemon is told beside the lease itself. */
export interface Terms {
  forMs: number;
  mayEmpty?: true;
  isProbed?: true;
}

export class RemoteLeases {
  readonly #parts: Parts;
  readonly #nodes = new Map<string, Granted>();
  /** When the DC was last asked whether it is idle, and when that question was put which it has last answered. */
  #askedMs = -Infinity;
  #idleMs = -Infinity;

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
    const times = { dueMs, connectedMs: this.#parts.now.monotonicMs, announcedMs: -Infinity };
    this.#nodes.set(node, { ...times, isLeased: timeoutMs !== undefined });
    if (timeoutMs !== undefined) this.#note(node, 0, { timeoutMs });
  }

  /** For how long from its request the node may go on feeding. `waitMs` is null if nobody counts on its watchdog. */
  grant(node: string, watchdog: RemoteWatchdog, waitMs: number | null): Terms {
    const { lease, now } = this.#parts;
    const granted = this.#nodes.get(node);
    if (granted === undefined) return { forMs: 0 };
    const spareMs = (waitMs ?? 0) - watchdog.timeoutMs - LEASE_MARGIN_MS;
    const isLong = this.isInEffect && granted.isLeased && spareMs >= SHORTEST_GRANT_MS;
    const mostMs = isLong ? spareMs : 0;
    // Step 4.
    const leftMs = lease.confirmedMs + lease.lengthMs - now.monotonicMs;
    const forMs = Math.max(0, Math.floor(Math.min(leftMs, mostMs)));
    this.#note(node, forMs, watchdog);
    if (now.monotonicMs - granted.announcedMs > ANNOUNCE_MS) {
      granted.announcedMs = now.monotonicMs;
      this.#announce(node, PROOF_ATTRIBUTE, watchdog.proof);
      this.#announce(node, LEASE_ATTRIBUTE, isLong ? Math.min(lease.lengthMs, mostMs) : 0);
    }
    if (!isLong || !this.#mayEmpty(node, granted)) return { forMs };
    const isProbed = this.#idleMs > granted.connectedMs + RECORDED_MS;
    if (!isProbed && !watchdog.isProbed) this.#askIdle();
    return { forMs, mayEmpty: true, ...(isProbed && { isProbed }) };
  }

  #mayEmpty(node: string, granted: Granted): boolean {
    const { cib } = this.#parts;
    if (granted.emptying?.cib !== cib)
      granted.emptying = { cib, isAllowed: emptyingObstacle(this.#parts, node) === null };
    return granted.emptying.isAllowed;
  }

  /** Step 7: an idle DC has had each resource probed on each node that was connected before. */
  #askIdle(): void {
    const { effects, now } = this.#parts;
    if (now.monotonicMs - this.#askedMs < ANNOUNCE_MS) return;
    this.#askedMs = now.monotonicMs;
    effects.send({ kind: "wait-idle", token: this.#token });
  }

  get #token(): string {
    const { nodeId, pid } = this.#parts.options;
    return `remotes-${nodeId}-${pid}-${this.#askedMs}`;
  }

  idle(tokens: string[]): void {
    if (tokens.includes(this.#token)) this.#idleMs = this.#askedMs;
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
