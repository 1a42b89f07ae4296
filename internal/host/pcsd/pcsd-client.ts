/** Requests to the pcsd of another node, as pcs 0.12 makes them. */
import { type IncomingMessage, request } from "node:http";
import { isIP } from "node:net";
import { connect, type TLSSocket } from "node:tls";
import { Limits } from "../../foundations/base/mod.ts";
import { within } from "../os/clock.ts";

interface Destination {
  addr: string;
  port: number;
}

export interface PcsdTarget {
  /** Addresses, tried in order until one connects. */
  destinations: Destination[];
  /** Token of an earlier authentication. */
  token?: string;
  /** Whom we act for, if not for the token's owner; groups are separated by spaces. */
  caller?: { user: string; groups: string };
}

/** The layer that failed, so that the user is told what to look at. */
export type PcsdFailure =
  | { layer: "name" | "tcp" | "tls" | "silent" | "timeout" | "protocol"; message: string }
  | { layer: "authentication" | "permission" | "unsupported" | "refused"; message: string };

export type PcsdAnswer = { ok: true; body: string } | { ok: false; failure: PcsdFailure };

const TIMEOUT_MS = 60_000;
/** Time for an address to connect while there is another to try. */
const CONNECT_MS = 5_000;
export const PCSD_PORT = 2224;

/**
 * POST with a form when `form` has entries, else GET. Never throws. We make the connection
 * ourselves: so no proxy or redirect can lead it elsewhere, and a request that may have arrived is
 * never sent to a second address.
 */
export async function callPcsd(
  target: PcsdTarget,
  path: string,
  form: Record<string, string> = {},
  timeoutMs: number = TIMEOUT_MS,
  binary: Record<string, Uint8Array> = {},
): Promise<PcsdAnswer> {
  const body = requestBody(path, form, binary);
  let failure: PcsdFailure = { layer: "name", message: "the host has no address" };
  for (const [index, destination] of target.destinations.entries()) {
    const left = target.destinations.length - index;
    let socket: TLSSocket | null = null;
    try {
      socket = await open(
        destination,
        left === 1 ? timeoutMs : Math.min(CONNECT_MS, timeoutMs / left),
      );
      const headers = { host: authority(destination), ...cookies(target) };
      return await inTime(timeoutMs, socket, exchange(socket, path, headers, body));
    } catch (error) {
      failure = classify(error as NodeJS.ErrnoException, destination, socket !== null);
      if (socket !== null) break;
    } finally {
      socket?.destroy();
    }
  }
  return { ok: false, failure };
}

function authority({ addr, port }: Destination): string {
  return `${addr.includes(":") ? `[${addr}]` : addr}:${port}`;
}

function open({ addr, port }: Destination, timeoutMs: number): Promise<TLSSocket> {
  const name = isIP(addr) === 0 ? { servername: addr } : {};
  // As pcs does: the token is what authenticates, certificates are each node's own.
  const socket = connect({ host: addr, port, ...name, rejectUnauthorized: false }).setNoDelay();
  const connected = new Promise<TLSSocket>((resolve, reject) => {
    socket.on("secureConnect", () => resolve(socket)).on("error", reject);
  });
  return inTime(timeoutMs, socket, connected);
}

async function inTime<T>(timeoutMs: number, socket: TLSSocket, work: Promise<T>): Promise<T> {
  const done = await within(timeoutMs, work);
  if (done !== null) return done;
  socket.destroy();
  throw new DOMException("no answer", "TimeoutError");
}

function cookies({ token, caller }: PcsdTarget): { cookie?: string } {
  if (token === undefined) return {};
  if (caller === undefined) return { cookie: `token=${token}` };
  const user = caller.user.replace(/[^\w.@$-]/gu, encodeURIComponent);
  const groups = Buffer.from(caller.groups).toString("base64");
  return { cookie: `CIB_user=${user};CIB_user_groups=${groups};token=${token}` };
}

/** A form with its fields of text and of bytes. A path under `api/` takes `data_json` as the whole body. */
export function requestBody(
  path: string,
  form: Record<string, string>,
  binary: Record<string, Uint8Array>,
): string {
  if (path.startsWith("api/")) return form["data_json"] ?? "{}";
  const fields = Object.entries(binary).map(
    ([name, bytes]) => `${name}=${Buffer.from(bytes).toString("hex").replace(/../g, "%$&")}`,
  );
  return [new URLSearchParams(form).toString(), ...fields].filter(Boolean).join("&");
}

async function exchange(
  socket: TLSSocket,
  path: string,
  headers: Record<string, string>,
  body: string,
): Promise<PcsdAnswer> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const method = body === "" ? "GET" : "POST";
    const sent = request(
      { createConnection: () => socket, method, path: `/${path}`, headers },
      resolve,
    );
    if (body !== "") sent.setHeader("content-type", "application/x-www-form-urlencoded");
    sent.on("error", reject).end(body);
  });
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response) {
    bytes += chunk.length;
    if (bytes > Limits.pcsdAnswerBytes)
      throw new Error(`the answer is larger than ${Limits.pcsdAnswerBytes} bytes`);
    chunks.push(chunk);
  }
  return judge(response.statusCode ?? 0, Buffer.concat(chunks).toString());
}

function judge(status: number, body: string): PcsdAnswer {
  const fail = (layer: PcsdFailure["layer"], message: string): PcsdAnswer => ({
    ok: false,
    failure: { layer, message },
  });
  if (status === 200) return { ok: true, body };
  if (status === 400) return fail("refused", body.trim());
  if (status === 413 || status === 503)
    return fail("refused", `${body.trim()} (HTTP error: ${status})`);
  if (status === 401) return fail("authentication", "HTTP error: 401");
  if (status === 403) return fail("permission", "HTTP error: 403");
  if (status === 404) return fail("unsupported", "HTTP error: 404");
  return fail("protocol", `HTTP error: ${status}`);
}

function classify(
  error: NodeJS.ErrnoException,
  { addr, port }: Destination,
  sent: boolean,
): PcsdFailure {
  const code = error.code ?? error.name;
  const where = `${addr}:${port}`;
  if (error.name === "TimeoutError")
    return { layer: sent ? "timeout" : "silent", message: `${where} does not answer` };
  if (/ENOTFOUND|EAI_|DNS/i.test(code)) {
    return { layer: "name", message: `the name ${addr} cannot be resolved` };
  }
  if (/ECONNREFUSED|ETIMEDOUT|EADDRNOTAVAIL|EAFNOSUPPORT|EHOSTUNREACH|ENETUNREACH/.test(code)) {
    return { layer: "tcp", message: `no connection to ${where}: ${error.message || code}` };
  }
  if (/CERT|SSL|TLS/i.test(code)) {
    return { layer: "tls", message: `TLS with ${where} failed: ${error.message}` };
  }
  return { layer: "protocol", message: `${where}: ${error.message}` };
}
