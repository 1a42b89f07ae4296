/**
 * A link that a reload removes stays while it is the only way to some node: that node may not have
 * heard of the reload yet, or its file may be the old one.
 */
import type { RingConfig } from "../../../ring/member/mod.ts";
import { type Host, type KnetState, type OwnLink, type Path, reachable } from "./knet-state.ts";

/** Throws if `next` gives the number of such a link to a new one, which may never work. */
export function checkLastWaysStay(state: KnetState, next: RingConfig): void {
  for (const { nodeId, paths } of state.hosts.values()) {
    const working = paths.filter((path) => path.state.connected);
    if (working.length === 0 || !next.addresses.has(nodeId)) continue;
    if (!working.every((path) => isReplaced(state, next, nodeId, path))) continue;
    throw new Error(
      `the removed link ${working[0]!.link} is still the only working link to node ${nodeId}. ` +
        "Make another link work (corosync-cfgtool -s) before you add a link with that number again",
    );
  }
}

function isReplaced({ links }: KnetState, next: RingConfig, nodeId: number, path: Path): boolean {
  const own = links.get(path.link);
  const wanted = next.settings.links.find(({ link }) => link === path.link);
  if (!own?.retired || wanted === undefined) return false;
  const addressOf = (node: number) => next.addresses.get(node)?.get(path.link);
  return (
    wanted.port !== own.port ||
    addressOf(next.me.nodeId) !== own.address ||
    addressOf(nodeId) !== path.text
  );
}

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

/** No status lists such a link, and a restart closes it. */
export function warnOfLastWays(state: KnetState): void {
  for (const { link, retired } of state.links.values()) {
    if (!retired) continue;
    const ids = [...state.hosts.values()]
      .filter((host) => needsRetired(state, host))
      .map((host) => host.nodeId);
    state.events.log(
      "warning",
      `The removed link ${link} stays open until another reaches node ${ids.join(", ")}. ` +
        "Check corosync-cfgtool -s before you restart a node",
    );
  }
}

function needsRetired({ links }: KnetState, host: Host): boolean {
  const hasOther = host.paths.some(
    (path) => path.state.connected && !links.get(path.link)?.retired,
  );
  return !hasOther && (host.isMuster || reachable(host));
}

function closeLink({ links, hosts }: KnetState, own: OwnLink): void {
  links.delete(own.link);
  if (!links.values().some(({ socket }) => socket === own.socket)) own.socket.close();
  // In the same step: no packet may choose a path whose link is gone.
  for (const host of hosts.values())
    host.paths = host.paths.filter(({ link }) => link !== own.link);
}
