import { minus, type PlainService, type RingMembers } from "../totem/mod.ts";
import {
  CfgFn,
  type CryptoReconfig,
  decodeConfigVersion,
  decodeCryptoReconfig,
  decodeKillNode,
  encodeConfigVersion,
  ServiceId,
  type SyncService,
} from "../wire/mod.ts";

/**
 * cmap: members tell each other the version of their configuration file. Who meets others for the
 * first time and has an older file than one of them must not go on with it.
 */
export class ConfigVersions implements SyncService {
  readonly id = ServiceId.cmap;
  readonly versions = new Map<number, bigint>();
  readonly #own: () => bigint;
  readonly #older: (newest: bigint) => void;
  #alone = true;
  #met = false;

  /** `older`: called when our file turned out to be older than `newest`. */
  constructor(own: () => bigint, older: (newest: bigint) => void) {
    this.#own = own;
    this.#older = older;
  }

  syncInit(change: { members: number[] }): void {
    this.#alone = change.members.length === 1;
    for (const node of this.versions.keys()) {
      if (!change.members.includes(node)) this.versions.delete(node);
    }
  }

  syncMessages(): Uint8Array[] {
    return [encodeConfigVersion(this.#own())];
  }

  syncActivate(): void {
    if (this.#alone || this.#met) return;
    this.#met = true;
    const own = this.#own();
    const newest = [...this.versions.values()].reduce((a, b) => (b > a ? b : a), 0n);
    // Version 0 stands for a file without one.
    if (own !== 0n && newest !== 0n && newest !== own) this.#older(newest);
  }

  syncAbort(): void {}

  deliver(_fn: number, from: number, message: Uint8Array): void {
    const version = decodeConfigVersion(message);
    if (version !== null) this.versions.set(from, version);
  }
}

/** A node that left and came back within one change is in both `left` and `joined`. */
export interface NodeChange extends RingMembers {
  joined: readonly number[];
  left: readonly number[];
}

/** Corosync's quorum service. It has no messages, and reports the nodes of each new ring. */
export class NodeList implements SyncService {
  readonly id = ServiceId.quorum;
  last: NodeChange = { ring: { rep: 0, seq: 0 }, members: [], joined: [], left: [] };
  #next = this.last;
  readonly #changed: (change: NodeChange) => void;

  constructor(changed: (change: NodeChange) => void) {
    this.#changed = changed;
  }

  syncInit({ ring, members, transitional }: RingMembers & { transitional: number[] }): void {
    const left = minus(this.last.members, transitional);
    this.#next = { ring, members, left, joined: minus(members, minus(this.last.members, left)) };
  }

  syncMessages(): Uint8Array[] {
    return [];
  }

  syncActivate(): void {
    this.last = this.#next;
    this.#changed(this.last);
  }

  syncAbort(): void {}

  deliver(): void {}
}

export interface CfgEvents {
  killed(reason: string): void;
  reload(from: number): void;
  cryptoPhase(message: CryptoReconfig, from: number): void;
  leaving(from: number): void;
}

/** cfg: requests of an administrator that concern other nodes. */
export class CfgService implements PlainService {
  readonly id = ServiceId.cfg;
  readonly #me: number;
  readonly #events: CfgEvents;

  constructor(me: number, events: CfgEvents) {
    this.#me = me;
    this.#events = events;
  }

  deliver(fn: number, from: number, message: Uint8Array): void {
    switch (fn) {
      case CfgFn.killNode: {
        const kill = decodeKillNode(message);
        if (kill?.node === this.#me) this.#events.killed(kill.reason);
        return;
      }
      case CfgFn.reload:
        this.#events.reload(from);
        return;
      case CfgFn.cryptoReconfig: {
        const phase = decodeCryptoReconfig(message);
        if (phase !== null) this.#events.cryptoPhase(phase, from);
        return;
      }
      case CfgFn.shutdown:
        this.#events.leaving(from);
    }
  }
}
