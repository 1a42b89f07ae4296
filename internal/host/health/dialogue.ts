/** What a check says on its connection, and how it reads the answers. */
import { isIPv6 } from "node:net";
import type { Sample } from "../../engine/health/mod.ts";
import { CHECK_USER_AGENT, type CheckTarget } from "../../foundations/cib/mod.ts";
import type { Miss } from "../../foundations/events/mod.ts";
import { readAnswer } from "./answer.ts";

export type Target = Exclude<CheckTarget, { type: "program" }>;

/** Texts have one character for each byte. */
export interface Dialogue {
  /** `heard` is all that the server has sent so far; the first call has nothing. */
  next(heard: string): { say?: string; result?: Sample; endsInMs?: number };
  /** Why the check has missed, if the connection ends before a result. */
  brokenOff(heard: string): Miss;
}

/** After the result, a server gets this long to close the connection, because servers log one that is reset. */
const CLOSING_MS = 4_000;
/** A server that says something else may be on its way to the expected text. It has answered wrongly when it pauses for this long. */
const PAUSE_MS = 1_000;

export function dialogueOf(target: Target): Dialogue {
  return target.type === "tcp" ? byLines(target) : byHttp(target);
}

function byHttp(target: Target): Dialogue {
  return {
    next(heard) {
      if (heard === "") return { say: requestText(target) };
      const answer = readAnswer(heard);
      const ends = { endsInMs: CLOSING_MS };
      if (answer && answer.status >= 400 && !target.statuses?.includes(answer.status))
        return { ...ends, result: { miss: { code: "status", detail: String(answer.status) } } };
      if (answer?.isWhole) return { ...ends, result: {} };
      return "HTTP/".startsWith(heard.slice(0, 5)) ? {} : { endsInMs: PAUSE_MS };
    },
    brokenOff: (heard) => ({
      code: readAnswer(heard) ? "broken-off" : "no-http",
      detail: String(target.port),
    }),
  };
}

function requestText({ type, host, port, path, hostHeader }: Target): string {
  const name = isIPv6(host) ? `[${host}]` : host;
  const authority = port === (type === "http" ? 80 : 443) ? name : `${name}:${port}`;
  return `GET ${path} HTTP/1.1\r\nHost: ${hostHeader ?? authority}\r\nUser-Agent: ${CHECK_USER_AGENT}\r\nAccept: */*\r\nConnection: close\r\n\r\n`;
}

/** Waits for the greeting, sends, and waits for the answer. Without any of these, the connection alone passes. */
function byLines({ port, greeting = "", send = "", expect = "" }: Target): Dialogue {
  let answerAt: number | null = null;
  const isBinary = [...send].some((byte) => byte < " ");
  return {
    next(heard) {
      let say = "";
      if (answerAt === null && heard.includes(greeting)) {
        answerAt = send === "" ? 0 : heard.length;
        say = send === "" || isBinary ? send : `${send}\r\n`;
      }
      if (answerAt !== null && heard.includes(expect, answerAt))
        return { say, result: {}, endsInMs: 0 };
      return heard.length > (answerAt ?? 0) ? { say, endsInMs: PAUSE_MS } : { say };
    },
    brokenOff: () => ({ code: "unexpected", detail: String(port) }),
  };
}
