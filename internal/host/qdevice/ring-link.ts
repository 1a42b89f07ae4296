/** The connection over which corosync-qdevice is registered with the ring of its node. */
import { connect } from "node:net";
import type { Poll, RingView } from "../../ring/qdevice/mod.ts";
import type { RingAnswer } from "../clients/mod.ts";
import { FrameKind, FrameReader, jsonBody, jsonFrame } from "../clients/mod.ts";

export interface RingLink {
  poll(poll: Poll, done: () => void): void;
  /** The ring drops the vote as soon as the connection ends. */
  close(): void;
  /** Why the registration has ended. */
  ended: Promise<string>;
}

/** Each reply is a view of the ring, or null for a poll that was taken. */
export function registerWithRing(socketPath: string, onView: (view: RingView) => void): RingLink {
  const { promise: ended, resolve } = Promise.withResolvers<string>();
  const reader = new FrameReader();
  const polls: (() => void)[] = [];
  const socket = connect(socketPath);
  const end = (reason: string): void => {
    resolve(reason);
    socket.destroy();
  };
  const take = (kind: number, body: Uint8Array): boolean => {
    const answer = jsonBody(body) as RingAnswer<RingView | null>;
    if (kind === FrameKind.refused) end("corosync has refused the connection");
    else if (!answer.ok) end(answer.message);
    else if (answer.value === null) polls.shift()?.();
    else onView(answer.value);
    return !socket.destroyed;
  };
  socket.on("data", (chunk: Buffer) => reader.feed(chunk, take));
  socket.on("error", () => end("corosync is not running"));
  socket.on("close", () => end("corosync has closed the connection"));
  socket.write(jsonFrame(FrameKind.request, { op: "device-register" }));
  return {
    poll(poll, done) {
      if (socket.destroyed) return;
      polls.push(done);
      socket.write(jsonFrame(FrameKind.request, { op: "device-poll", ...poll }));
    },
    close: () => end("stopped"),
    ended,
  };
}
