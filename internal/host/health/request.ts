/** Asks a service on this machine. It uses a plain socket, so no proxy, name lookup or redirect can lead elsewhere. */

import { isIP, isIPv6 } from "node:net";
import type { Socket } from "bun";
import { CHECK_USER_AGENT, type CheckTarget } from "../../cib/mod.ts";
import type { Miss } from "../../events/mod.ts";
import type { Sample } from "../../health/mod.ts";
import type { Cancel } from "../../ports/mod.ts";
import { hasAddress } from "../sockets/own-addresses.ts";
import { MOST_BYTES, readAnswer } from "./answer.ts";

export type Target = Exclude<CheckTarget, { type: "program" }>;

/** After the verdict, a server gets this long to close the connection. */
const CLOSING_SECONDS = 4;
/** This machine lacks something, which says nothing about the service. */
const OWN_ERRORS = ["EMFILE", "ENFILE", "ENOMEM", "ENOBUFS", "EACCES", "EPERM"];

/** A host's name is only sent along, for virtual hosts. */
function addressesOf(host: string): string[] {
  if (isIP(host) === 0) return ["127.0.0.1", "::1"];
  const isOwn = /^(127\.|::1?$|0\.0\.0\.0$)/.test(host) || hasAddress(host);
  return isOwn ? [host] : [];
}

/** Only the first call of `done` counts. */
export function request(target: Target, done: (sample: Sample) => void): Cancel {
  const { type, host, port } = target;
  const addresses = addressesOf(host);
  const miss = (code: Miss["code"], detail: string): void => done({ miss: { code, detail } });
  let connected: Socket | null = null;
  let isCancelled = false;
  let text = "";
  const socket = {
    open(opened: Socket): void {
      connected = opened;
      if (isCancelled) opened.terminate();
      else if (type === "http") opened.write(requestText(target));
      else if (type === "tcp") {
        done({});
        opened.end();
      }
    },
    handshake(opened: Socket): void {
      opened.write(requestText(target));
    },
    data(opened: Socket, data: Buffer): void {
      if (text.length < MOST_BYTES) text += data.toString("latin1", 0, MOST_BYTES);
      const answer = readAnswer(text);
      const isWrong = answer && answer.status >= 400 && !target.statuses?.includes(answer.status);
      if (isWrong) miss("status", String(answer.status));
      else if (answer?.isWhole) done({});
      // The rest is read, because servers log a connection that is reset.
      if (text.length >= MOST_BYTES) opened.terminate();
      else if (isWrong || answer?.isWhole || !"HTTP/".startsWith(text.slice(0, 5)))
        opened.timeout(CLOSING_SECONDS);
    },
    timeout: (opened: Socket): void => opened.terminate(),
    close(): void {
      if (connected !== null) miss(readAnswer(text) ? "broken-off" : "no-http", String(port));
    },
    error: (): void => undefined,
  };
  const serverName = target.hostHeader?.split(":")[0] ?? host;
  // The certificate is for the clients' name of the service, and the connection never leaves this machine.
  const tls = type === "https" && {
    rejectUnauthorized: false,
    ...(isIP(serverName) === 0 && { serverName }),
  };
  const connect = (): void => {
    Bun.connect({ hostname: addresses.shift()!, port, tls, socket }).catch(
      ({ code = "" }: NodeJS.ErrnoException) => {
        if (OWN_ERRORS.includes(code)) miss("cannot-ask", code);
        else if (addresses.length > 0 && !isCancelled) connect();
        else miss("refused", String(port));
      },
    );
  };
  if (addresses.length === 0) miss("foreign-address", host);
  else connect();
  return () => {
    isCancelled = true;
    connected?.terminate();
  };
}

function requestText({ type, host, port, path, hostHeader }: Target): string {
  const name = isIPv6(host) ? `[${host}]` : host;
  const authority = port === (type === "http" ? 80 : 443) ? name : `${name}:${port}`;
  return `GET ${path} HTTP/1.1\r\nHost: ${hostHeader ?? authority}\r\nUser-Agent: ${CHECK_USER_AGENT}\r\nAccept: */*\r\nConnection: close\r\n\r\n`;
}
