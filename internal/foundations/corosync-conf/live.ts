/** What can change while the ring runs. */
import { linkNumberOf } from "./keys.ts";
import type { CorosyncConfig, LinkSettings } from "./model.ts";
import {
  addOption,
  addSection,
  type ConfSection,
  lastValue,
  removeOption,
  sectionsNamed,
} from "./tree.ts";

/** Options that are read once, at the start. */
const FIXED: Record<string, string[]> = {
  totem: ["transport", "cluster_name", "ip_version", "ip_dscp", "netmtu", "clear_node_high_bit"],
  quorum: ["provider"],
  system: ["sched_rr", "priority", "move_to_root_cgroup", "state_dir"],
};

/** Only knet has these. They wait with the transport, or a file for udpu would lay a knet ring open. */
const ENCRYPTION = ["crypto_cipher", "crypto_hash", "secauth"];

/** Those that are read once for each link, when it is made. */
const FIXED_OF_LINK: Record<string, keyof LinkSettings> = {
  mcastport: "port",
  mcastaddr: "mcastAddress",
  bindnetaddr: "bindAddress",
  broadcast: "broadcast",
  ttl: "ttl",
};

const OF_LOGGER =
  "debug to_stderr to_syslog to_logfile to_file logfile logfile_priority " +
  "syslog_facility syslog_priority syslog_level";

const WRITABLE: Record<string, string> = {
  totem:
    "token token_coefficient token_warning token_retransmit token_retransmits_before_loss_const " +
    "hold join send_join consensus merge downcheck fail_recv_const seqno_unchanged_const " +
    "max_network_delay window_size max_messages miss_count_const " +
    "knet_pmtud_interval knet_mtu knet_compression_model knet_compression_level " +
    "knet_compression_threshold block_unlisted_ips cancel_token_hold_on_retransmit link_mode " +
    "config_version muster_quick_detection",
  "totem.interface":
    "knet_link_priority knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count",
  quorum: "expected_votes two_node",
  logging: `${OF_LOGGER} timestamp blackbox fileline function_name`,
  "logging.logger_subsys": `${OF_LOGGER} subsys`,
};

/** Whether a write to this cmap key changes the running ring. */
export function isLiveKey(key: string): boolean {
  const [, section = "", name = ""] =
    /^(totem\.interface)\.[0-7]\.(\w+)$/.exec(key) ??
    /^(logging\.logger_subsys)\.\w+\.(\w+)$/.exec(key) ??
    /^(totem|quorum|logging)\.(\w+)$/.exec(key) ??
    [];
  return WRITABLE[section]?.split(" ").includes(name) === true;
}

/** Sets the option that a cmap key stands for; null removes it. */
export function setKey(root: ConfSection, key: string, value: string | null): void {
  const path = key.split(".");
  const name = path.pop()!;
  const sections = sectionsAt([root], path);
  for (const section of sections) removeOption(section, name);
  if (value !== null) addOption(sections.at(-1)!, name, value);
}

/** Sections whose cmap keys hold the value of one of their options. */
const KEYED_BY = new Map([
  ["interface", "linknumber"],
  ["logger_subsys", "subsys"],
]);

/** All sections of that path; one is made where there is none. */
function sectionsAt(parents: ConfSection[], [name, ...rest]: string[]): ConfSection[] {
  if (name === undefined) return parents;
  const by = KEYED_BY.get(name);
  const id = by === undefined ? undefined : rest.shift();
  const fits = (section: ConfSection): boolean =>
    by === "linknumber"
      ? linkNumberOf(section) === Number(id)
      : id === undefined || section.options.some((o) => o.name === by && o.value === id);
  const found = parents.flatMap((parent) => sectionsNamed(parent, name)).filter(fits);
  if (found.length > 0) return sectionsAt(found, rest);
  const made = addSection(parents.at(-1)!, name);
  if (by !== undefined && id !== undefined) addOption(made, by, id);
  return sectionsAt([made], rest);
}

/** Puts the running values of fixed options into a reloaded file; the keys that had differed. */
export function keepFixed(next: ConfSection, running: ConfSection): string[] {
  const isKnet = (root: ConfSection) =>
    (lastValue(root, "totem", "transport") ?? "knet") === "knet";
  const switches = isKnet(next) !== isKnet(running);
  const keep = (section: string, names: string[]): string[] =>
    names.flatMap((name) => {
      const value = lastValue(running, section, name);
      if (value === lastValue(next, section, name)) return [];
      setKey(next, `${section}.${name}`, value);
      return [`${section}.${name}`];
    });
  return [
    ...Object.entries(FIXED).flatMap(([section, names]) => keep(section, names)),
    ...keep("totem", switches ? ENCRYPTION : []),
  ];
}

/** The same for the links that stay; `settings` is what `next` meant before this call. */
export function keepFixedOfLinks(
  next: ConfSection,
  settings: CorosyncConfig,
  running: CorosyncConfig,
): string[] {
  return settings.links.flatMap((link) => {
    const old = runningLink(running, link.link);
    return Object.entries(FIXED_OF_LINK).flatMap(([name, field]) => {
      if (old === undefined || old[field] === link[field]) return [];
      const key = `totem.interface.${link.link}.${name}`;
      setKey(next, key, old[field] === null || old[field] === false ? null : String(old[field]));
      return [key];
    });
  });
}

/** The link that goes on under this number. Only knet can make links anew. */
export function runningLink(running: CorosyncConfig, link: number): LinkSettings | undefined {
  return running.links.find((old) => old.link === link || running.transport !== "knet");
}
