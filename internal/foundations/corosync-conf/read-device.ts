/** What `quorum.device` means to corosync-qdevice. A mistake here stops the device, never the ring. */
import { err, ok, type Result } from "../base/mod.ts";
import type { CorosyncConfig } from "./model.ts";
import { type ConfSection, sectionsNamed } from "./tree.ts";

export const HEARTBEAT_BOUNDS_MS = { least: 1_000, most: 120_000 };
export const QNETD_PORT = 5403;
export const DEVICE_CANNOT_VOTE = "The quorum device cannot vote";
const MOST_HEURISTICS = 32;
const LONGEST_MS = 2 ** 32 - 1;

/** Which half wins when nothing else decides: that with the lowest, the highest or this node id. */
export type TieBreaker = "lowest" | "highest" | number;

export interface Heuristics {
  /** `sync`: only at a new connection or membership. `on`: at intervals too. */
  mode: "on" | "sync";
  timeoutMs: number;
  syncTimeoutMs: number;
  intervalMs: number;
  commands: { name: string; argv: string[] }[];
}

export interface DeviceSettings {
  clusterName: string;
  host: string;
  port: number;
  /** 0: either. */
  ipVersion: number;
  tls: "on" | "off" | "required";
  algorithm: "ffsplit" | "lms" | "2nodelms";
  tieBreaker: TieBreaker;
  keepActive: boolean;
  waitForAll: boolean;
  timeoutMs: number;
  syncTimeoutMs: number;
  heartbeatMs: number;
  connectTimeoutMs: number;
  heuristics: Heuristics | null;
}

class Mistake extends Error {}

const SWITCH: Record<string, "on" | "off"> = { yes: "on", 1: "on", no: "off", 0: "off" };

/** The options of all sections `quorum.device.NAME`. Later ones win. */
class Subsection {
  readonly values: Map<string, string>;
  readonly #name: string;

  constructor(root: ConfSection, name: string) {
    const options = sectionsNamed(root, "quorum")
      .flatMap((quorum) => sectionsNamed(quorum, "device"))
      .flatMap((device) => sectionsNamed(device, name))
      .flatMap((section) => section.options);
    this.values = new Map(options.map((option) => [option.name, option.value]));
    this.#name = name;
  }

  mistake(option: string, expected: string): Mistake {
    return new Mistake(`quorum.device.${this.#name}.${option} must be ${expected}`);
  }

  /** The first word is the default. */
  word<const Word extends string>(option: string, words: readonly Word[]): Word {
    const value = this.values.get(option)?.toLowerCase() ?? words[0]!;
    const found = words.find((word) => word === value || word === SWITCH[value]);
    if (found === undefined) throw this.mistake(option, `one of ${words.join(", ")}`);
    return found;
  }

  number(option: string, fallback: number, least: number, most: number): number {
    const value = this.values.get(option);
    if (value === undefined) return Math.floor(fallback);
    if (/^\d+$/.test(value) && Number(value) >= least && Number(value) <= most)
      return Number(value);
    throw this.mistake(option, `a number from ${least} to ${most}`);
  }
}

type Cluster = Pick<CorosyncConfig, "clusterName" | "nodes" | "quorum">;

export function deviceWarnings(root: ConfSection, cluster: Cluster): string[] {
  const settings = readDeviceSettings(root, cluster);
  return settings?.ok === false ? [`${DEVICE_CANNOT_VOTE}: ${settings.error}`] : [];
}

