/**
 * Tries a TCP port without the server's program noticing. The last packet of the handshake is held back, and the
 * connection is reset before it would go out. So nothing is logged, and MariaDB counts no aborted login against the node.
 */
import { dlopen } from "bun:ffi";
import { closeSync } from "node:fs";
import type { Sample } from "../../engine/health/mod.ts";
import { addressBytes } from "../../foundations/base/mod.ts";
import type { Cancel } from "../../foundations/ports/mod.ts";

const [AF_INET, AF_INET6] = [2, 10];
const STREAM_NONBLOCK_CLOEXEC = 1 | 0o4000 | 0o2000000;
/** Level and name of these options. */
const ERROR = [1, 4] as const;
const LINGER = [1, 13] as const;
/** On a client's socket, it makes the kernel hold the last packet back for 200 ms. */
const DEFER_ACCEPT = [6, 9] as const;
const [POLLOUT, ECONNREFUSED] = [4, 111];
const POLL_MS = 50;
/** The discard port. Where a service has no known port, a refusal from this one shows the route. */
const ANY_PORT = 9;

const [ON, RESET_AT_CLOSE] = [new Int32Array([1]), new Int32Array([1, 0])];

/** The open attempts share one timer, since waking the thread costs more than an attempt. */
const polls = new Set<() => void>();
let timer: Timer | undefined;
let libc: ReturnType<typeof openLibc> | null = null;

function openLibc() {
  return dlopen("libc.so.6", {
    socket: { args: ["i32", "i32", "i32"], returns: "i32" },
    setsockopt: { args: ["i32", "i32", "i32", "ptr", "u32"], returns: "i32" },
    getsockopt: { args: ["i32", "i32", "i32", "ptr", "ptr"], returns: "i32" },
    connect: { args: ["i32", "ptr", "u32"], returns: "i32" },
    getsockname: { args: ["i32", "ptr", "ptr"], returns: "i32" },
    getpeername: { args: ["i32", "ptr", "ptr"], returns: "i32" },
    poll: { args: ["ptr", "u64", "i32"], returns: "i32" },
  }).symbols;
}

export const CANNOT_ASK: Sample = { miss: { code: "cannot-ask", detail: "" } };

/** Silence gives no result: the caller ends the attempt. */
export function knock(ip: string, port: number | null, done: (sample: Sample) => void): Cancel {
  libc ??= openLibc();
  const target = Buffer.from(addressBytes(ip));
  const [family, offset] = target.length === 4 ? [AF_INET, 4] : [AF_INET6, 8];
  const fd = libc.socket(family, STREAM_NONBLOCK_CLOEXEC, 0);
  if (fd < 0) throw new Error("no socket");
  libc.setsockopt(fd, ...DEFER_ACCEPT, ON, 4);
  libc.setsockopt(fd, ...LINGER, RESET_AT_CLOSE, 8);
  // struct sockaddr_in or sockaddr_in6
  const address = Buffer.alloc(28);
  address.writeUInt16LE(family, 0);
  address.writeUInt16BE(port ?? ANY_PORT, 2);
  address.set(target, offset);
  libc.connect(fd, address, address.length);
  libc.getsockname(fd, address, new Uint32Array([address.length]));
  // This node would answer itself, as a balancer's back end does that has the address on its loopback interface.
  const isOwn = address.subarray(offset, offset + target.length).equals(target);
  const poll = (): void => {
    const sample = isOwn ? CANNOT_ASK : resultOf(fd);
    if (sample === null) return;
    end();
    done(port === null && sample.miss?.code === "refused" ? {} : sample);
  };
  const end = (): void => {
    if (polls.delete(poll)) closeSync(fd);
    if (polls.size === 0) clearInterval(timer);
  };
  if (polls.size === 0) timer = setInterval(pollAll, POLL_MS);
  polls.add(poll);
  return end;
}

function pollAll(): void {
  for (const poll of polls) poll();
}

/** Null while the attempt is open. */
function resultOf(fd: number): Sample | null {
  // struct pollfd
  if (libc!.poll(new Int32Array([fd, POLLOUT]), 1, 0) <= 0) return null;
  const error = new Int32Array(1);
  libc!.getsockopt(fd, ...ERROR, error, new Uint32Array([4]));
  if (error[0] !== 0)
    return { miss: { code: error[0] === ECONNREFUSED ? "refused" : "silent", detail: "" } };
  // Without a route, nothing was sent.
  return libc!.getpeername(fd, Buffer.alloc(28), new Uint32Array([28])) === 0 ? {} : CANNOT_ASK;
}
