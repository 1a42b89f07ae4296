import {
  addScores,
  INFINITY_SCORE,
  PosixPattern,
  parseBoolean,
  parseScore,
} from "../../foundations/base/mod.ts";
import {
  evaluateRule,
  familyOf,
  holdersOf,
  inherited,
  isOldFenceParameter,
  memberRuleInput,
  namesOf,
  propertiesAt,
  type RuleInput,
  resolveReference,
  unpackNvpairs,
  upgradeCib,
} from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { FenceDevice, FenceLevel } from "./types.ts";
import {
  type OwnWatchdog,
  readWatchdog,
  WATCHDOG_AGENT,
  type WatchdogFencing,
} from "./watchdog.ts";

/** What the fencer takes from the CIB. */
export interface FenceConfiguration {
  /** stonith-enabled. */
  enabled: boolean;
  devices: FenceDevice[];
  /** Also those that are banned from this node. */
  clusterDevices: FenceDevice[];
  levels: FenceLevel[];
  /** Null when nodes do not fence themselves. */
  watchdog: WatchdogFencing | null;
  /** Attributes of the nodes, permanent ones, by node name. */
  nodeAttributes: Map<string, Map<string, string>>;
}

/** Devices that this node may use, the topology, and the attributes that levels go by. */
export function readConfiguration(
  cib: Element,
  nodeName: string,
  now: RuleInput["now"],
  ownWatchdog: OwnWatchdog,
): FenceConfiguration {
  const current = withCurrentNames(cib);
  const configuration = current.first("configuration");
  const nodeAttributes = readNodeAttributes(configuration, now);
  const input = memberRuleInput(current, nodeName, now);
  const properties = propertiesAt(cib, now);
  const optIn = !properties.get("symmetric-cluster");
  return {
    enabled: properties.get("stonith-enabled"),
    ...readDevices(configuration, nodeName, input, optIn),
    levels: readLevels(configuration),
    watchdog: readWatchdog(configuration, input, ownWatchdog),
    nodeAttributes,
  };
}

/** Those that a node may use, and those that were started on it although the CIB bans them. */
export function usableDevices(
  { devices, clusterDevices }: FenceConfiguration,
  isStarted: (id: string) => boolean,
): FenceDevice[] {
  const ids = new Set(devices.map(({ id }) => id));
  return [...devices, ...clusterDevices.filter(({ id }) => isStarted(id) && !ids.has(id))];
}

/** Upgraded as for the scheduler, but only where a device needs it: this runs in the engine's loop. */
function withCurrentNames(cib: Element): Element {
  const pairs = cib.first("configuration")?.first("resources")?.descendants("nvpair") ?? [];
  if (!pairs.some((pair) => isOldFenceParameter(pair.get("name") ?? ""))) return cib;
  const upgraded = upgradeCib(cib);
  return upgraded.ok ? upgraded.value : cib;
}

function readNodeAttributes(
  configuration: Element | null,
  now: RuleInput["now"],
): Map<string, Map<string, string>> {
  const all = new Map<string, Map<string, string>>();
  for (const node of configuration?.first("nodes")?.elements("node") ?? []) {
    const values = unpackNvpairs(node, "instance_attributes", { now });
    all.set(node.get("uname") ?? "", values);
  }
  return all;
}

function readDevices(
  configuration: Element | null,
  nodeName: string,
  input: RuleInput,
  optIn: boolean,
): Pick<FenceConfiguration, "devices" | "clusterDevices"> {
  const resources = configuration?.first("resources");
  if (resources == null) return { devices: [], clusterDevices: [] };
  const constraints = configuration?.first("constraints") ?? null;
  const devices: FenceDevice[] = [];
  const clusterDevices: FenceDevice[] = [];
  for (const primitive of resources.descendants("primitive")) {
    const holders = holdersOf(primitive);
    const [merged] = holders;
    const agent = merged.get("type") ?? "";
    if (merged.get("class") !== "stonith" || agent === WATCHDOG_AGENT) continue;
    const meta = inherited(holders, "meta_attributes", input);
    if (meta.get("target-role")?.toLowerCase() === "stopped") continue;
    const score = locationScore(constraints, primitive, nodeName, input, optIn);
    const parameters = Object.fromEntries(inherited(holders, "instance_attributes", input));
    const device: FenceDevice = { id: primitive.id, agent, parameters, source: "cib" };
    if (meta.get("provides")?.toLowerCase() === "unfencing") device.unfences = true;
    if (parseBoolean(meta.get("muster-power-check")) === false) device.skipsPowerCheck = true;
    clusterDevices.push(device);
    if (score >= 0) devices.push(device);
  }
  return { devices, clusterDevices };
}

