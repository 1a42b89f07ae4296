import { ExitCode, Limits } from "../../../foundations/base/mod.ts";
import type { CibFailure } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { ChangeReason } from "../../controller/mod.ts";
import type { ChangeMessage } from "./messages.ts";
import type { Applied } from "./replica.ts";

/** Called when a change was applied, and is durable if need be, or when it failed. */
export type ChangeDone = (
  result:
    | { output: Element | null; changed: boolean; configChanged: boolean }
    | { failure: CibFailure },
) => void;

interface Sent {
  message: ChangeMessage;
  done: ChangeDone | null;
  lasting: boolean;
}

const BUSY: CibFailure = {
  code: ExitCode.TEMPFAIL,
  message:
    "The cluster refuses the change, because too many earlier changes are still waiting on this node; try again in a moment",
  legacy: -11,
};

const NOT_CONNECTED: CibFailure = {
  code: ExitCode.DISCONNECT,
  message: "Transport endpoint is not connected",
  legacy: -107,
};

/**
 * What is worth sending again once the members agree. All else follows from the state that they
 * agreed on, and would be out of date: a node that was lost may be back.
 */
const OUTLASTS = new Set<ChangeReason>(["client", "history", "fenced"]);

/**
 * This node's own changes on their way: sent until they come back in the group's order, sent again
 * when they came back while no change could be applied, and acknowledged when they were applied and,
 * if the configuration changed, are on this node's disk.
 */
export class Outbox {
  #serial = 0;
  #sent = new Map<number, Sent>();
  /** Held back, or dropped by all members: to be sent once the members agree. */
  #held: Sent[] = [];
  /** Applied, waiting for the disk: by the number of the write that covers them. */
  #undurable: { write: number; done: () => void; refuse: (why: string) => void }[] = [];
  #write = 0;
  #writing = false;
  #dirty = false;
  #writeError: string | null = null;

  /** Why the last write failed; null once one has succeeded. */
  get writeError(): string | null {
    return this.#writeError;
  }

  /** Changes whose senders were not answered yet. */
  get waiting(): number {
    return this.#sent.size + this.#held.length + this.#undurable.length;
  }

  get sending(): boolean {
    return this.#sent.size > 0;
  }

  get joining(): boolean {
    return this.#sent.values().some(({ message }) => message.reason === "join");
  }

  /** The message to multicast, or null when it waits for the members to agree. */
  add(
    message: Omit<ChangeMessage, "serial">,
    synced: boolean,
    done: ChangeDone | null,
    lasting = OUTLASTS.has(message.reason),
  ): ChangeMessage | null {
    // The node keeps room of its own: a flood of clients must not cost it an operation's result.
    const most = message.reason === "client" ? Limits.backlog : 2 * Limits.backlog;
    const ahead = message.reason === "client" ? this.waiting : this.#sent.size + this.#held.length;
    if (done !== null && ahead >= most) {
      done({ failure: BUSY });
      return null;
    }
    this.#serial += 1;
    const sent = { message: { ...message, serial: this.#serial }, done, lasting };
    if (!synced) {
      this.#hold(sent);
      return null;
    }
    this.#sent.set(this.#serial, sent);
    return sent.message;
  }

  /** One of ours came back in order but may not be applied yet. */
  dropped(serial: number): void {
    const sent = this.#sent.get(serial);
    if (sent === undefined) return;
    this.#sent.delete(serial);
    this.#hold(sent);
  }

  #hold(sent: Sent): void {
    if (sent.lasting) this.#held.push(sent);
    else sent.done?.({ failure: NOT_CONNECTED });
  }

  /** What was held back of a remote node is out of date: the results on it and of its connection. */
  withdraw(remote: string): void {
    const stale = this.#held.filter(
      ({ message: { result } }) => result?.resource === remote || result?.node === remote,
    );
    this.#held = this.#held.filter((sent) => !stale.includes(sent));
    for (const { done } of stale) done?.({ failure: NOT_CONNECTED });
  }

  /** The members agree: what was held back is to be multicast. */
  release(): ChangeMessage[] {
    // One that came back unapplied is older than those that were held back meanwhile.
    const held = this.#held.sort((a, b) => a.message.serial - b.message.serial);
    this.#held = [];
    for (const sent of held) this.#sent.set(sent.message.serial, sent);
    return held.map((sent) => sent.message);
  }

  /** A change was applied (by whomever sent it; `serial` is null for those of others). */
  applied(serial: number | null, applied: Applied): void {
    if (applied.configChanged) this.#dirty = true;
    const sent = serial === null ? undefined : this.#sent.get(serial);
    if (sent === undefined) return;
    this.#sent.delete(serial!);
    const { done } = sent;
    if (done === null) return;
    const { failure, output, changed, configChanged } = applied;
    const answer = (): void =>
      done(failure === null ? { output, changed, configChanged } : { failure });
    // What was acknowledged must survive the loss of power on all nodes, also when it was asked for a
    // second time. The status is never written: a disk that stalls must not hold up a recovery.
    const repeated = sent.message.reason === "client" && failure === null && !changed;
    if (applied.configChanged || (repeated && (this.#dirty || this.#writing))) {
      const refuse = (message: string): void =>
        done({ failure: { code: ExitCode.IOERR, message, legacy: -5 } });
      this.#undurable.push({ write: this.#write + (this.#dirty ? 1 : 0), done: answer, refuse });
    } else answer();
  }

  /** The whole CIB was replaced, or what is stored with it has changed: it has to go to disk. */
  replaced(): void {
    this.#dirty = true;
  }

  /** Number of a write to begin now, or null. Call at the end of every step. */
  nextWrite(): number | null {
    if (!this.#dirty || this.#writing) return null;
    this.#dirty = false;
    this.#writing = true;
    this.#write += 1;
    return this.#write;
  }

  /** A write ended. When it failed, those who wait are told that their change may be lost. */
  written(write: number, error: string | null): void {
    this.#writeError = error;
    const ready = this.#undurable.filter((entry) => entry.write <= write);
    this.#undurable = this.#undurable.filter((entry) => entry.write > write);
    // After a failure nothing is written until `retry`: the disk needs time, or somebody's help.
    if (error === null) this.#writing = false;
    else this.#dirty = true;
    for (const { done, refuse } of ready) {
      if (error === null) done();
      else refuse(error);
    }
  }

  /** The disk may be tried again. */
  retry(): void {
    this.#writing = false;
  }

  /** The ring is gone. Whether what was sent arrives is unknown, so the clients are told. */
  disconnected(): void {
    for (const { done } of this.#sent.values()) done?.({ failure: NOT_CONNECTED });
    this.#sent.clear();
  }

  /** Held back for too long: the cluster is not there. What this node has to say itself stays. */
  refuseQueued(): void {
    const refused = this.#held.filter((sent) => sent.message.reason === "client");
    this.#held = this.#held.filter((sent) => sent.message.reason !== "client");
    for (const { done } of refused) done?.({ failure: NOT_CONNECTED });
  }
}
