import { readFile } from "node:fs/promises";
import { hostname } from "node:os";
import { err, ok, type Result } from "../base/mod.ts";
import {
  addressNames,
  type ConfNode,
  type ConfSection,
  type CorosyncConfig,
  findLocalNode,
  parseConf,
  type Resolved,
  readConf,
} from "../corosync-conf/mod.ts";
import { settingsText } from "../host/defaults-file.ts";
import { errnoOf, errnoText } from "../host/errno-text.ts";
import { givenMachineName } from "../host/machine-name.ts";
import { ownAddresses } from "../host/own-addresses.ts";
import { canonical } from "./address.ts";
import { RingExit } from "./exit-codes.ts";
import { chooseAddress, resolveAll } from "./resolve.ts";

/** A configuration that the ring can run on. */
export interface RingConfig {
  path: string;
  tree: ConfSection;
  settings: CorosyncConfig;
  me: ConfNode;
  resolved: Resolved;
  /** Literal address by node id and link. */
  addresses: Map<number, Map<number, string>>;
}

/** What was wrong, as Corosync prints it; `logged` messages carry a time stamp and subsystem. */
export interface ConfigError {
  message: string;
  logged: boolean;
  exitCode: number;
}

/** Reads, checks and resolves a corosync.conf. */
export async function loadConfig(path: string): Promise<Result<RingConfig, ConfigError>> {
  const tree = await readTree(path);
  if (!tree.ok) return tree;
  const read = interpret(path, tree.value, await resolveAll(addressNames(tree.value)));
  if (!read.ok) return read;
  const me = await localNode(read.value);
  if (me === null) return logged("parse error in config: No valid name found for local host");
  return ok({ ...read.value, me });
}

export async function readTree(path: string): Promise<Result<ConfSection, ConfigError>> {
  let text: string;
  try {
    text = settingsText(await readFile(path));
  } catch (error) {
    const code = errnoOf(error);
    return plain(`Can't read file ${path}: ${errnoText(code) ?? code}`);
  }
  const tree = parseConf(text);
  return tree.ok ? tree : plain(`parser error: ${path}:${tree.error.line}: ${tree.error.message}`);
}

/** What the file means on any node. */
export function interpret(
  path: string,
  tree: ConfSection,
  resolved: Resolved,
): Result<Omit<RingConfig, "me">, ConfigError> {
  const settings = readConf(tree, resolved);
  if (!settings.ok) {
    const { line, message, logging } = settings.error;
    if (logging === true) return err({ message, logged: false, exitCode: RingExit.logging });
    return line === null ? logged(message) : plain(`parser error: ${path}:${line}: ${message}`);
  }
  const addresses = linkAddresses(settings.value, resolved);
  if (!addresses.ok) return logged(addresses.error);
  return ok({ path, tree, resolved, settings: settings.value, addresses: addresses.value });
}

function plain(message: string): { ok: false; error: ConfigError } {
  return err({ message, logged: false, exitCode: RingExit.config });
}

function logged(message: string): { ok: false; error: ConfigError } {
  return err({ message, logged: true, exitCode: RingExit.config });
}

/**
 * MUSTER_NODE or MUSTER_ROOT/etc/hostname name the node where several live on one machine; then
 * `bindnetaddr`, when it is exactly a node's address; then as Corosync does it.
 */
async function localNode({
  settings,
  addresses,
  resolved,
}: Omit<RingConfig, "me">): Promise<ConfNode | null> {
  const given = givenMachineName();
  if (given !== null) {
    const named = findLocalNode(settings.nodes, given);
    if (named !== null) return named;
  }
  const bind = settings.links[0]?.bindAddress ?? null;
  const bound = settings.nodes.find((node) =>
    bind !== null
      ? [...(addresses.get(node.nodeId)?.values() ?? [])].includes(canonical(bind))
      : false,
  );
  if (bound !== undefined) return bound;
  const { nodes } = settings;
  const own = ownAddresses().map(canonical);
  const isOwn = (all: string[] = []): boolean =>
    all.some((one) => own.includes(one.split("%")[0]!));
  const found =
    findLocalNode(nodes, hostname()) ??
    nodes.find((node) => [...node.addresses.values()].some((name) => isOwn(resolved.get(name))));
  if (found !== undefined) return found;
  const aliases = await resolveAll(nodes.flatMap((node) => node.name ?? []));
  return nodes.find((node) => isOwn(aliases.get(node.name ?? ""))) ?? null;
}

function linkAddresses(
  settings: CorosyncConfig,
  resolved: Resolved,
): Result<RingConfig["addresses"]> {
  const all = new Map<number, Map<number, string>>();
  for (const node of settings.nodes) {
    const links = new Map<number, string>();
    for (const [link, name] of node.addresses) {
      const address = chooseAddress(name, resolved.get(name) ?? [], settings.ipVersion);
      if (address === undefined) {
        return err(`failed to parse bindnet address '${name}'`);
      }
      links.set(link, address);
    }
    all.set(node.nodeId, links);
  }
  return ok(all);
}
