import type { CmapValue } from "../../foundations/corosync-conf/mod.ts";
import type { TotemStats } from "../../ring/totem/mod.ts";
import { PacketType } from "../../ring/wire/mod.ts";
import type { RingDaemon } from "./daemon.ts";
import type { Histogram } from "./lateness.ts";
import { tokenAdviceMs } from "./token-advice.ts";

type Map_ = Map<string, CmapValue>;

/** After more consensus timeouts in a row, Corosync suspects the firewall. */
const TOLERATED_GATHERS = 3;

function srpCounters(totem: TotemStats): [string, number][] {
  return Object.entries({
    commit_entered: totem.commitEntered,
    commit_token_lost: totem.tokenLosses.commit,
    gather_entered: totem.gatherEntered,
    gather_token_lost: totem.tokenLosses.gather,
    operational_entered: totem.operationalEntered,
    operational_token_lost: totem.tokenLosses.operational,
    recovery_entered: totem.recoveryEntered,
    recovery_token_lost: totem.tokenLosses.recovery,
    consensus_timeouts: totem.consensusTimeouts,
    mcast_rx: totem.mcastReceived,
    mcast_tx: totem.mcastSent,
    mcast_retx: totem.mcastRetransmitted,
    orf_token_rx: totem.tokensReceived,
    orf_token_tx: totem.tokensSent,
    memb_commit_token_rx: totem.received[PacketType.commitToken]!,
    memb_commit_token_tx: totem.commitTokensSent,
    memb_join_rx: totem.received[PacketType.join]!,
    memb_join_tx: totem.joinsSent,
    memb_merge_detect_rx: totem.received[PacketType.mergeDetect]!,
    memb_merge_detect_tx: totem.mergeDetectsSent,
    token_hold_cancel_rx: totem.received[PacketType.holdCancel]!,
    token_hold_cancel_tx: totem.holdCancelsSent,
    rx_msg_dropped: Object.values(totem.dropped).reduce((sum, count) => sum + count, 0),
  });
}

/** The statistics map. Keys under `stats.muster` are ours. */
export function statsMap(daemon: RingDaemon): Map_ {
  const map: Map_ = new Map();
  const u64 = (key: string, value: number) => map.set(`stats.${key}`, { type: "u64", value });
  const totem = daemon.member.stack.totem.stats;
  u64("srp.continuous_gather", totem.continuousGather);
  for (const [key, count] of srpCounters(totem))
    u64(`srp.${key}`, count - (daemon.clearedCounts.get(key) ?? 0));
  map.set("stats.srp.firewall_enabled_or_nic_failure", {
    type: "u8",
    value: Number(totem.continuousGather > TOLERATED_GATHERS),
  });
  u64(
    "srp.time_since_token_last_received",
    Math.round(daemon.lateness.sinceToken(performance.now())),
  );
  for (const [index, { atMs, delayMs }] of daemon.lateness.pauses.entries()) {
    u64(`schedmiss.${index}.timestamp`, atMs);
    map.set(`stats.schedmiss.${index}.delay`, { type: "flt", value: delayMs });
  }
  u64("muster.silenced", totem.silenced);
  for (const [cause, count] of Object.entries(totem.dropped)) {
    u64(`muster.dropped.${cause}`, count);
  }
  for (const [key, count] of Object.entries(daemon.transport?.counters() ?? {})) {
    u64(`muster.transport.${key}`, count);
  }
  u64("ipcs.global.active", daemon.clients.all.size);
  linkStats(daemon, map);
  histogram(map, "stats.muster.token_rotation", daemon.lateness.rotation);
  histogram(map, "stats.muster.lateness", daemon.lateness.timerLate);
  // Without quick detection, a node may be silent until the token times out.
  const limit = daemon.member.stack.totem.silenceLimitMs ?? daemon.config.settings.timers.token;
  map.set("stats.muster.silence_limit_ms", { type: "dbl", value: limit });
  map.set("stats.muster.token_advice_ms", {
    type: "u32",
    value: tokenAdviceMs(daemon.config, daemon.lateness),
  });
  return map;
}

export function clearStats(daemon: RingDaemon, what: string): void {
  daemon.lateness.clear();
  if (what === "schedmiss" || what === "all") daemon.lateness.pauses = [];
  if (what === "knet" || what === "all") daemon.transport?.clearStats?.();
  if (what !== "totem" && what !== "all") return;
  for (const [key, count] of srpCounters(daemon.member.stack.totem.stats))
    daemon.clearedCounts.set(key, count);
}

function linkStats(daemon: RingDaemon, map: Map_): void {
  if (daemon.config.settings.transport !== "knet") return;
  for (const [key, value] of daemon.transport?.stats?.() ?? []) map.set(`stats.knet.${key}`, value);
  for (const link of daemon.links) {
    for (const node of link.nodes) {
      const prefix = `stats.knet.node${node.nodeId}.link${link.link}`;
      map.set(`${prefix}.connected`, { type: "u8", value: node.connected ? 1 : 0 });
      map.set(`${prefix}.enabled`, { type: "u8", value: node.enabled ? 1 : 0 });
      map.set(`${prefix}.down_count`, { type: "u32", value: node.downCount });
      const latency = Math.round((node.latencyMs ?? 0) * 1000);
      map.set(`${prefix}.latency_ave`, { type: "u32", value: latency });
      map.set(`${prefix}.mtu`, { type: "u32", value: node.mtu });
    }
  }
}

function histogram(map: Map_, prefix: string, values: Histogram): void {
  const dbl = (key: string, value: number) =>
    map.set(`${prefix}.${key}`, { type: "dbl", value: Number(value.toFixed(3)) });
  dbl("p50_ms", values.percentile(0.5));
  dbl("p99_ms", values.percentile(0.99));
  dbl("p99_9_ms", values.percentile(0.999));
  dbl("max_ms", values.max);
}
