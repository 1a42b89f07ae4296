import { once } from "node:events";
import { chmodSync, chownSync, mkdirSync, rmSync } from "node:fs";
import { createServer, isIP, type ListenOptions, type Server, type Socket } from "node:net";
import { dirname } from "node:path";
import { type SecureContext, TLSSocket } from "node:tls";
import { metricsApp, type PcsdWorld, PEER_HEADER, pcsdApp } from "../../internal/api/mod.ts";
import { lookUpAccount } from "../../internal/host/accounts.ts";
import { anyAddress } from "../../internal/host/any-address.ts";
import { clusterOwner } from "../../internal/host/ownership.ts";
import { peerOf } from "../../internal/host/peer.ts";
import { HttpServer } from "./http-server.ts";
import type { Settings } from "./settings.ts";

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
  const accept = (socket: Socket): void => {
    const address = socket.remoteAddress ?? "";
    http.accept(new TLSSocket(socket, { isServer: true, secureContext: certificate() }), address);
  };
  await listenOnAll(world, settings, accept, opened);
}

/** Plain HTTP for Prometheus. An exporter that still has the port must not cost the node its pcsd. */
export async function listenForScrapes(
  world: PcsdWorld,
  { metrics }: Settings,
  opened: DisposableStack,
): Promise<void> {
  const app = metricsApp(world);
  const http = new HttpServer((request) => app.fetch(request));
  opened.defer(() => http.close());
  const accept = (socket: Socket): void => http.accept(socket, socket.remoteAddress ?? "");
  await listenOnAll(world, metrics, accept, opened).catch((error: Error) =>
    world.log.write(
      "error",
      `PCSD_METRICS_ADDR: no metrics on port ${metrics.port}: ${error.message}`,
    ),
  );
}

async function listenOnAll(
  world: PcsdWorld,
  { port, addresses }: Pick<Settings, "port" | "addresses">,
  accept: (socket: Socket) => void,
  opened: DisposableStack,
): Promise<void> {
  const hosts = distinct(addresses);
  for (const host of hosts) {
    // Alone, `::` stands for IPv4 too; in a list it leaves IPv4 to the others.
    const ipv6Only = hosts.length > 1 && host === "::";
    const server = await listen(world, { host, port, ipv6Only }, accept);
    opened.defer(() => void server.close());
  }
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
): Promise<Server> {
  const server = createServer({ noDelay: true }, (socket) => {
    socket.on("error", () => socket.destroy());
    accept(socket);
  });
  await once(server.listen(where), "listening");
  return server.on("error", (error) => world.log.write("error", error.message));
}
