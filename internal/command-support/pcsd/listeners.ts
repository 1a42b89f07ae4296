import { once } from "node:events";
import { chmodSync, chownSync, mkdirSync, rmSync } from "node:fs";
import { createServer, isIP, type ListenOptions, type Server, type Socket } from "node:net";
import { dirname } from "node:path";
import { type SecureContext, TLSSocket } from "node:tls";
import { metricsApp, type PcsdWorld, PEER_HEADER, pcsdApp } from "../../frontends/api/mod.ts";
import { clusterOwner, lookUpAccount } from "../../host/os/mod.ts";
import { anyAddress, peerOf } from "../../host/sockets/mod.ts";
import { Arrivals } from "./arrivals.ts";
import { HttpServer } from "./http-server.ts";
import type { Settings } from "./settings.ts";

const BIND_RETRY_MS = 5_000;

/** HTTPS on the addresses asked for. Each connection takes the certificate of its moment. */
export async function listenOnNetwork(
  world: PcsdWorld,
  settings: Settings,
  certificate: () => SecureContext,
  opened: DisposableStack,
): Promise<void> {
  const app = pcsdApp(world, false);
  const http = new HttpServer((request, address) => app.fetch(request, { address }));
  opened.defer(() => http.close());
  const arrivals = new Arrivals((socket) => {
    if (opened.disposed) return void socket.destroy();
    const address = socket.remoteAddress ?? "";
    http.accept(new TLSSocket(socket, { isServer: true, secureContext: certificate() }), address);
  });
  for (const where of placesOf(settings)) {
    const server = await listen(world, where, (socket) => arrivals.add(socket), true);
    opened.defer(() => void server.close());
  }
}

/** Plain HTTP for Prometheus. An exporter that still has the port must not cost the node its pcsd. */
export async function listenForScrapes(
  world: PcsdWorld,
  { metrics }: Settings,
  opened: DisposableStack,
  retryMs: number = BIND_RETRY_MS,
): Promise<void> {
  const app = metricsApp(world);
  const http = new HttpServer((request) => app.fetch(request));
  opened.defer(() => http.close());
  const accept = (socket: Socket): void => http.accept(socket, socket.remoteAddress ?? "");
  for (const where of placesOf(metrics))
    await listenWhenFree(world, where, accept, opened, retryMs);
}

/** An address may come up after pcsd, and an exporter may be stopped later. Complains once. */
async function listenWhenFree(
  world: PcsdWorld,
  where: ListenOptions,
  accept: (socket: Socket) => void,
  opened: DisposableStack,
  retryMs: number,
): Promise<void> {
  const place = `port ${where.port} of ${where.host}`;
  const attempt = async (first: boolean): Promise<void> => {
    if (opened.disposed) return;
    try {
      const server = await listen(world, where, accept);
      if (opened.disposed) return void server.close();
      opened.defer(() => void server.close());
      if (!first) world.log.write("info", `PCSD_METRICS_ADDR: metrics are now on ${place}`);
    } catch (error) {
      const complaint = `metrics are not served on ${place} until that address can be bound: ${(error as Error).message}`;
      if (first) world.log.write("error", `PCSD_METRICS_ADDR: ${complaint}`);
      setTimeout(() => void attempt(false), retryMs).unref();
    }
  };
  await attempt(true);
}

function placesOf({ port, addresses }: Settings["metrics"]): ListenOptions[] {
  const hosts = distinct(addresses);
  // Alone, `::` stands for IPv4 too; in a list it leaves IPv4 to the others.
  return hosts.map((host) => ({ host, port, ipv6Only: hosts.length > 1 && host === "::" }));
}

/** Without the addresses that a wildcard among them covers: they could not be bound beside it. */
function distinct(addresses: string[]): string[] {
  if (addresses.includes("::") && anyAddress() !== "::") {
    const others = addresses.filter((address) => address !== "::");
    return others.length === 0 ? ["0.0.0.0"] : distinct(others);
  }
  return addresses.filter((address) => {
    const wildcard = isIP(address) === 6 ? "::" : "0.0.0.0";
    return address === wildcard || !addresses.includes(wildcard);
  });
}

/** The Unix socket, where the kernel says who asks. */
export async function listenLocally(world: PcsdWorld, opened: DisposableStack): Promise<void> {
  const path = world.path("/run/pcsd.socket");
  const app = pcsdApp(world, true);
  const http = new HttpServer(async (request, uid) => {
    const account = await lookUpAccount(Number(uid));
    request.headers.set(PEER_HEADER, account?.user ?? "");
    return app.fetch(request, { address: uid });
  });
  opened.defer(() => http.close());
  mkdirSync(dirname(path), { recursive: true });
  rmSync(path, { force: true });
  const server = await listen(world, { path }, (socket) => {
    const peer = peerOf((socket as { _handle?: { fd: number } })._handle?.fd ?? -1);
    if (peer === null) socket.destroy();
    else http.accept(socket, String(peer.uid));
  });
  opened.defer(() => void server.close());
  const owner = clusterOwner();
  if (owner !== null && process.getuid?.() === 0) chownSync(path, 0, owner.gid);
  chmodSync(path, 0o660);
}

export async function listen(
  world: PcsdWorld,
  where: ListenOptions,
  accept: (socket: Socket) => void,
  pauseOnConnect = false,
): Promise<Server> {
  const server = createServer({ noDelay: true, pauseOnConnect }, (socket) => {
    socket.on("error", () => socket.destroy());
    accept(socket);
  });
  await once(server.listen(where), "listening");
  return server.on("error", (error) => world.log.write("error", error.message));
}
