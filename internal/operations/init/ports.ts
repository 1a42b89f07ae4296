/** Tries the cluster's own ports between its future members, which all run this at the same time. */
import { createSocket } from "node:dgram";
import { connect, createServer, isIPv6 } from "node:net";
import { PORTS, type PortReport } from "../../administration/init/mod.ts";
import type { PortQuestion } from "../../reports/status/mod.ts";

const LIMIT_MS = 10_000;
const REPEAT_MS = 200;
const CONNECT_MS = 2_000;
/** A machine that has heard all others sends for this long more, so that they hear it too. */
const LINGER_MS = 1_500;

export async function tryPorts({ own, peers, arbitrator }: PortQuestion): Promise<PortReport> {
  const [from] = own;
  if (from === undefined) return standInForArbitrator(peers.length);
  const reports = await Promise.all([
    ...own.map((address, link) =>
      exchange(
        address,
        peers.flatMap((peer) => peer[link] ?? []),
        PORTS.ring + link,
      ),
    ),
    ...peers.map(([to]) => reach(from, to!, PORTS.pcsd)),
    arbitrator === null ? [] : reach(from, arbitrator, PORTS.arbitrator),
  ]);
  return reports.flat();
}

/** The part of a node whose ring has the ports: it only sends, from each of its addresses to the peer's on that link. */
export function knock(own: string[], peer: string[]): Disposable {
  const sockets = own.map((address) =>
    createSocket(isIPv6(address) ? "udp6" : "udp4")
      .on("error", () => {})
      .bind(0, address),
  );
  const sending = setInterval(() => {
    for (const [link, to] of peer.entries())
      sockets[link]?.send("muster init", PORTS.ring + link, to, () => {});
  }, REPEAT_MS);
  return {
    [Symbol.dispose]() {
      clearInterval(sending);
      for (const socket of sockets) socket.close();
    },
  };
}

async function repeat(isDone: () => boolean | Promise<boolean>): Promise<boolean> {
  for (
    const endMs = performance.now() + LIMIT_MS;
    performance.now() < endMs;
    await Bun.sleep(REPEAT_MS)
  )
    if (await isDone()) return true;
  return false;
}

async function exchange(to: string, peers: string[], port: number): Promise<PortReport> {
  const unheard = new Set(peers);
  const socket = createSocket(isIPv6(to) ? "udp6" : "udp4", (_, { address }) =>
    unheard.delete(address),
  );
  const isBound = await new Promise((done) =>
    socket.on("error", () => done(false)).bind(port, to, () => done(true)),
  );
  if (isBound) {
    const sending = setInterval(() => {
      for (const peer of peers) socket.send("muster init", port, peer, () => {});
    }, REPEAT_MS);
    await repeat(() => unheard.size === 0);
    await Bun.sleep(LINGER_MS);
    clearInterval(sending);
    socket.close();
  }
  return [...unheard].map((from) => ({ protocol: "udp", port, from, to }));
}

async function reach(from: string, to: string, port: number): Promise<PortReport> {
  const connects = (): Promise<boolean> =>
    new Promise((done) => {
      const socket = connect(port, to, () => end(true)).on("error", () => end(false));
      const timer = setTimeout(() => end(false), CONNECT_MS);
      function end(isOpen: boolean): void {
        clearTimeout(timer);
        socket.destroy();
        done(isOpen);
      }
    });
  return (await repeat(connects)) ? [] : [{ protocol: "tcp", port, from, to }];
}

/** Whether a port neither takes a connection nor refuses it. A firewall that answers as the machine would goes unnoticed. */
export function isFiltered(to: string, port: number): Promise<boolean> {
  return new Promise((done) => {
    const socket = connect(port, to, () => end(false)).on("error", (error: NodeJS.ErrnoException) =>
      end(error.code !== "ECONNREFUSED"),
    );
    const timer = setTimeout(() => end(true), LIMIT_MS);
    function end(isSo: boolean): void {
      clearTimeout(timer);
      socket.destroy();
      done(isSo);
    }
  });
}

/** If the port is taken, an arbitrator already answers there. */
async function standInForArbitrator(nodes: number): Promise<PortReport> {
  let awaited = nodes;
  const server = createServer((socket) => {
    awaited -= 1;
    socket.on("error", () => {}).end();
  });
  server.on("error", () => (awaited = 0)).listen(PORTS.arbitrator);
  await repeat(() => awaited <= 0);
  server.close();
  return [];
}
