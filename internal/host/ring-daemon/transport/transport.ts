import type { CmapValue } from "../../../foundations/corosync-conf/mod.ts";
import type { Transport } from "../../../ring/member/mod.ts";
import type { LinkStatus } from "../../clients/mod.ts";

/** A transport as the process that owns it sees it. */
export interface HostTransport extends Transport {
  close(): void;
  /** What corosync-cfgtool shows. `members` count as connected where links are not watched. */
  status(members: readonly number[]): TransportStatus;
  /** The keys below `stats.knet`. */
  stats?(): Iterable<[string, CmapValue]>;
  clearStats?(): void;
  counters(): Record<string, number>;
}

export interface TransportStatus {
  links: LinkStatus[];
}

export interface TransportEvents {
  packet(packet: Uint8Array): void;
  log(level: "error" | "warning" | "notice" | "info" | "debug", text: string): void;
  /** The size that packets may have on the way has changed. */
  sized(): void;
}
