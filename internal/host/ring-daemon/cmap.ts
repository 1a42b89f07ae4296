import { type CmapValue, confToCmap } from "../../foundations/corosync-conf/mod.ts";
import { familyOf } from "../../ring/member/mod.ts";
import { ServiceId } from "../../ring/wire/mod.ts";
import { addressesByLink } from "./config.ts";
import type { RingDaemon } from "./daemon.ts";
import { multicastAddress } from "./transport/udp-multicast.ts";

type Map_ = Map<string, CmapValue>;

/** How many kinds of messages each service has. */
const FUNCTIONS = { cmap: 1, cfg: 5, cpg: 7, quorum: 0, votequorum: 4 };

const TIE_BREAKERS = { lowest: 1, highest: 2, list: 3 };
const CS_OK = 1;
const CS_ERR_INVALID_PARAM = 7;

/** The keys of corosync-cmapctl's default map, made when they are asked for. */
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
  const level = map.get("totem.knet_compression_level") ?? { type: "i32", value: 0 };
  map.set("runtime.config.totem.knet_compression_level", level);
  for (const what of ["flight_data", "state"]) str(`runtime.blackbox.dump_${what}`, "no");
  const { awaited } = daemon.member.keyChange;
  if (awaited.length > 0) str("runtime.muster.key_awaits", awaited.join(" "));
  for (const { link, port } of settings.transport === "knet" ? settings.links : [])
    map.set(`runtime.config.totem.interface.${link}.mcastport`, { type: "u16", value: port });
  if (settings.transport === "udp") multicast(daemon, map);
  members(daemon, map);
  reloads(daemon, map);
  votequorum(daemon, map);
  return map;
}

function multicast({ config: { settings, addresses, me } }: RingDaemon, map: Map_): void {
  for (const { link, port, mcastAddress } of settings.links) {
    const ipv6 = familyOf(addresses.get(me.nodeId)?.get(link) ?? "") === 6;
    const group = mcastAddress ?? multicastAddress(settings.clusterName, ipv6);
    map.set(`totem.interface.${link}.mcastaddr`, { type: "str", value: group });
    map.set(`totem.interface.${link}.mcastport`, { type: "u16", value: port });
  }
}

function reloads({ member }: RingDaemon, map: Map_): void {
  const { inProgress, lastOutcome } = member.reconfiguration;
  for (const key of ["reload_in_progress", "totemconfig_reload_in_progress"])
    map.set(`config.${key}`, { type: "u8", value: Number(inProgress) });
  if (lastOutcome === null) return;
  map.set("config.reload_status", {
    type: "i32",
    value: lastOutcome.ok ? CS_OK : CS_ERR_INVALID_PARAM,
  });
  if (!lastOutcome.ok)
    map.set("runtime.muster.reload_error", { type: "str", value: lastOutcome.error });
}

function votequorum(daemon: RingDaemon, map: Map_): void {
  const { settings, me } = daemon.config;
  const u32 = (name: string, value: number) =>
    map.set(`runtime.votequorum.${name}`, { type: "u32", value });
  const quorum = daemon.member.quorumStatus;
  const ids = quorum.nodes.map((node) => node.nodeId);
  u32("this_node_id", me.nodeId);
  if (ids.length > 0) {
    u32("lowest_node_id", Math.min(...ids));
    u32("highest_node_id", Math.max(...ids));
  }
  const flag = (name: string, on: boolean) =>
    map.set(`runtime.votequorum.${name}`, { type: "u8", value: on ? 1 : 0 });
  flag("two_node", settings.quorum.twoNode);
  flag("wait_for_all_status", daemon.member.quorum.waitingForAll);
  const { autoTieBreaker, autoTieBreakerNode: rule, expectedVotesTracking } = settings.quorum;
  if (quorum.device !== null) {
    flag("qdevice_connected", quorum.device.connected);
    u32("qdevice_votes", quorum.device.casts ? quorum.device.votes : 0);
  }
  u32("atb_type", autoTieBreaker ? TIE_BREAKERS[Array.isArray(rule) ? "list" : rule] : 0);
  u32("ev_barrier", daemon.member.quorum.barrier);
  if (expectedVotesTracking) u32("ev_tracking_barrier", daemon.member.quorum.mostExpected);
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
    knet_compression_threshold: settings.compressionThreshold,
    knet_mtu: settings.knetMtu,
    knet_pmtud_interval: settings.knetPmtudIntervalS,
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
  }
  str("runtime.config.totem.knet_compression_model", settings.compressionModel);
  str("runtime.force_gather", "no");
}

function members(daemon: RingDaemon, map: Map_): void {
  const present = daemon.member.stack.totem.members;
  for (const [node, count] of daemon.member.joinCounts) {
    const prefix = `runtime.members.${node}`;
    const ip = addressesByLink(daemon.config, node)
      .map(([link, address]) => `r(${link}) ip(${address}) `)
      .join("");
    const version = daemon.member.versions.versions.get(node) ?? 0n;
    map.set(`${prefix}.config_version`, { type: "u64", value: String(version) });
    map.set(`${prefix}.ip`, { type: "str", value: ip });
    map.set(`${prefix}.join_count`, { type: "u32", value: count });
    const status = present.includes(node) ? "joined" : "left";
    map.set(`${prefix}.status`, { type: "str", value: status });
  }
}
