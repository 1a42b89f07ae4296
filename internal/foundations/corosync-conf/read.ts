import { err, ok, type Result } from "../base/mod.ts";
import { checkWords } from "./check-words.ts";
import { parseDscp } from "./dscp.ts";
import { type ConfValueError, checkIntegers } from "./keys.ts";
import { isAddress } from "./local-node.ts";
import type { CorosyncConfig, CryptoCipher, CryptoHash, IpVersion, Transport } from "./model.ts";
import { notInEffect } from "./not-in-effect.ts";
import { deviceWarnings } from "./read-device.ts";
import { interfaceSections, readLinks } from "./read-links.ts";
import { checkLogging, readLogging } from "./read-logging.ts";
import { readMtu } from "./read-mtu.ts";
import { addressNames, type Resolved, readNodes } from "./read-nodes.ts";
import { readQuorum } from "./read-quorum.ts";
import { readTimers } from "./read-timers.ts";
import { type ConfSection, lastValue } from "./tree.ts";

export interface ConfMeaningError {
  /** Set when Corosync finds the fault while it reads the line, null when afterwards. */
  line: number | null;
  message: string;
  /** Found while logging is set up: Corosync then has no log yet, and another exit code. */
  logging?: boolean;
}

/** The meaning of a parsed corosync.conf, or the first complaint in Corosync's words. */
export function readConf(
  root: ConfSection,
  resolved: Resolved = new Map(),
): Result<CorosyncConfig, ConfMeaningError> {
  const badInteger: ConfValueError | null = checkIntegers(root);
  if (badInteger !== null) return err(badInteger);
  const badWord = checkWords(root);
  if (badWord !== null) return err(badWord);
  const badLogging = checkLogging(root);
  if (badLogging !== null) return err({ line: null, message: badLogging, logging: true });
  const totem = (name: string) => lastValue(root, "totem", name);
  const transport = totem("transport") ?? "knet";
  if (!["knet", "udpu", "udp"].includes(transport)) {
    return refuse("Invalid transport type. Should be udpu, udp or knet");
  }
  const crypto = readCrypto(totem, transport as Transport);
  if (!crypto.ok) return crypto;
  const linkMode = totem("link_mode") ?? "passive";
  if (!["active", "passive", "rr"].includes(linkMode)) {
    return refuse(
      `parse error in config: The Knet link mode "${linkMode}" specified is invalid.  ` +
        "It must be active, passive or rr.\n",
    );
  }
  const nodes = readNodes(root, transport as Transport, resolved);
  if (!nodes.ok) return refuse(nodes.error);
  if (nodes.value.length === 0 && interfaceSections(root).length === 0) {
    return refuse("parse error in config: No interfaces defined");
  }
  if ((totem("version") ?? "2") !== "2") {
    return refuse(
      "parse error in config: This totem parser can only parse version 2 configurations.",
    );
  }
  const timers = readTimers(root, nodes.value.length);
  if (!timers.ok) return refuse(`parse error in config: ${timers.error}`);
  const links = readLinks(root, transport as Transport, nodes.value, timers.value.token);
  if (!links.ok) return refuse(`parse error in config: ${links.error}`);
  const quorum = readQuorum(root, nodes.value);
  if (!quorum.ok) return refuse(quorum.error);
  const move = lastValue(root, "system", "move_to_root_cgroup");
  const clusterName = totem("cluster_name") ?? "";
  const device = deviceWarnings(root, {
    clusterName,
    nodes: nodes.value,
    quorum: quorum.value.settings,
  });
  return ok({
    clusterName,
    clusterUuid: totem("cluster_uuid"),
    configVersion: BigInt(totem("config_version") ?? "0"),
    transport: transport as Transport,
    ipVersion: ipVersionOf(root) as IpVersion,
    dscp: parseDscp(totem("ip_dscp") ?? "0") ?? 0,
    netMtu: readMtu(root, "netmtu") || (transport === "knet" ? 65536 : 1500),
    linkMode: (links.value.length > 1 ? linkMode : "passive") as CorosyncConfig["linkMode"],
    crypto: { ...crypto.value, keyFile: totem("keyfile"), key: totem("key") },
    knetMtu: readMtu(root, "knet_mtu"),
    knetPmtudIntervalS: Number(totem("knet_pmtud_interval") ?? "0") || 30,
    compressionModel: totem("knet_compression_model") ?? "none",
    compressionThreshold: Number(totem("knet_compression_threshold") ?? "0"),
    blockUnlistedIps: totem("block_unlisted_ips") !== "no",
    nodes: nodes.value,
    links: links.value,
    timers: timers.value,
    quorum: quorum.value.settings,
    logging: readLogging(root),
    schedRr: lastValue(root, "system", "sched_rr") !== "no",
    nice: niceOf(lastValue(root, "system", "priority")),
    moveToRootCgroup: move === "yes" || move === "no" ? move : "auto",
    quickDetection: ["yes", "on", "1"].includes(totem("muster_quick_detection") ?? "no"),
    stateDir: lastValue(root, "system", "state_dir") ?? "/var/lib/corosync",
    warnings: [
      ...quorum.value.warnings,
      ...sharedNames(nodes.value),
      ...device,
      ...notInEffect(root),
    ],
  });
}

export function ipVersionOf(root: ConfSection): string {
  const multicast = lastValue(root, "totem", "transport") === "udp";
  return lastValue(root, "totem", "ip_version") || (multicast ? "ipv4" : "ipv6-4");
}

/** For those who look up no names: each gets an address, and so an id, that no machine has. */
export function readConfUnresolved(root: ConfSection): Result<CorosyncConfig, ConfMeaningError> {
  const names = addressNames(root).filter((name) => !isAddress(name));
  const standIns = names.map((name, at): [string, string[]] => [
    name,
    [`255.255.${at >> 8}.${at & 255}`],
  ]);
  return readConf(root, new Map(standIns));
}

/** The ring runs with them, but the engines end when two such nodes are members. */
function sharedNames(nodes: CorosyncConfig["nodes"]): string[] {
  const names = nodes.flatMap((node) => node.name ?? []);
  return [...new Set(names.filter((name, at) => names.indexOf(name) !== at))].map(
    (name) =>
      `corosync.conf: several nodes are named '${name}': pacemaker exits on all nodes as soon as two of these are members`,
  );
}

/** What the ring logs of this file, quorum options that it sets aside included. */
export function confWarnings(root: ConfSection): string[] {
  const read = readConfUnresolved(root);
  return read.ok ? read.value.warnings : notInEffect(root);
}

function niceOf(priority: string | null): number {
  if (priority === "max") return -20;
  if (priority === "min") return 19;
  return Math.trunc(Number(priority)) || 0;
}

function readCrypto(
  totem: (name: string) => string | null,
  transport: Transport,
): Result<{ cipher: CryptoCipher; hash: CryptoHash }, ConfMeaningError> {
  const secure = totem("secauth") === "on";
  const cipher = totem("crypto_cipher") ?? (secure ? "aes256" : "none");
  const hash = totem("crypto_hash") ?? (secure ? "sha256" : "none");
  if (cipher !== "none" && hash === "none") {
    return refuse("crypto_cipher requires crypto_hash with value other than none");
  }
  const off = cipher === "none" && hash === "none";
  if (!off && transport !== "knet") {
    return refuse(
      "parse error in config: crypto_cipher & crypto_hash are only valid for the Knet transport.",
    );
  }
  return ok({ cipher: cipher as CryptoCipher, hash: hash as CryptoHash });
}

function refuse(message: string): { ok: false; error: ConfMeaningError } {
  return err({ line: null, message: message.trimEnd() });
}
