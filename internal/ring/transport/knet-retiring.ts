/**
 * A link that a reload removes stays while it is the only way to some node: that node may not have
 * heard of the reload yet, or its file may be the old one.
 */
import { type Host, type KnetState, type OwnLink, reachable } from "./knet-state.ts";

/** Marks the links that are configured no more, and closes those that are in a new one's way. */
export function retireLinks(state: KnetState): void {
  const { settings, addresses, me } = state.config;
  for (const own of state.links.values()) {
    const byNumber = settings.links.find(({ link }) => link === own.link);
    const byPlace = settings.links.find(
      ({ link, port }) => port === own.port && addresses.get(me.nodeId)?.get(link) === own.address,
    );
    own.retired = byNumber === undefined;
    if (byNumber !== byPlace) closeLink(state, own);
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
  own.socket.close();
  links.delete(own.link);
  // In the same step: no packet may choose a path whose link is gone.
  for (const host of hosts.values())
    host.paths = host.paths.filter(({ link }) => link !== own.link);
}
