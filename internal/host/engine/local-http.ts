/** Requests and answers of the local socket as bytes. */

import type { LocalAnswer, WatchLine } from "../../engine/node/mod.ts";
import { ExitCode, err, Limits, ok, perObject, type Result } from "../../foundations/base/mod.ts";

const REASONS: Record<number, string> = { 200: "OK", 400: "Bad Request", 404: "Not Found" };
const QUOTE = 0x22;
const BACKSLASH = 0x5c;

export const WATCH_HEAD = Buffer.from(
  "HTTP/1.1 200 OK\r\nContent-Type: application/x-ndjson\r\nTransfer-Encoding: chunked\r\n\r\n",
);

export function readBody(bytes: Buffer): Result<unknown> {
  const most = Limits.localStructureBytes;
  if (bytes.length > most && structureExceeds(bytes, most)) {
    return err(`the request has more than ${most} bytes outside of strings`);
  }
  try {
    return ok(JSON.parse(bytes.toString("utf8")));
  } catch {
    return err("the request is not JSON");
  }
}

/** Long strings are parsed quickly; millions of brackets take seconds and gigabytes. */
function structureExceeds(bytes: Buffer, most: number): boolean {
  let count = 0;
  for (let at = 0; at < bytes.length && count <= most; at++, count++) {
    if (bytes[at] !== QUOTE) continue;
    at += 1;
    while (at < bytes.length && bytes[at] !== QUOTE) at += bytes[at] === BACKSLASH ? 2 : 1;
  }
  return count > most;
}

export function refusal(message: string): LocalAnswer {
  return { ok: false, error: { code: ExitCode.PROTOCOL, message, legacy: -71 } };
}

export function response(status: number, answer: LocalAnswer): Buffer {
  const text = JSON.stringify(answer);
  const line = `HTTP/1.1 ${status} ${REASONS[status] ?? "Refused"}`;
  const fields = `Content-Type: application/json\r\nContent-Length: ${Buffer.byteLength(text)}`;
  return Buffer.from(`${line}\r\n${fields}\r\n\r\n${text}`);
}

/** Made once, however many watchers get the line. */
export const chunk = perObject((line: WatchLine): Buffer => {
  const text = `${JSON.stringify(line)}\n`;
  return Buffer.from(`${Buffer.byteLength(text).toString(16)}\r\n${text}\r\n`);
});
