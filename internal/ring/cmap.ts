import { type CmapValue, confToCmap } from "../corosync-conf/mod.ts";
import { ServiceId } from "../wire/mod.ts";
import type { RingDaemon } from "./daemon.ts";
import type { Histogram } from "./lateness.ts";
import { tokenAdviceMs } from "./token-advice.ts";

type Map_ = Map<string, CmapValue>;

/** How many kinds of messages each service has. */
const FUNCTIONS = { cmap: 1, cfg: 5, cpg: 7, quorum: 0, votequorum: 4 };

/** The keys of corosync-cmapctl's two maps, made when they are asked for. */
export function icmap(daemon: RingDaemon): Map_ {
  const map = confToCmap(daemon.config.tree);
  for (const [key, value] of daemon.userKeys) map.set(key, value);
  const { settings, me } = daemon.config;
  const u32 = (key: string, value: number) => map.set(key, { type: "u32", value });
  const str = (key: string, value: string) => map.set(key, { type: "str", value });
  services(daemon, map);
  u32("nodelist.local_node_pos", me.position);
  for (const node of settings.nodes) u32(`nodelist.node.${node.position}.nodeid`, node.nodeId);
  for (const [link, address] of me.addresses) str(`totem.interface.${link}.bindnetaddr`, address);
  for (const kind of ["uid", "gid"] as const) {
    for (const id of daemon.admittedByFiles[kind])
      map.set(`uidgid.config.${kind}.${id}`, { type: "u8", value: 1 });
  }
  runtimeConfig(daemon, u32, str);
  members(daemon, map);
  const quorum = daemon.member.quorumStatus;
  const ids = quorum.nodes.map((node) => node.nodeId);
  u32("runtime.votequorum.this_node_id", me.nodeId);
  if (ids.length > 0) {
    u32("runtime.votequorum.lowest_node_id", Math.min(...ids));
    u32("runtime.votequorum.highest_node_id", Math.max(...ids));
  }
  const flag = (name: string, on: boolean) =>
    map.set(`runtime.votequorum.${name}`, { type: "u8", value: on ? 1 : 0 });
  const { awaited } = daemon.member.keyChange;
  if (awaited.length > 0) str("runtime.muster.key_awaits", awaited.join(" "));
  flag("two_node", settings.quorum.twoNode);
  flag("wait_for_all_status", daemon.member.quorum.waitingForAll);
  return map;
}

function services({ member: { stack } }: RingDaemon, map: Map_): void {
  for (const [name, id] of Object.entries(ServiceId)) {
    map.set(`internal_configuration.service.${id}.name`, {
      type: "str",
      value: `corosync_${name}`,
    });
    map.set(`internal_configuration.service.${id}.ver`, { type: "u32", value: 0 });
    const prefix = `runtime.services.${name}`;
    map.set(`${prefix}.service_id`, { type: "u16", value: id });
    for (let fn = 0; fn < FUNCTIONS[name as keyof typeof ServiceId]; fn += 1) {
      map.set(`${prefix}.${fn}.tx`, { type: "u64", value: stack.sent.of(id, fn) });
      map.set(`${prefix}.${fn}.rx`, { type: "u64", value: stack.delivered.of(id, fn) });
    }
  }
}