/** Null when the file has no device. */
export function readDeviceSettings(
  root: ConfSection,
  config: Cluster,
): Result<DeviceSettings> | null {
  const { clusterName, nodes, quorum } = config;
  if (quorum.device === null) return null;
  const { model, votes, timeoutMs, syncTimeoutMs } = quorum.device;
  try {
    if (model !== "net") throw new Mistake("quorum.device.model must be net");
    if (clusterName === "") throw new Mistake("totem.cluster_name must be set");
    if (timeoutMs < HEARTBEAT_BOUNDS_MS.least)
      throw new Mistake(`quorum.device.timeout must be at least ${HEARTBEAT_BOUNDS_MS.least}`);
    const net = readNet(new Subsection(root, "net"), timeoutMs);
    if (net.algorithm === "ffsplit" && (votes !== 1 || nodes.some((node) => node.votes !== 1)))
      throw new Mistake("with ffsplit, quorum.device.votes and the votes of each node must be 1");
    if (net.algorithm === "2nodelms" && nodes.length !== 2)
      throw new Mistake("2nodelms needs exactly two nodes");
    const heuristics = readHeuristics(new Subsection(root, "heuristics"), quorum.device);
    const { waitForAll } = quorum;
    return ok({ clusterName, ...net, waitForAll, timeoutMs, syncTimeoutMs, heuristics });
  } catch (error) {
    if (error instanceof Mistake) return err(error.message);
    throw error;
  }
}

function readNet(
  net: Subsection,
  timeoutMs: number,
): Omit<
  DeviceSettings,
  "clusterName" | "waitForAll" | "timeoutMs" | "syncTimeoutMs" | "heuristics"
> {
  const host = net.values.get("host") ?? "";
  if (host === "") throw net.mistake("host", "set");
  const { least, most } = HEARTBEAT_BOUNDS_MS;
  const heartbeatMs = Math.min(most, Math.max(least, Math.floor(0.8 * timeoutMs)));
  const namesNode = /^\d/.test(net.values.get("tie_breaker") ?? "");
  return {
    host,
    port: net.number("port", QNETD_PORT, 1, 65_535),
    ipVersion: Number(net.word("force_ip_version", ["0", "4", "6"])),
    tls: net.word("tls", ["on", "off", "required"]),
    algorithm: net.word("algorithm", ["ffsplit", "lms", "2nodelms"]),
    tieBreaker: namesNode
      ? net.number("tie_breaker", 0, 1, 2 ** 32 - 1)
      : net.word("tie_breaker", ["lowest", "highest"]),
    keepActive: net.word("keep_active_partition_tie_breaker", ["on", "off"]) === "on",
    heartbeatMs,
    connectTimeoutMs: net.number("connect_timeout", heartbeatMs, least, most),
  };
}

function readHeuristics(
  section: Subsection,
  device: { timeoutMs: number; syncTimeoutMs: number },
): Heuristics | null {
  const mode = section.word("mode", ["off", "on", "sync"]);
  const lines = [...section.values].filter(([name]) => name.startsWith("exec_"));
  if (mode === "off" || lines.length === 0) return null;
  if (lines.length > MOST_HEURISTICS)
    throw new Mistake(`quorum.device.heuristics may have at most ${MOST_HEURISTICS} commands`);
  const commands = lines.map(([name, line]) => {
    const argv = commandWords(line);
    if (argv === null) throw section.mistake(name, "a command line with all its quotes closed");
    return { name, argv };
  });
  return {
    mode,
    timeoutMs: section.number("timeout", device.timeoutMs / 2, 1, LONGEST_MS),
    syncTimeoutMs: section.number("sync_timeout", device.syncTimeoutMs / 2, 1, LONGEST_MS),
    intervalMs: section.number("interval", 3 * device.timeoutMs, 1, LONGEST_MS),
    commands,
  };
}

/** Double quotes and backslashes group words as in a shell; nothing else is special. */
function commandWords(line: string): string[] | null {
  const word = /(?:\\.|"(?:\\.|[^"\\])*"|[^\s"\\])+/g;
  const words = line.match(word);
  if (words === null || line.replace(word, "").trim() !== "") return null;
  return words.map((each) =>
    each.replace(
      /\\(.)|"((?:\\.|[^"\\])*)"/g,
      (_, escaped?: string, quoted = "") => escaped ?? quoted.replace(/\\(["\\])/g, "$1"),
    ),
  );
}
