/**
 * Operational state: the part of the CIB's configuration that administrators and agents change in
 * daily operation. An export leaves it out, and an apply leaves it alone unless the file sets it.
 * The part that programs write (`foundations/cib/program-state.ts`) is left alone even then.
 */
import {
  findClusterOption,
  isMeasured,
  isMoveOrBan,
  ROLLING_SET,
  writerOf,
} from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { READ_ONLY } from "../pcs/mod.ts";

const PROPERTIES = new Set(["maintenance-mode", "stop-all-resources", "last-lrm-refresh"]);
const RESOURCE_META = new Set(["target-role", "is-managed", "maintenance"]);

/** Node attributes that are state, but that an administrator may set too. */
const NODE_ATTRIBUTE =
  /^(standby|maintenance|terminate|shutdown)$|^(#|fail-count-|last-failure-|azName)|-bootstrap$/;

/** The program that writes this name into the sets of this holder; null if none is known to. */
export function writerOfSetting(holder: Element, name: string): string | null {
  if (holder.name === "crm_config") return writerOf("property", name);
  return holder.name === "node" ? writerOf("attribute", name) : null;
}

/** Whether a name in a set of names and values is state. What a rule switches is configuration. */
export function isStateSetting(set: Element, name: string): boolean {
  if (set.first("rule") !== null) return false;
  const holder = set.parent?.name;
  if (set.name === "cluster_property_set") {
    // A property that the cluster does not know is an agent's, such as redis_REPL_INFO.
    const isAgents = findClusterOption(name) === undefined;
    return PROPERTIES.has(name) || isAgents || isSetByCluster(set, name);
  }
  if (set.name === "utilization") return isMeasured(set.parent!, name);
  if (holder === "node") return NODE_ATTRIBUTE.test(name) || writerOf("attribute", name) !== null;
  if (set.name !== "meta_attributes") return false;
  return holder === "op" ? name === "enabled" : RESOURCE_META.has(name);
}

/** Whether a node attribute or property could come from a file as well as from an agent that we do not know. */
export function hasUnknownWriter(set: Element, name: string): boolean {
  if (set.name === "cluster_property_set")
    return (
      findClusterOption(name) === undefined &&
      !PROPERTIES.has(name) &&
      writerOf("property", name) === null
    );
  return (
    set.parent?.name === "node" && set.name === "instance_attributes" && !isStateSetting(set, name)
  );
}

/** Properties such as `dc-version`, which no file may set. */
export function isSetByCluster(set: Element, name: string): boolean {
  return (
    set.name === "cluster_property_set" && (READ_ONLY.includes(name) || set.id === ROLLING_SET)
  );
}

/** For a constraint that is state, a few words on where it comes from; null for any other element. */
export function stateOrigin(element: Element): string | null {
  if (isMoveOrBan(element)) return "a move or ban";
  const writer = element.name === "rsc_location" ? writerOf("constraint", element.id) : null;
  return writer && `written by ${writer}`;
}

/** The node attributes that rules, constraints and fencing levels refer to, apart from constraints that are state. */
export function attributesInUse(configuration: Element): Set<string> {
  const names = new Set(["site-name"]);
  for (const element of configuration.walk()) {
    if (stateOrigin(element.ancestor("rsc_location") ?? element) !== null) continue;
    for (const key of ["attribute", "score-attribute", "node-attribute", "target-attribute"]) {
      const name = element.get(key);
      if (name !== null) names.add(name);
    }
  }
  return names;
}
