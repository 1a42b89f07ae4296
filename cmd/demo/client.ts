/** What a user of the demo's service sees. */
import { connect } from "node:net";

const PAUSE_MS = 20;
const ANSWER_TIMEOUT_MS = 1_000;

/** From the first question without an answer to the next answer, by `performance.now()`. */
export interface Silence {
  fromMs: number;
  toMs: number;
}

export class Client {
  readonly silences: Silence[] = [];
  /** The node that gave the last answer; null while there is none. */
  node: string | null = null;

  async keepAsking(host: string, port: number): Promise<never> {
    let fromMs: number | null = null;
    for (;;) {
      const askedMs = performance.now();
      this.node = await ask(host, port);
      if (this.node === null) fromMs ??= askedMs;
      else if (fromMs !== null) {
        this.silences.push({ fromMs, toMs: performance.now() });
        fromMs = null;
      }
      await Bun.sleep(PAUSE_MS);
    }
  }
}

/** Not by `fetch`, which would go through the user's proxy. */
function ask(host: string, port: number): Promise<string | null> {
  return new Promise((resolve) => {
    let answer = "";
    const socket = connect({ host, port, signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS) });
    socket.write(`GET / HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n\r\n`);
    socket.on("data", (bytes) => {
      answer += bytes.toString();
    });
    socket.on("error", () => resolve(null));
    socket.on("close", () => resolve(/\r\n\r\n(node\d)/.exec(answer)?.[1] ?? null));
  });
}
