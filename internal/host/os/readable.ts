import type { Socket } from "bun";
import type { Cancel } from "../../foundations/ports/mod.ts";

/**
 * Waits for a descriptor in the event loop, at no cost while nothing happens. The runtime waits only
 * for what it takes for a socket: `onData` tells that it has read something, and `onEnd` that the
 * descriptor was ready but could not be read, as that of a process that has ended. It closes `fd`.
 */
export function whenReadable(fd: number, onData: () => void, onEnd: () => void): Cancel {
  let socket: Socket | null = null;
  let over = false;
  const end = (): void => {
    if (over) return;
    over = true;
    onEnd();
  };
  const open = (opened: Socket): void => {
    socket = opened;
    opened.unref();
    if (over) opened.terminate();
  };
  const options = { fd, socket: { open, data: onData, close: end, error: () => undefined } };
  Bun.connect(options as unknown as Bun.UnixSocketOptions).catch(() => {
    over = true;
  });
  return () => {
    over = true;
    socket?.terminate();
  };
}
