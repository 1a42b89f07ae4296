import { familyOf } from "../../../ring/member/mod.ts";
import { type Assemblies, BulkReceiver, KnetReceiver, LinkState } from "../../../ring/wire/mod.ts";
import { canonical } from "../address.ts";
import { linkTimers } from "./knet-config.ts";
import type { KnetState, Path } from "./knet-state.ts";
import { PathStats } from "./knet-stats.ts";

/** Brings the nodes and the ways to them into line with the configuration; what is known stays. */
export function arrangeHosts(state: KnetState, assemblies: Assemblies): void {
  const { settings, me } = state.config;
  const listed = new Set<number>();
  for (const { nodeId } of settings.nodes) {
    if (nodeId === me.nodeId) continue;
    listed.add(nodeId);
    const before = state.hosts.get(nodeId);
    state.hosts.set(nodeId, {
      nodeId,
      paths: pathsTo(state, nodeId),
      receiver: before?.receiver ?? new KnetReceiver(nodeId, assemblies),
      bulk: before?.bulk ?? new BulkReceiver(),
      isMuster: before?.isMuster ?? false,
      spokenTo: before?.spokenTo ?? false,
      turn: 0,
    });
  }
  for (const nodeId of state.hosts.keys()) if (!listed.has(nodeId)) state.hosts.delete(nodeId);
}

function pathsTo({ config, hosts, links, ports }: KnetState, nodeId: number): Path[] {
  const { settings, addresses } = config;
  const now = ports.now();
  const before = hosts.get(nodeId)?.paths ?? [];
  const paths: Path[] = [];
  for (const link of settings.links) {
    const text = addresses.get(nodeId)?.get(link.link);
    if (text === undefined || !links.has(link.link)) continue;
    const address = canonical(text);
    const old = before.find((path) => path.link === link.link && path.address === address);
    const timers = linkTimers(link, settings);
    old?.state.retime(timers, now);
    const state = old?.state ?? new LinkState(timers, now);
    const ipVersion = familyOf(address);
    const { port, priority } = link;
    paths.push({
      link: link.link,
      text,
      address,
      ipVersion,
      port,
      priority,
      state,
      stats: old?.stats ?? new PathStats(),
    });
  }
  const retired = before.filter((path) => links.get(path.link)?.retired);
  return [...paths, ...retired.map((path) => ({ ...path, priority: -1 }))];
}
