/** Asks a service on this machine. It uses a plain socket, so no proxy, name lookup or redirect can lead elsewhere. */

import { isIP } from "node:net";
import type { Socket } from "bun";
import type { Sample } from "../../engine/health/mod.ts";
import type { Miss } from "../../foundations/events/mod.ts";
import type { Cancel } from "../../foundations/ports/mod.ts";
import { hasAddress } from "../sockets/own-addresses.ts";
import { MOST_BYTES } from "./answer.ts";
import { dialogueOf, type Target } from "./dialogue.ts";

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
  let heard = "";
  let ending: Timer | undefined;
  const dialogue = dialogueOf(target);
  const goOn = (opened: Socket): void => {
    const { say, result, endsInMs } = dialogue.next(heard);
    if (say) opened.write(Buffer.from(say, "latin1"));
    if (result) done(result);
    clearTimeout(ending);
    if (heard.length >= MOST_BYTES) opened.terminate();
    else if (endsInMs === 0) opened.end();
    else if (endsInMs) ending = setTimeout(() => opened.terminate(), endsInMs);
  };
  const socket = {
    open(opened: Socket): void {
      connected = opened;
      if (isCancelled) opened.terminate();
      else if (type !== "https") goOn(opened);
    },
    handshake: goOn,
    data(opened: Socket, data: Buffer): void {
      if (heard.length < MOST_BYTES) heard += data.toString("latin1", 0, MOST_BYTES);
      goOn(opened);
    },
    close(): void {
      clearTimeout(ending);
      if (connected !== null) done({ miss: dialogue.brokenOff(heard) });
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
