import type { QuorumStatus } from "../../ring/quorum/mod.ts";
import { errnoOf } from "../os/errno-text.ts";
import type { RingOp, RingReply, RingRequest } from "./ring-calls.ts";
import { FrameKind, FrameReader, jsonBody, jsonFrame } from "./ring-frames.ts";

/** What the ring answered, or why there is no answer. */
export type RingAnswer<T> =
  | { ok: true; value: T }
  | { ok: false; reason: "not-running" | "refused" | "timeout"; message: string };

/** One request to the local ring process (see ring/requests.ts), for tools that run and end. */
export function askRing<Op extends RingOp>(
  socketPath: string,
  op: Op,
  parameters: RingRequest<Op>,
  timeoutMs = 10_000,
): Promise<RingAnswer<RingReply<Op>>> {
  return new Promise((resolve) => {
    const reader = new FrameReader();
    let settled = false;
    let close: (() => void) | null = null;
    const settle = (answer: RingAnswer<RingReply<Op>>) => {
      if (settled) return;
      settled = true;
      clearTimeout(timer);
      close?.();
      resolve(answer);
    };
    const fail = (error: Error) =>
      errnoOf(error) === "EACCES"
        ? settle({ ok: false, reason: "refused", message: "CS_ERR_ACCESS" })
        : settle({ ok: false, reason: "not-running", message: error.message });
    const timer = setTimeout(
      () => settle({ ok: false, reason: "timeout", message: "no answer" }),
      timeoutMs,
    );
    Bun.connect({
      unix: socketPath,
      socket: {
        binaryType: "uint8array",
        open: (socket) => {
          close = () => socket.end();
          socket.write(jsonFrame(FrameKind.request, { op, ...parameters }));
        },
        data: (_, chunk) => {
          reader.feed(chunk, (kind, body) => {
            if (kind === FrameKind.reply) settle(jsonBody(body) as RingAnswer<RingReply<Op>>);
            if (kind === FrameKind.refused) {
              const { reason } = jsonBody(body) as { reason: string };
              settle({ ok: false, reason: "refused", message: reason });
            }
            return true;
          });
        },
        close: () => fail(new Error("closed")),
        error: (_, error) => fail(error),
        connectError: (_, error) => fail(error),
      },
    }).catch(fail);
  });
}

/** `onValue` gets the quorum at once and after each change, until the ring ends. */
export function watchQuorum(
  socketPath: string,
  onValue: (answer: RingAnswer<QuorumStatus>) => void,
): Promise<"not-running" | "closed"> {
  return new Promise((resolve) => {
    const reader = new FrameReader();
    let opened = false;
    Bun.connect({
      unix: socketPath,
      socket: {
        binaryType: "uint8array",
        open: (socket) => {
          opened = true;
          socket.write(jsonFrame(FrameKind.request, { op: "quorum-watch" }));
        },
        data: (_, chunk) => {
          reader.feed(chunk, (kind, body) => {
            if (kind === FrameKind.reply) onValue(jsonBody(body) as RingAnswer<QuorumStatus>);
            return true;
          });
        },
        close: () => resolve(opened ? "closed" : "not-running"),
        error: () => resolve("not-running"),
        connectError: () => resolve("not-running"),
      },
    }).catch(() => resolve("not-running"));
  });
}
