import type { Disk, Log } from "../../foundations/ports/mod.ts";
import type { KnownHostsStore } from "./known-hosts.ts";
import type { PermissionStore } from "./permissions.ts";
import type { TokenStore } from "./tokens.ts";

/** Outcome of a program that was run to its end. */
export interface CommandResult {
  code: number;
  stdout: string;
  stderr: string;
}

/** What the daemon needs of the machine; made in `cmd/pcsd`, made up in tests. */
export interface PcsdWorld {
  disk: Disk;
  log: Log;
  tokens: TokenStore;
  knownHosts: KnownHostsStore;
  permissions: PermissionStore;
  /** A path of the cluster, under MUSTER_ROOT where that is set. */
  path(absolute: string): string;
  nowMs(): number;
  uuid(): string;
  /** Asks PAM; null when the user or password is wrong, else the user's groups. */
  login(user: string, password: string, givesWay?: boolean): Promise<string[] | null>;
  groupsOf(user: string): Promise<string[]>;
  /** Whether the account is locked, has expired or is gone. */
  isClosed(user: string): Promise<boolean>;
  /** Runs a program of this machine; argv[0] is looked up in PATH. `environment` is added to ours. */
  run(argv: string[], stdin: string, environment: Record<string, string>): Promise<CommandResult>;
  /** The lines of `muster look follow`, until it ends or is aborted. */
  follow(environment: Record<string, string>, signal: AbortSignal): AsyncIterable<string>;
  /** Replaces a file at once. It keeps its owner and mode; `mode` is for a new one. */
  writeKeepingAccess(path: string, content: Uint8Array | string, mode: number): void;
  /** Runs `write`, and records its changes of corosync.conf and the keys in the name of `user`. */
  withFileHistory<T>(user: string, write: () => T): T;
  /** Gives a file to the user that owns the cluster's state. */
  giveToCluster(path: string): void;
  /** Reads certificate and key again. */
  reloadCertificate(): void;
  version: string;
}
