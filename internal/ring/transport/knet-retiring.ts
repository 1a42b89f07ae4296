/**
 * A link that a reload removes stays while it is the only way to some node: that node may not have
 * heard of the reload yet, or its file may be the old one.
 */
import { type Host, type KnetState, type OwnLink, reachable } from "./knet-state.ts";

/** Marks the links that are configured no more, and closes those whose number a new one takes. */
export function retireLinks(state: KnetState): void {
  const { settings, addresses, me } = state.config;
  for (const own of state.links.values()) {
    const wanted = settings.links.find(({ link }) => link === own.link);
    own.retired = wanted === undefined;
    if (wanted === undefined) continue;
    const address = addresses.get(me.nodeId)?.get(own.link);
    if (wanted.port !== own.port || address !== own.address) closeLink(state, own);
  }
}

export function closeUnneededLinks(state: KnetState): void {
  for (const own of state.links.values()) {
    if (own.retired && !state.hosts.values().some((host) => needsRetired(state, host))) {
      closeLink(state, own);
    }
  }
}

function needsRetired({ links }: KnetState, host: Host): boolean {
  const hasOther = host.paths.some(
    (path) => path.state.connected && !links.get(path.link)?.retired,
  );
  return !hasOther && (host.kin || reachable(host));
}

function closeLink({ links, hosts }: KnetState, own: OwnLink): void {
  links.delete(own.link);
  if (!links.values().some(({ socket }) => socket === own.socket)) own.socket.close();
  // In the same step: no packet may choose a path whose link is gone.
  for (const host of hosts.values())
    host.paths = host.paths.filter(({ link }) => link !== own.link);
}
