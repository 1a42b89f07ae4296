import type { RingConfig } from "../../../ring/member/mod.ts";
import { LateUdpSocket } from "../../sockets/mod.ts";
import type { CutList } from "./cut.ts";
import { KnetTransport } from "./knet.ts";
import { loadCrypto } from "./knet-config.ts";
import type { KnetPorts } from "./knet-ports.ts";
import { checkSupported } from "./supported.ts";
import type { HostTransport, TransportEvents } from "./transport.ts";
import { UdpTransport } from "./udp-multicast.ts";
import { UDP_BUFFER_BYTES } from "./udp-peers.ts";
import { UdpuTransport } from "./udpu.ts";

/** Opens what corosync.conf names. Rejects with a reason for the log. */
export async function openTransport(
  config: RingConfig,
  cut: CutList,
  events: TransportEvents,
): Promise<HostTransport> {
  const { settings } = config;
  checkSupported(settings);
  switch (settings.transport) {
    case "udpu":
      return UdpuTransport.open(config, cut, events);
    case "udp":
      return UdpTransport.open(config, cut, events);
    case "knet":
      return openKnet(config, cut, events);
  }
}

async function openKnet(
  config: RingConfig,
  cut: CutList,
  events: TransportEvents,
): Promise<HostTransport> {
  const faults = new Map<string, Promise<Error | null>>();
  const ports: KnetPorts = {
    now: () => performance.now(),
    after: (delayMs, run) => setTimeout(run, delayMs),
    openSocket: (options) => {
      const socket = new LateUdpSocket({
        ...options,
        log: events.log,
        bufferBytes: UDP_BUFFER_BYTES,
        dscp: config.settings.dscp,
        dontFragment: true,
      });
      faults.set(`${options.address} ${options.port}`, socket.fault);
      return socket;
    },
    loadKey: loadCrypto,
    isCut: (node, address) => cut.has(node, address),
    firstSeq: Math.floor(Math.random() * 65536),
  };
  const transport = new KnetTransport(config, ports, events);
  for (const fault of await Promise.all(faults.values())) if (fault !== null) throw fault;
  transport.start();
  return transport;
}
