/** `muster balancer-port PORT`: the server of ocf:muster:balancer-port. That it answers is all that it tells. */
import { createServer, type Socket } from "node:net";
import { errOut } from "../../internal/command-support/program/mod.ts";

const ANSWER = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
const MOST_CONNECTIONS = 256;
/** Azure's balancer keeps a probe's connection open until its next probe. */
const LONGEST_CONNECTION_MS = 60_000;
const NOBODY = 65_534;

export function main([port = ""]: string[]): Promise<number> {
  if (!/^\d+$/.test(port)) {
    errOut("usage: muster balancer-port PORT\n");
    return Promise.resolve(64);
  }
  const open = new Set<Socket>();
  const server = createServer((socket) => {
    // The oldest makes room, so that connections that say nothing cannot keep the balancer out.
    if (open.size >= MOST_CONNECTIONS) close(open.values().next().value!);
    open.add(socket);
    const timer = setTimeout(() => close(socket), LONGEST_CONNECTION_MS);
    socket.once("data", () => socket.end(ANSWER));
    socket.on("error", () => close(socket));
    socket.on("close", () => {
      clearTimeout(timer);
      open.delete(socket);
    });
  });
  const close = (socket: Socket): void => {
    open.delete(socket);
    socket.destroy();
  };
  return new Promise((resolve) => {
    server.on("error", (error) => {
      errOut(`balancer-port: ${error.message}\n`);
      resolve(1);
    });
    server.listen(Number(port), dropRights);
  });
}

/** In a user namespace, that account may not exist. */
function dropRights(): void {
  try {
    process.setgroups?.([]);
    process.setgid?.(NOBODY);
    process.setuid?.(NOBODY);
  } catch {
    // The server reads no file and runs no program.
  }
}
