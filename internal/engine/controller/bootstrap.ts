import { CRM_FEATURE_SET } from "../../foundations/base/mod.ts";
import {
  BOOTSTRAP_SET,
  hasSchemaBefore,
  isNewerFeatureSet,
  statesOf,
  usualNvpairs,
} from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import type { CibChange, DcOptions } from "./dc-types.ts";
import { withoutLostServices } from "./emptying.ts";
import type { NodeName } from "./node-state.ts";
import { markInstance, type OwedNotice } from "./unannounced.ts";

/** What a new DC writes into the CIB about itself and the cluster: only what differs. */
export function bootstrapChanges(
  cib: Element,
  options: DcOptions,
  dcUuid: string,
  quorate: boolean,
): CibChange[] {
  const changes: CibChange[] = [];
  const wanted = { "dc-uuid": dcUuid, "have-quorum": quorate ? "1" : "0" };
  const root = new Element("cib");
  // A newer feature set stays: it is how the tools know to name the settings without effect.
  const featureSet = isNewerFeatureSet(cib, CRM_FEATURE_SET)
    ? {}
    : { crm_feature_set: CRM_FEATURE_SET };
  for (const [name, value] of Object.entries({ ...featureSet, ...wanted })) {
    if (cib.get(name) !== value) root.set(name, value);
  }
  if (root.attributes.length > 0) changes.push({ operation: "modify", input: root });
  const properties = propertyChange(cib, {
    "have-watchdog": String(options.haveWatchdog),
    "dc-version": options.dcVersion,
    "cluster-infrastructure": "corosync",
    "cluster-name": options.clusterName,
  });
  if (properties !== null) changes.push(properties);
  const known = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
  const missing = options.configured.filter(
    (node) =>
      !node.nameless &&
      !known.some((entry) => entry.id === node.uuid && entry.get("uname") === node.name),
  );
  if (missing.length > 0) {
    const nodes = missing.map((node) => nodeEntry(cib, node));
    const input = new Element("nodes", {}, nodes);
    changes.push({ operation: "modify", scope: "nodes", input, allowCreate: true });
  }
  return changes;
}

/** What makes or changes a node's entry. The oldest schema takes no new one without a type. */
export function nodeEntry(cib: Element, { uuid, name }: NodeName): Element {
  const entry = new Element("node", { id: uuid, uname: name });
  const needsType = hasSchemaBefore(cib, 1, 2) && cib.byId(uuid, "node")?.get("uname") !== name;
  return needsType ? entry.set("type", "member") : entry;
}

/** The CIB with what only the DC knows, as the scheduler gets it. */
export function schedulerInput(
  cib: Element,
  {
    feedsWatchdog,
    quorumLost,
    stopsAll,
    pendingMs,
    unannounced = [],
  }: {
    feedsWatchdog: boolean;
    quorumLost: boolean;
    stopsAll?: boolean;
    /** Stands in for `node-pending-timeout`. */
    pendingMs?: number | undefined;
    unannounced?: OwedNotice[];
  },
): Element {
  // A pushed configuration may not say so, and where there are no devices nobody would be fenced.
  const watched = feedsWatchdog ? withProperty(cib, "have-watchdog", "true") : cib;
  const limited =
    pendingMs === undefined
      ? watched
      : withProperty(watched, "node-pending-timeout", `${pendingMs}ms`);
  const marked = withUnannounced(limited, unannounced);
  const input = stopsAll
    ? withProperty(withoutLostServices(marked), "no-quorum-policy", "stop")
    : marked;
  // The record of the lost quorum may still be on its way into the CIB.
  return quorumLost ? input.clone().set("no-quorum-panic", "1").set("have-quorum", "0") : input;
}

function withUnannounced(cib: Element, notices: OwedNotice[]): Element {
  if (notices.length === 0) return cib;
  const copy = cib.clone();
  for (const { task, node, resource } of notices)
    for (const state of statesOf(copy, node)) markInstance(state, task, resource);
  return copy;
}

function withProperty(cib: Element, name: string, value: string): Element {
  if (clusterProperty(cib, name) === value) return cib;
  const copy = cib.clone();
  const config = copy.ensure("configuration").ensure("crm_config");
  for (const pair of config.descendants("nvpair")) if (pair.get("name") === name) pair.remove();
  const pair = new Element("nvpair", { id: `dc-facts-${name}`, name, value });
  const facts = config.child("cluster_property_set", "dc-facts");
  if (facts) facts.append(pair);
  else config.append(new Element("cluster_property_set", { id: "dc-facts" }, [pair]));
  return copy;
}

/** Sets the cluster properties that differ from the CIB, or null. An empty value is not written. */
export function propertyChange(cib: Element, wanted: Record<string, string>) {
  const set = new Element("cluster_property_set", { id: BOOTSTRAP_SET });
  const stored = cib.first("configuration")?.first("crm_config")?.child(set.name, set.id);
  for (const [name, value] of Object.entries(wanted)) {
    if (value === "" || clusterProperty(cib, name) === value) continue;
    const before = stored?.elements("nvpair").find((pair) => pair.get("name") === name);
    set.append(
      new Element("nvpair", { id: before?.id || `${BOOTSTRAP_SET}-${name}`, name, value }),
    );
  }
  if (set.children.length === 0) return null;
  const input = new Element("crm_config", {}, [set]);
  return { operation: "modify", scope: "crm_config", input, allowCreate: true } as const;
}

/**
 * The change of `have-quorum`, or null when the CIB already says so. When quorum has just `turned`
 * there is always one: the opposite may still be on its way into the CIB.
 */
export function quorumChange(cib: Element, quorate: boolean, turned: boolean): CibChange | null {
  const value = quorate ? "1" : "0";
  if (!turned && cib.get("have-quorum") === value) return null;
  return { operation: "modify", input: new Element("cib", { "have-quorum": value }) };
}

/** A property that the cluster writes itself, as it stands. Options are read by `propertiesOf`. */
export function clusterProperty(cib: Element, name: string): string | null {
  const config = cib.first("configuration")?.first("crm_config");
  if (config == null) return null;
  return usualNvpairs(config, "cluster_property_set", BOOTSTRAP_SET).get(name) ?? null;
}
