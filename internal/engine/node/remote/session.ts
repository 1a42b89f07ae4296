import type { Result } from "../../../foundations/base/mod.ts";

/** `lrmd`: Pacemaker's. `sealed`: that of muster 0.1.0, for the time of an upgrade. */
export type RemoteProtocol = "lrmd" | "sealed";

export interface WatchdogVerdict {
  passed(): void;
  /** sbd runs, but has not shown itself. It may still pass. */
  overdue(): void;
}

/** Puts the messages of messages.ts into the words of one connection's protocol, and back. */
export interface Session<Sent> {
  /** The peer is one of Pacemaker's programs; known once it has greeted. */
  readonly stock: boolean;
  send(message: Sent): void;
  receive(payload: string): void;
  /** To be called once a second. */
  tick?(): void;
  /** Passes if a watchdog resets the peer within that time of losing the cluster. */
  checkWatchdog?(waitMs: number, verdict: WatchdogVerdict): void;
}

/** What a session stands between. */
export interface SessionEnds<Received> {
  /** Throws {@link BeyondFrame}. */
  write(payload: string): void;
  deliver(message: Received): void;
  drop(why: string): void;
}

/** Version 0.1.0 has each message as JSON. */
export function sealedSession<Sent, Received>(
  read: (payload: string) => Result<Received>,
  ends: SessionEnds<Received>,
): Session<Sent> {
  return {
    stock: false,
    send: (message) => ends.write(JSON.stringify(message)),
    receive: (payload) => pass(read(payload), ends),
  };
}

export function pass<Received>(read: Result<Received>, ends: SessionEnds<Received>): void {
  if (read.ok) ends.deliver(read.value);
  else ends.drop(read.error);
}
