import type { CorosyncConfig } from "../../corosync-conf/mod.ts";
import { checkCompression } from "./knet-compression.ts";

/** Throws when corosync.conf asks for what no transport of ours can do. */
export function checkSupported({ transport, links, compressionModel }: CorosyncConfig): void {
  if (transport === "udp" && links[0]?.broadcast) {
    throw new Error("broadcast: yes is not supported; use a multicast address, knet or udpu");
  }
  if (transport !== "knet") return;
  checkCompression(compressionModel);
  const sctp = links.find((link) => link.transport === "sctp");
  if (sctp !== undefined) {
    throw new Error(`knet_transport sctp (link ${sctp.link}) is not supported; use udp`);
  }
}
