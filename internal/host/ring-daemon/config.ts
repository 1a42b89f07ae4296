import { readFile, stat } from "node:fs/promises";
import { hostname } from "node:os";
import { err, Limits, ok, type Result, settingsText } from "../../foundations/base/mod.ts";
import {
  addressNames,
  type ConfMeaningError,
  type ConfNode,
  type ConfSection,
  findLocalNode,
  ipVersionOf,
  parseConf,
  type Resolved,
} from "../../foundations/corosync-conf/mod.ts";
import { type ConfFile, complaintText, interpret, type RingConfig } from "../../ring/member/mod.ts";
import { errnoOf, errnoText, givenMachineName } from "../os/mod.ts";
import { ownAddresses } from "../sockets/mod.ts";
import { canonical } from "./address.ts";
import { RingExit } from "./exit-codes.ts";
import { resolveAll } from "./resolve.ts";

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
  const read = interpret(path, tree.value, await resolveNodes(tree.value));
  if (!read.ok) return refusal(path, read.error);
  const me = await localNode(read.value);
  if (me === null) return logged("parse error in config: No valid name found for local host");
  return ok({ ...read.value, me });
}

/** For a reload: the file as it is now, its names looked up. */
export async function rereadFile(path: string): Promise<Result<ConfFile>> {
  const tree = await readTree(path);
  if (!tree.ok) return err(tree.error.message);
  return ok({ tree: tree.value, resolved: await resolveNodes(tree.value) });
}

function resolveNodes(tree: ConfSection): Promise<Resolved> {
  return resolveAll(addressNames(tree), ipVersionOf(tree));
}

export async function readTree(path: string): Promise<Result<ConfSection, ConfigError>> {
  let text: string;
  try {
    if ((await stat(path)).size > Limits.configFileBytes)
      return plain(`Can't read file ${path}: it is larger than ${Limits.configFileBytes} bytes`);
    text = settingsText(await readFile(path));
  } catch (error) {
    const code = errnoOf(error);
    return plain(`Can't read file ${path}: ${errnoText(code) ?? code}`);
  }
  const tree = parseConf(text);
  return tree.ok ? tree : refusal(path, tree.error);
}

export function refusal(path: string, error: ConfMeaningError): { ok: false; error: ConfigError } {
  const message = complaintText(path, error);
  if (error.logging === true) return err({ message, logged: false, exitCode: RingExit.logging });
  return error.line === null ? logged(message) : plain(message);
}

/** A node's addresses as the tools show them: by link, not in the order of the file's lines. */
export function addressesByLink(config: RingConfig, node: number): [number, string][] {
  return [...(config.addresses.get(node) ?? [])].sort(([a], [b]) => a - b);
}

function plain(message: string): { ok: false; error: ConfigError } {
  return err({ message, logged: false, exitCode: RingExit.config });
}

function logged(message: string): { ok: false; error: ConfigError } {
  return err({ message, logged: true, exitCode: RingExit.config });
}

/**
 * MUSTER_NODE or MUSTER_ROOT/etc/hostname name the node where several live on one machine; then
 * `bindnetaddr`, when it is exactly a node's address and this machine's; then as Corosync does it.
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
  const { nodes } = settings;
  const own = ownAddresses().map(canonical);
  const isOwn = (all: string[] = []): boolean =>
    all.some((one) => own.includes(one.split("%")[0]!));
  const bind = canonical(settings.links[0]?.bindAddress ?? "");
  const bound = nodes.find((node) =>
    addresses
      .get(node.nodeId)
      ?.values()
      .some((one) => one === bind),
  );
  // A file is often copied with the first node's address in it.
  if (bound !== undefined && (bind.startsWith("127.") || isOwn([bind]))) return bound;
  const found =
    findLocalNode(nodes, hostname()) ??
    nodes.find((node) => [...node.addresses.values()].some((name) => isOwn(resolved.get(name))));
  if (found !== undefined) return found;
  const aliases = await resolveAll(nodes.flatMap((node) => node.name ?? []));
  return nodes.find((node) => isOwn(aliases.get(node.name ?? ""))) ?? null;
}
