import type { CorosyncConfig } from "../../../foundations/corosync-conf/mod.ts";
import type { KnetCrypto } from "../../../ring/wire/mod.ts";
import type { UdpSocket } from "../../sockets/mod.ts";

/** All that knet needs of the world, so that the simulator can run it too. */
export interface KnetPorts {
  /** Monotonic milliseconds. */
  now(): number;
  after(delayMs: number, run: () => void): void;
  openSocket(options: {
    address: string;
    port: number;
    onData(data: Uint8Array, port: number, from: string): void;
    onError(): void;
    onTooLarge(): void;
  }): UdpSocket;
  /** Throws when the key cannot be had. */
  loadKey(settings: CorosyncConfig): KnetCrypto;
  /** See CutList. */
  isCut(node: number, address: string): boolean;
  /** Where the numbering of packets begins: at random, so that a new life repeats no old ones. */
  firstSeq: number;
}
