import type { RingConfig } from "./config.ts";

/** How the ring's packets travel. Node ids outside, addresses inside. */
export interface Transport {
  /** Queued until {@link flush}. `copies`: see TotemEffects. */
  unicast(node: number, packet: Uint8Array, copies: number): void;
  broadcast(packet: Uint8Array, to: readonly number[], copies: number): void;
  flush(): void;
  /** These members of the ring are of our kind; large packets to them may take a shorter way. */
  setMusterNodes(nodes: readonly number[]): void;
  /** A new ring is forming: until its members are known to be muster nodes, large packets may come from others too. */
  expectOthers?(): void;
  /** Bytes of one totem packet that suit the way to our kind; Infinity where it makes no odds. */
  readonly kinPacketRoom: number;
  /** Bytes of one totem packet that travel as one datagram; Infinity where all do. */
  readonly datagramRoom: number;
  /** Nodes and links of a reloaded configuration. */
  reconfigure(config: RingConfig): void;
  /** Throws when it could not run on a reloaded file. Else opens packets of that file's key too. */
  prepare(config: RingConfig): void;
  /** Absent where nothing is sealed. */
  readonly keys?: RingKeys;
}

export interface RingKeys {
  /** Fingerprint of the key that is prepared and does not seal yet. */
  readonly next: number | null;
  /** Called when another node seals with that one already. */
  onNextHeard(from: number): void;
  useNext(): void;
  forgetOld(): void;
}
