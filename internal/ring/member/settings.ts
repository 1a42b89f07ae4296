import {
  type CorosyncConfig,
  expectedVotesOf,
  MTU_BOUNDS,
} from "../../foundations/corosync-conf/mod.ts";
import type { QuorumOptions } from "../quorum/mod.ts";
import type { TotemSettings } from "../totem/mod.ts";
import { MCAST_HEADER_SIZE } from "../wire/mod.ts";
import { familyOf, type RingConfig } from "./config.ts";

/** Corosync leaves room for two multicast headers: a packet and the recovery packet around it. */
const HEADERS = 2 * MCAST_HEADER_SIZE;
const IP_AND_UDP_HEADERS = { 4: 28, 6: 48 };
const LARGEST_IP_PACKET = 65535;

/** Bytes of a totem packet. Without knet, `netmtu` is that of the network, which may drop fragments. */
export function packetRoom({ settings, addresses, me }: RingConfig): number {
  if (settings.transport === "knet") return settings.netMtu;
  const [address = ""] = addresses.get(me.nodeId)?.values() ?? [];
  const room = Math.min(settings.netMtu, LARGEST_IP_PACKET) - IP_AND_UDP_HEADERS[familyOf(address)];
  return Math.max(room, MTU_BOUNDS.netmtu[0]);
}

export function totemSettings(config: CorosyncConfig, room: number = config.netMtu): TotemSettings {
  const t = config.timers;
  return {
    token: t.token,
    tokenRetransmit: t.tokenRetransmit,
    hold: t.hold,
    consensus: t.consensus,
    join: t.join,
    sendJoin: t.sendJoin,
    merge: t.merge,
    failRecv: t.failRecv,
    syncWaitMs: config.quorum.device?.syncTimeoutMs ?? 0,
    seqnoUnchanged: t.seqnoUnchanged,
    windowSize: t.windowSize,
    maxMessages: t.maxMessages,
    missCount: t.missCount,
    tokenWarning: t.tokenWarning,
    listed: config.nodes.map((node) => node.nodeId),
    quickDetection: config.quickDetection,
    payloadLimit: room - HEADERS,
    payloadLeast: room - HEADERS,
  };
}

export function quorumOptions(config: RingConfig): QuorumOptions {
  const q = config.settings.quorum;
  const nodes = config.settings.nodes;
  const sum = nodes.reduce((total, node) => total + node.votes, 0);
  return {
    enabled: q.enabled,
    ...(!q.provider && {
      assumedVotes: Object.fromEntries(nodes.map((node) => [node.nodeId, node.votes])),
    }),
    votes: nodes.length > 0 ? config.me.votes : q.votes,
    expectedVotes: expectedVotesOf(q, nodes),
    listed: nodes.map((node) => node.nodeId),
    listedVotes: sum,
    twoNode: q.twoNode,
    waitForAll: q.waitForAll,
    lastManStanding: q.lastManStanding,
    lastManStandingWindowMs: q.lastManStandingWindowMs,
    autoTieBreaker: q.autoTieBreaker ? q.autoTieBreakerNode : null,
    allowDownscale: q.allowDownscale,
    expectedVotesTracking: q.expectedVotesTracking,
    device: q.device,
  };
}
