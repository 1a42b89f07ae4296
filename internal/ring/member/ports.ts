import type { Result } from "../../foundations/base/mod.ts";
import type { QuorumStatus } from "../quorum/mod.ts";
import type { GroupChange, GroupMember, StackEffects } from "../totem/mod.ts";
import type { ConfFile } from "./config.ts";
import type { NodeChange } from "./services.ts";

export type RingLogLevel = "error" | "warning" | "notice" | "info" | "debug";
/** Corosync's subsystem names. */
export type Subsystem =
  | "CMAP"
  | "MAIN"
  | "TOTEM"
  | "QUORUM"
  | "VOTEQ"
  | "CPG"
  | "CFG"
  | "KNET"
  | "SYNC";

/** What a member asks of the process that runs it, and what it tells it. */
export interface MemberPorts
  extends Pick<StackEffects, "loopback" | "storeRingSeq">,
    Partial<Pick<StackEffects, "ringChanged" | "transitional" | "silent">> {
  log(level: RingLogLevel, subsystem: Subsystem, text: string): void;
  /** Reads corosync.conf. `done` is called later, as a step of its own. */
  readFile(done: (file: Result<ConfFile>) => void): void;
  /** Writes or erases the record that this node goes on alone. `done` is called as a step of its own, once that is durable. */
  recordAlone(isAlone: boolean, done: (failure: string | null, nowMs: number) => void): void;
  /** The member must end: another node says so, or the others have a newer file. */
  end(why: "killed" | "outdated"): void;
  reconfigured?(): void;
  /** After a step that may have changed `Member.view`. */
  viewChanged?(): void;
  groupChanged?(change: GroupChange): void;
  groupMessage?(group: string, from: GroupMember, payload: Uint8Array): void;
  /** After the changes of the groups in a new ring, and before its votes are counted. */
  nodesChanged?(change: NodeChange): void;
  quorumChanged?(status: QuorumStatus): void;
}
