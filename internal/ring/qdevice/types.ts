import type { Result } from "../../foundations/base/mod.ts";
import type { DeviceSettings } from "../../foundations/corosync-conf/mod.ts";

export interface RingId {
  rep: number;
  seq: number;
}

export function isSameRing(a: RingId, b: RingId): boolean {
  return a.rep === b.rep && a.seq === b.seq;
}

/** A TCP connection that can change to TLS. No event follows {@link close}. */
export interface Stream {
  send(bytes: Uint8Array): void;
  /** `unread`: bytes that have arrived already and belong to the TLS handshake. */
  startTls(unread: Uint8Array): void;
  close(): void;
}

export interface StreamEvents {
  received(bytes: Uint8Array): void;
  /** `peerName`: the common name of the peer's verified certificate, or null if it has none. */
  secured(peerName: string | null): void;
  closed(reason: string): void;
}

/** What the ring tells the client: when it attaches, and after each change. */
export interface RingView {
  nodeId: number;
  /** Null when corosync.conf has no device. An error says why the device cannot be used. */
  settings: Result<DeviceSettings> | null;
  configured: number[];
  ring: RingId;
  members: number[];
  quorate: boolean;
  expectedVotes: number;
}

/** What the client tells the ring. A vote counts only in the ring that it was given for. */
export interface Poll {
  ring: RingId;
  /** Null while the arbitrator has not decided. */
  casts: boolean | null;
  /** The vote expires after this time unless another poll renews it. */
  validMs: number;
  connected: boolean;
}

/** The folders of the certificates. They keep the originals' names, though they hold PEM files. */
export const NODE_CERTIFICATES = "/etc/corosync/qdevice/net/nssdb";
export const ARBITRATOR_CERTIFICATES = "/etc/corosync/qnetd/nssdb";
