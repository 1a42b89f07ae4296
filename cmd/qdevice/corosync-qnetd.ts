/** The arbitrator: the daemon that gives clusters a third vote, on a machine outside them. */

import { createServer } from "node:net";
import { out } from "../../internal/command-support/program/mod.ts";
import { err, Limits, ok, type Result } from "../../internal/foundations/base/mod.ts";
import { QNETD_PORT } from "../../internal/foundations/corosync-conf/mod.ts";
import type { Log } from "../../internal/foundations/ports/mod.ts";
import { underRoot } from "../../internal/host/os/mod.ts";
import {
  CertificateStore,
  SocketStream,
  serverHandshake,
} from "../../internal/host/qdevice/mod.ts";
import { anyAddress } from "../../internal/host/sockets/mod.ts";
import {
  ARBITRATOR_CERTIFICATES,
  Arbitrator,
  type ArbitratorOptions,
  type ArbitratorStatus,
  type TlsMode,
} from "../../internal/ring/qdevice/mod.ts";
import { patientClock, runDaemon, type Service } from "./daemon.ts";
import { readOptions, usageError } from "./options.ts";

const USAGE = `usage: corosync-qnetd [-46dfhv] [-l listen_addr] [-p listen_port] [-s tls]
                      [-c client_cert_required] [-m max_clients]

  -4, -6      Listen on IPv4 or on IPv6.
  -d          Log debug messages too.
  -f          Stay in the foreground.
  -v          Print the version and exit.
  -l address  Listen on this address (default: all).
  -p port     Listen on this port (default: ${QNETD_PORT}).
  -s tls      Offer TLS (on, the default), refuse it (off) or require it (req).
  -c on|off   Whether a TLS client needs a certificate (default: on).
  -m number   Serve at most this many nodes (default: ${Limits.qnetdClients}).
`;

const VERSION = "Corosync Qdevice Network Daemon, version '3.0.3' (muster)\n";
const TLS_MODES = new Map<string, TlsMode>([
  ["on", "on"],
  ["off", "off"],
  ["req", "required"],
  ["required", "required"],
]);

interface Options extends ArbitratorOptions {
  host: string | undefined;
  port: number;
}

/** What the local socket answers. */
export interface QnetdStatus extends ArbitratorStatus {
  address: string;
}

export async function main(argv: string[], name: string): Promise<number> {
  const given = readOptions(name, argv, "46dfvc:l:m:p:S:s:", USAGE);
  if (typeof given === "number") return given;
  if (given.has("v")) {
    out(VERSION);
    return 0;
  }
  const options = interpret(given);
  if (!options.ok) return usageError(`${name}: ${options.error}\n`);
  return runDaemon("corosync-qnetd", argv, given, (log) => listen(options.value, log));
}

function interpret(given: ReadonlyMap<string, string>): Result<Options> {
  const tls = TLS_MODES.get(given.get("s")?.toLowerCase() ?? "on");
  const certificate = given.get("c")?.toLowerCase() ?? "on";
  const port = Number(given.get("p") ?? QNETD_PORT);
  const most = Number(given.get("m") ?? 0);
  if (tls === undefined) return err("-s must be on, off or req");
  if (!/^(on|yes|1|off|no|0)$/.test(certificate)) return err("-c must be on or off");
  if (!Number.isInteger(port) || port < 1 || port > 65_535) return err("-p must be 1 to 65535");
  if (!Number.isInteger(most) || most < 0) return err("-m must be a number");
  return ok({
    tls,
    port,
    mostClients: most || Limits.qnetdClients,
    certificateRequired: /^(on|yes|1)$/.test(certificate),
    host: given.get("l") ?? (given.has("4") ? "0.0.0.0" : undefined),
  });
}

async function listen(options: Options, log: Log): Promise<Service> {
  const { host, port, tls, certificateRequired } = options;
  const store = new CertificateStore(underRoot(ARBITRATOR_CERTIFICATES));
  if (tls !== "off" && !store.isInitialized)
    throw new Error(`${store.folder} has no certificates: run 'pcs qdevice setup model net'`);
  const credentials = tls === "off" ? { ca: "" } : store.credentials("server");
  const handshake = serverHandshake(credentials, certificateRequired);
  const arbitrator = new Arbitrator(options, patientClock, log);
  const server = createServer((socket) => {
    const stream = new SocketStream(socket, handshake);
    stream.events = arbitrator.accept(stream, `${socket.remoteAddress}:${socket.remotePort}`);
  });
  await new Promise<void>((resolve, reject) =>
    server.listen(port, host ?? anyAddress(), resolve).on("error", reject),
  );
  const address = `${host ?? "*"}:${port}`;
  log.write("notice", `Listening on ${address}`);
  return {
    status: (): QnetdStatus => ({ ...arbitrator.status, address }),
    stop: () => server.close(),
  };
}
