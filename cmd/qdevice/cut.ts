import type { CutList } from "../../internal/host/ring-daemon/mod.ts";
import type { ConnectionPorts, Stream } from "../../internal/ring/qdevice/mod.ts";

const RETRY_MS = 50;

/**
 * For the sandbox: while the arbitrator is on the list of cuts, nothing passes in either direction. What
 * waits arrives when the cut is healed, as TCP would deliver it.
 */
export function withCuts(dial: ConnectionPorts["dial"], cuts: CutList): ConnectionPorts["dial"] {
  return (settings, events): Stream => {
    const waiting: (() => void)[] = [];
    let [hasSent, isClosed] = [false, false];
    const drain = (): void => {
      while (waiting.length > 0 && !cuts.has(0, settings.host)) waiting.shift()!();
      if (waiting.length > 0) setTimeout(drain, RETRY_MS);
    };
    const pass = (step: () => void): void => {
      if (waiting.push(step) === 1) setImmediate(drain);
    };
    const tell = (event: () => void): void => pass(() => (isClosed ? undefined : event()));
    const stream = dial(settings, {
      received: (bytes) => tell(() => events.received(bytes)),
      secured: (name) => tell(() => events.secured(name)),
      closed: (reason) => tell(() => events.closed(reason)),
    });
    return {
      send: (bytes) =>
        pass(() => {
          hasSent = true;
          stream.send(bytes);
        }),
      startTls: (unread) => pass(() => stream.startTls(unread)),
      close() {
        isClosed = true;
        if (hasSent) return pass(() => stream.close());
        waiting.length = 0;
        stream.close();
      },
    };
  };
}