/** The sum of what location constraints say of a device on this node. */
function locationScore(
  constraints: Element | null,
  primitive: Element,
  nodeName: string,
  input: RuleInput,
  optIn: boolean,
): number {
  const ids = familyOf(primitive).map(({ id }) => id);
  const names = namesOf(primitive);
  let score = 0;
  let mentioned = false;
  const add = (text: string | null): void => {
    mentioned = true;
    score = addScores(score, parseScore(text ?? "0") ?? 0);
  };
  for (const constraint of constraints?.elements("rsc_location") ?? []) {
    if (!concerns(constraint, ids, names)) continue;
    if (constraint.get("node")?.toLowerCase() === nodeName.toLowerCase()) {
      add(constraint.get("score"));
    }
    for (const written of constraint.elements("rule")) {
      const rule = resolveReference(written) ?? written;
      const role = rule.get("role")?.toLowerCase() ?? "";
      if (role === "promoted" || role === "master") continue;
      const text = rule.get("score") ?? input.nodeAttribute?.(rule.get("score-attribute") ?? "");
      if (text != null && evaluateRule(rule, input)) add(text);
    }
  }
  return optIn && !mentioned ? -INFINITY_SCORE : score;
}

function concerns(constraint: Element, ids: string[], names: string[]): boolean {
  const resource = constraint.get("rsc");
  if (resource !== null) return names.includes(resource);
  const pattern = constraint.get("rsc-pattern");
  if (pattern !== null) {
    const expression = PosixPattern.compile(pattern.replace(/^!/, ""));
    const meant = expression.ok && ids.some((id) => expression.value.test(id));
    return meant !== pattern.startsWith("!");
  }
  const sets = constraint.elements("resource_set").flatMap((set) => resolveReference(set) ?? []);
  return sets.some((set) => set.elements("resource_ref").some((ref) => names.includes(ref.id)));
}

/** Entries with the same target and index are one level, which needs the devices of all. */
function readLevels(configuration: Element | null): FenceLevel[] {
  const levels = new Map<string, FenceLevel>();
  for (const level of configuration?.first("fencing-topology")?.elements("fencing-level") ?? []) {
    const index = Number.parseInt(level.get("index") ?? "", 10);
    const target = levelTarget(level);
    if (target === null || !(index >= 1 && index <= 9)) continue;
    const devices = (level.get("devices") ?? "").split(",").map((name) => name.trim());
    const key = JSON.stringify([target, index]);
    const all = new Set([...(levels.get(key)?.devices ?? []), ...devices]);
    levels.set(key, { target, index, devices: [...all].filter((name) => name !== "") });
  }
  return [...levels.values()].filter(({ devices }) => devices.length > 0);
}

function levelTarget(level: Element): FenceLevel["target"] | null {
  const name = level.get("target");
  if (name !== null) return { kind: "name", name };
  const pattern = level.get("target-pattern");
  if (pattern !== null) return { kind: "pattern", pattern };
  const attribute = level.get("target-attribute");
  if (attribute === null) return null;
  return { kind: "attribute", name: attribute, value: level.get("target-value") ?? "" };
}

/**
 * The levels for a target, lowest first; empty when the topology does not speak of it. Levels that
 * name the node go before those that match its name, and these before those by attribute.
 */
export function levelsFor(configuration: FenceConfiguration, target: string): FenceLevel[] {
  const attributes = configuration.nodeAttributes.get(target);
  const tests: ((level: FenceLevel["target"]) => boolean)[] = [
    (of) => of.kind === "name" && of.name.toLowerCase() === target.toLowerCase(),
    (of) => of.kind === "pattern" && matches(of.pattern, target),
    (of) => of.kind === "attribute" && attributes?.get(of.name) === of.value,
  ];
  for (const test of tests) {
    const found = configuration.levels.filter((level) => test(level.target));
    if (found.length > 0) return found.sort((a, b) => a.index - b.index);
  }
  return [];
}

/** What is no pattern matches nothing. */
function matches(source: string, name: string): boolean {
  const pattern = PosixPattern.compile(source);
  return pattern.ok && pattern.value.test(name);
}
