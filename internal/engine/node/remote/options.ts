import type { Instant } from "../../../foundations/base/mod.ts";
import type { CibChange } from "../../controller/mod.ts";
import type { ExecutorEvent, OperationResult } from "../../executor/mod.ts";
import type { RemoteHealth } from "../adapters/remote-health.ts";
import type { LocalOutcome } from "../history/local-outcome.ts";
import type { Notes } from "../journal.ts";
import type { NodeEffect } from "../types.ts";
import type { AbsentOptions } from "./absent.ts";
import type { RemoteToolsOptions } from "./tools.ts";
import type { WatchdogCheckOptions } from "./watchdog-check.ts";

/** What the connections to remote nodes need of their node. */
export interface RemoteLinksOptions
  extends RemoteToolsOptions,
    AbsentOptions,
    WatchdogCheckOptions {
  nodeName: string;
  health: Pick<RemoteHealth, "connected" | "heard" | "operationBegins" | "operationEnded">;
  /** Nodes that have asked this one to shut down: a refresh erases who drives them. */
  shutdowns: Notes<boolean>;
  /** A remote node that joins wants to be in standby, or online. */
  startState?(node: string, state: string | undefined): void;
  now(): Instant;
  emit(effect: NodeEffect): void;
  execute(event: ExecutorEvent): void;
  /** Records an outcome; orders to the executor inside it were taken out before. */
  record(
    outcome: LocalOutcome,
    done: ((error: string | null) => void) | null,
    reason?: "state",
  ): void;
  /** Stops a connection, and records that, without the DC having asked. */
  stop(node: string): void;
  /** Records a connection as failed. */
  fail(node: string): void;
  result(node: string, result: OperationResult): void;
  /** Somebody has asked to fence it, and that has not ended. */
  isBeingFenced(node: string): boolean;
  hasQuorum(): boolean;
  /** Back from a split, and not yet told who drives what. */
  isReturning(): boolean;
  /** Calls back after a round of the ring; at once while the members do not agree. */
  catchUp(done: () => void): void;
  /** The DC runs version 0.1.0. */
  hasOlderDc(): boolean;
  isDeleted(resource: string): boolean;
  deletedParameters(resource: string): Record<string, string> | undefined;
  /** Its connection has a recurring monitor at present. */
  isMonitored(node: string): boolean;
  stopsOrphans(node: string): boolean;
  /** An action will have no result, so the DC has to decide again. */
  declined(transitionKey: string): void;
  /** These operations wait for their turn on a remote node. */
  queued(transitionKeys: string[]): void;
  /** The DC breaks its transition off for it, unless the reason is `state`. */
  change(changes: CibChange[], reason?: "state"): void;
  /** Forgets the node's transient attributes everywhere. */
  forgetAttributes(node: string): void;
  setAttribute(node: string, name: string, value: string | null): void;
}
