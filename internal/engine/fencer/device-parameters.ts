import { parseIntervalMs } from "../../foundations/cib/mod.ts";
import type { FenceAgentInfo, FenceDevice } from "./types.ts";

/** Default number of times that an action is tried. */
const TRIES = 2;

/** These only listen for a crash dump, or ping: alone they cannot fence a node that is silent. */
const OBSERVING_AGENTS = ["fence_kdump", "fence_heuristics_ping"];

export function onlyObserves({ agent }: FenceDevice): boolean {
  return OBSERVING_AGENTS.includes(agent);
}

/** Such an agent does not restart the node, which therefore does not rejoin by itself. */
export function onlyBlocksDisks(agent: string): boolean {
  return agent === "fence_scsi" || agent === "fence_mpath";
}

/** `pcmk_reboot_action=off` and the like: what the agent is called with for an action. */
export function agentAction(device: FenceDevice, action: string): string {
  return device.parameters[`pcmk_${parameterWord(action)}_action`] ?? action;
}

/** The timeout configured for an action, else `fallbackMs`. */
export function actionTimeoutMs(device: FenceDevice, action: string, fallbackMs: number): number {
  const text = device.parameters[`pcmk_${parameterWord(action)}_timeout`];
  const ownMs = text === undefined ? null : parseIntervalMs(text);
  if (ownMs) return ownMs;
  // As for fence_kdump, which knows only `off` and waits for a whole dump.
  const turnsOff = action === "reboot" && agentAction(device, action) === "off";
  return turnsOff ? Math.max(fallbackMs, actionTimeoutMs(device, "off", 0)) : fallbackMs;
}

export function actionTries(device: FenceDevice, action: string): number {
  const text = device.parameters[`pcmk_${parameterWord(action)}_retries`];
  const count = Number.parseInt(text ?? "", 10);
  return Number.isFinite(count) ? Math.max(1, count) : TRIES;
}

/** How many actions may run on a device at once; Infinity for a negative number. */
export function actionLimit(device: FenceDevice): number {
  const count = Number.parseInt(device.parameters["pcmk_action_limit"] ?? "1", 10);
  if (count < 0) return Number.POSITIVE_INFINITY;
  return Number.isFinite(count) && count > 0 ? count : 1;
}

/** `list-status` has no parameters of its own; `list` and `status` do. */
function parameterWord(action: string): string {
  return action.replaceAll("-", "_");
}

/**
 * The least and the most that a device waits before it fences a target, in milliseconds. Without
 * pcmk_delay_max there is no random part; a base above it counts as the maximum.
 */
export function delays(device: FenceDevice, target: string): { baseMs: number; maxMs: number } {
  const maxMs = parseIntervalMs(device.parameters["pcmk_delay_max"] ?? "") ?? 0;
  const text = device.parameters["pcmk_delay_base"] ?? "";
  // An ISO 8601 duration may have a colon too.
  const whole = text.includes(":") && !text.startsWith("P") ? null : text;
  const base = delayLookup(text, target) ?? whole;
  const baseMs = parseIntervalMs(base ?? "") ?? 0;
  return maxMs > 0 ? { baseMs: Math.min(baseMs, maxMs), maxMs } : { baseMs, maxMs: baseMs };
}

/** Unlike a port, a delay is also found by a node's name without its domain. */
function delayLookup(text: string, name: string): string | null {
  const dot = name.lastIndexOf(".");
  return mapLookup(text, name) ?? (dot > 0 ? delayLookup(text, name.slice(0, dot)) : null);
}

/** The name by which the device knows a node (pcmk_host_map), else the node's own. */
export function portOf(device: FenceDevice, target: string): string {
  return mapLookup(device.parameters["pcmk_host_map"] ?? "", target) ?? target;
}

/** `node1:1;node2:2,3`: the value of one key. Node names are compared without regard to case. */
function mapLookup(text: string, key: string): string | null {
  const map = parseHostMap(text);
  const exact = map.get(key);
  if (exact !== undefined) return exact;
  for (const [name, value] of map) if (sameHost(name, key)) return value;
  return null;
}

/** Names of nodes and ports are compared without regard to case. */
export function hasHost(names: string[], wanted: string): boolean {
  return names.some((name) => sameHost(name, wanted));
}

