import type { CorosyncConfig } from "./model.ts";

/** Why no transport of ours can carry these links; null when one can. */
export function unsupportedLink({ transport, links }: CorosyncConfig): string | null {
  if (transport === "udp" && links[0]?.broadcast)
    return "broadcast: yes is not supported; use a multicast address, knet or udpu";
  const sctp = links.find((link) => link.transport === "sctp");
  if (transport !== "knet" || sctp === undefined) return null;
  return `knet_transport sctp (link ${sctp.link}) is not supported; use udp`;
}