function runtimeConfig(
  daemon: RingDaemon,
  u32: (key: string, value: number) => void,
  str: (key: string, value: string) => void,
): void {
  const { settings } = daemon.config;
  const t = settings.timers;
  const values: Record<string, number> = {
    block_unlisted_ips: settings.blockUnlistedIps ? 1 : 0,
    cancel_token_hold_on_retransmit: t.cancelTokenHoldOnRetransmit ? 1 : 0,
    consensus: t.consensus,
    downcheck: t.downcheck,
    fail_recv_const: t.failRecv,
    heartbeat_failures_allowed: t.heartbeatFailuresAllowed,
    hold: t.hold,
    join: t.join,
    max_messages: t.maxMessages,
    max_network_delay: t.maxNetworkDelay,
    merge: t.merge,
    miss_count_const: t.missCount,
    send_join: t.sendJoin,
    seqno_unchanged_const: t.seqnoUnchanged,
    token: t.token,
    token_retransmit: t.tokenRetransmit,
    token_retransmits_before_loss_const: t.tokenRetransmitsBeforeLoss,
    token_warning: t.tokenWarning,
    window_size: t.windowSize,
  };
  for (const [key, value] of Object.entries(values)) u32(`runtime.config.totem.${key}`, value);
  if (settings.transport === "knet") {
    for (const link of settings.links) {
      const prefix = `runtime.config.totem.interface.${link.link}`;
      u32(`${prefix}.knet_ping_interval`, link.pingIntervalMs);
      u32(`${prefix}.knet_ping_timeout`, link.pingTimeoutMs);
    }
    u32("runtime.config.totem.knet_mtu", settings.knetMtu);
    u32("runtime.config.totem.knet_pmtud_interval", settings.knetPmtudIntervalS);
    str("runtime.config.totem.knet_compression_model", settings.compressionModel);
  }
  str("runtime.force_gather", "no");
}

function members(daemon: RingDaemon, map: Map_): void {
  const present = daemon.member.stack.totem.members;
  for (const [node, count] of daemon.member.joinCounts) {
    const prefix = `runtime.members.${node}`;
    const addresses = [...(daemon.config.addresses.get(node) ?? [])];
    const ip = addresses.map(([link, address]) => `r(${link}) ip(${address}) `).join("");
    const version = daemon.member.versions.versions.get(node) ?? 0n;
    map.set(`${prefix}.config_version`, { type: "u64", value: String(version) });
    map.set(`${prefix}.ip`, { type: "str", value: ip });
    map.set(`${prefix}.join_count`, { type: "u32", value: count });
    const status = present.includes(node) ? "joined" : "left";
    map.set(`${prefix}.status`, { type: "str", value: status });
  }
}

const SRP_COUNTERS = {
  commit_entered: "commitEntered",
  gather_entered: "gatherEntered",
  operational_entered: "operationalEntered",
  operational_token_lost: "tokenLosses",
  consensus_timeouts: "consensusTimeouts",
  recovery_entered: "recoveryEntered",
  mcast_rx: "mcastReceived",
  mcast_tx: "mcastSent",
  mcast_retx: "mcastRetransmitted",
  memb_join_tx: "joinsSent",
  orf_token_rx: "tokensReceived",
} as const;

/** The statistics map. Keys under `stats.muster` are ours. */
export function statsMap(daemon: RingDaemon): Map_ {
  const map: Map_ = new Map();
  const u64 = (key: string, value: number) => map.set(`stats.${key}`, { type: "u64", value });
  const totem = daemon.member.stack.totem.stats;
  u64("srp.continuous_gather", totem.continuousGather);
  for (const [key, field] of Object.entries(SRP_COUNTERS))
    u64(`srp.${key}`, totem[field] - (daemon.clearedCounts.get(key) ?? 0));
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
  const limit = daemon.member.stack.totem.silenceLimitMs;
  if (limit !== null) map.set("stats.muster.silence_limit_ms", { type: "dbl", value: limit });
  map.set("stats.muster.token_advice_ms", {
    type: "u32",
    value: tokenAdviceMs(daemon.config, daemon.lateness),
  });
  return map;
}

export function clearStats(daemon: RingDaemon, what: string): void {
  daemon.lateness.clear();
  if (what === "knet" || what === "all") daemon.transport?.clearStats?.();
  if (what !== "totem" && what !== "all") return;
  for (const [key, field] of Object.entries(SRP_COUNTERS))
    daemon.clearedCounts.set(key, daemon.member.stack.totem.stats[field]);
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