function sameHost(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/**
 * Pairs are parted by semicolons or white space, the key from its value by a colon. In a value, a
 * backslash makes the next character an ordinary one.
 */
export function parseHostMap(text: string): Map<string, string> {
  const map = new Map<string, string>();
  for (const pair of text.match(/(?:\\.|[^;\s])+/g) ?? []) {
    const at = pair.search(/[:=]/);
    if (at > 0) map.set(pair.slice(0, at), pair.slice(at + 1).replace(/\\(.)/g, "$1"));
  }
  return map;
}

/** Names in pcmk_host_list or in the output of an agent's `list`; `node1:vm1` names node1 too. */
export function parseHostList(text: string): string[] {
  const words = text.split(/[\s,;]+|\\n/).flatMap((word) => {
    const name = /^[\w.-]+(?=[:=(])/.exec(word)?.[0];
    return name === undefined ? [word] : [word, name];
  });
  return words.filter((word) => word !== "" && word !== "on" && word !== "off");
}

export type HostCheck = "static-list" | "dynamic-list" | "status" | "none";

/** How to find out which nodes a device can fence. */
export function hostCheck(device: FenceDevice, info: FenceAgentInfo | null): HostCheck {
  const { pcmk_host_check, pcmk_host_list, pcmk_host_map } = device.parameters;
  const given = pcmk_host_check?.toLowerCase();
  if (given === "static-list" || given === "dynamic-list" || given === "status") return given;
  if (given === "none") return given;
  if (pcmk_host_list !== undefined || pcmk_host_map !== undefined) return "static-list";
  // While its meta-data is unknown the agent is asked, never believed to fence everything.
  if (info === null || info.actions.includes("list")) return "dynamic-list";
  if (info.actions.includes("status")) return "status";
  return "none";
}

/** For `static-list`: whether a target is named in pcmk_host_list or pcmk_host_map. */
export function inStaticList(device: FenceDevice, target: string): boolean {
  const { pcmk_host_list: list = "", pcmk_host_map: map = "" } = device.parameters;
  return hasHost(parseHostList(list), target) || mapLookup(map, target) !== null;
}

/** What a fence agent reads on standard input. */
export function agentInput(
  device: FenceDevice,
  action: string,
  target: string | null,
  info: FenceAgentInfo | null,
  nodeId?: number,
): string {
  const lines = [`action=${agentAction(device, action)}`];
  if (target !== null) {
    lines.push(`nodename=${target}`);
    const wantsId = info?.parameters.includes("nodeid") && !("nodeid" in device.parameters);
    if (wantsId && nodeId !== undefined) lines.push(`nodeid=${nodeId}`);
    const argument = hostArgument(device, info);
    if (argument !== null) lines.push(`${argument}=${portOf(device, target)}`);
  }
  for (const [name, value] of Object.entries(device.parameters)) {
    // The cluster's own parameters, and an action that would override the one asked for.
    const ours = name.startsWith("pcmk_") || name === "provides" || name === "stonith-timeout";
    if (ours || name === "action" || name === "option") continue;
    if (target !== null && name === hostArgument(device, info)) continue;
    lines.push(`${name}=${value}`);
  }
  // A line break would let a name or a value smuggle in an option.
  return lines.map((line) => `${line.replace(/[\r\n]/g, " ")}\n`).join("");
}

/** The agent's option for the target; null when it has none or the device is set to one target. */
function hostArgument(device: FenceDevice, info: FenceAgentInfo | null): string | null {
  const given = device.parameters["pcmk_host_argument"];
  if (given?.toLowerCase() === "none") return null;
  const declares = (word: string): boolean => info?.parameters.includes(word) === true;
  // `port` is the older name of `plug`: a device that sets it must not get both.
  const setsPort = declares("port") && device.parameters["port"] !== undefined;
  const name = given ?? (declares("plug") && !setsPort ? "plug" : "port");
  const fixed = device.parameters[name];
  return fixed === undefined || fixed.toLowerCase() === "dynamic" ? name : null;
}

/** Unfencing has to run on the node that is unfenced. */
export function runsOnTarget(action: string, info: FenceAgentInfo | null): boolean {
  return action === "on" && info?.onTarget === true;
}

/** Whether the agent knows an action; while its meta-data is unknown it is believed to. */
export function supports(
  device: FenceDevice,
  action: string,
  info: FenceAgentInfo | null,
): boolean {
  const words = [action, agentAction(device, action)];
  return info === null || words.some((word) => info.actions.includes(word));
}

/** The agent of a management board resets that board's own server, whatever node is named. */
export function isBoardAgent(agent: string): boolean {
  return /^fence_(ipmilan|ipmilanplus|idrac|imm|ilo\d?(_ssh|_mp)?|redfish|amt(_ws)?|rsa|rsb|alom)$/.test(
    agent,
  );
}

/** The agent asks the host on which the virtual machine runs, and not a manager of several hosts. */
export function asksOneHost(agent: string): boolean {
  return /^(fence_(virsh|virt|xvm|vbox)|external\/libvirt)$/.test(agent);
}
