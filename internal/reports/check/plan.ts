/** What one node has to look at for its report. */

import { devicesOf, type FenceDevice, readConfiguration } from "../../engine/fencer/mod.ts";
import {
  type Node,
  type Resource,
  Role,
  resourceParameters,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { isAnnouncedBy } from "../../foundations/cib/mod.ts";
import { lineage } from "../forecast/mod.ts";
import { mailHosts } from "./checks/alerts.ts";
import { needsAdvice } from "./checks/settings.ts";
import { type DataWatch, dataWatchesOf } from "./data.ts";
import { type Need, needsOf } from "./needs.ts";
import { allPrimariesOf, isStorage, type Primitive, primitivesIn } from "./primitives.ts";
import { type SettingsPlan, settingsPlanOf } from "./service-files.ts";
import { CLUSTER_UNITS, configTestOf, isRunAsUnit, type SettingsTest, unitsOf } from "./units.ts";

/** A management board has only a few sessions, so not every node asks it. */
const ASKERS = 2;

export interface Validation {
  /** Resources with the same agent and parameters are validated once. */
  resources: string[];
  agent: string;
  /** With the meta attributes, as `CRM_meta_NAME`. */
  parameters: Record<string, string>;
  /** They run on this node, so the result only shows how far the agent's validation can be trusted. */
  inUse: boolean;
}

export interface NodePlan {
  agents: string[];
  /** The agents whose advice on intervals and timeouts a finding needs. */
  advisers: string[];
  units: string[];
  /** Those that start the program of a resource which may run on this node. */
  rivalUnits: string[];
  /** Those of these that the cluster itself starts. */
  resourceUnits: string[];
  validations: Validation[];
  /** Commands by which services test their own configuration files. */
  configTests: SettingsTest[];
  /** The file systems that the cluster has mounted on this node. */
  volumes: { resource: string; path: string }[];
  devices: { device: FenceDevice; targets: string[] }[];
  alerts: string[];
  /** Null stands for the node's own mail program. */
  mailHosts: (string | null)[];
  needs: Need[];
  settings: SettingsPlan;
  data: DataWatch[];
  primitives: Primitive[];
}

/** `working` must have its constraints unpacked. */
export function planFor(working: WorkingSet, name: string): NodePlan {
  const node = working.nodesByName.get(name);
  const all = primitivesIn(working);
  const own = all.filter(({ possible }) => node !== undefined && possible.includes(node));
  const alerts = working.cib.first("configuration")?.first("alerts")?.elements("alert") ?? [];
  return {
    agents: [...new Set(own.map(({ agent }) => agent))],
    advisers: [
      ...new Set(own.filter((each) => needsAdvice(working, each)).map(({ agent }) => agent)),
    ],
    units: [...new Set([...CLUSTER_UNITS, ...all.flatMap(unitsOf)])],
    rivalUnits: own.flatMap(unitsOf),
    resourceUnits: own.filter(isRunAsUnit).flatMap(unitsOf),
    validations: node === undefined ? [] : validations(working, own, node),
    configTests: own.flatMap((primitive) => {
      const test = primitive.wanted ? configTestOf(primitive) : null;
      return test && node && !missingOn(node, primitive.resource).some(isStorage) ? test : [];
    }),
    volumes: all.flatMap(({ id, resource, activeOn }) => {
      if (resource.type !== "Filesystem" || node === undefined || !activeOn.includes(node))
        return [];
      const parameters = resourceParameters(working, resource, node);
      const [path, options = ""] = [parameters.get("directory"), parameters.get("options")];
      // A bound folder has the space of the file system that it comes from.
      const isExempt = options.split(",").some((each) => each === "ro" || each === "bind");
      return path === undefined || isExempt ? [] : { resource: id, path };
    }),
    devices: node === undefined || node.isRemote ? [] : deviceQuestions(working, node),
    needs: needsOf(all),
    settings: settingsPlanOf(
      name,
      own.filter(({ wanted }) => wanted),
      all,
    ),
    data: node === undefined ? [] : dataWatchesOf(working, all, node),
    primitives: own,
    mailHosts: node?.isRemote ? [] : mailHosts(working),
    alerts: node?.isRemote ? [] : alerts.flatMap((alert) => alert.get("path") ?? []),
  };
}

/**
 * A resource that must run with something that is elsewhere cannot be validated: its agent would miss the
 * files, the address or the daemon. One that runs here is validated for comparison with the other nodes.
 */
function validations(working: WorkingSet, primitives: Primitive[], node: Node): Validation[] {
  if (node.maintenance) return [];
  const due = primitives
    .filter((primitive) =>
      (primitive.activeOn.includes(node) ? primitive.possible : [node]).some(
        (each) =>
          needsValidation(primitive, each) && missingOn(each, primitive.resource).length === 0,
      ),
    )
    .map(({ id, agent, resource, activeOn }) => ({
      inUse: activeOn.includes(node),
      id,
      agent,
      parameters: parametersOf(working, resource, node),
    }));
  const alike = Map.groupBy(due, ({ agent, parameters, inUse }) =>
    JSON.stringify([agent, parameters, inUse]),
  );
  return [...alike.values()].map((same) => ({
    resources: same.map(({ id }) => id),
    agent: same[0]!.agent,
    parameters: same[0]!.parameters,
    inUse: same[0]!.inUse,
  }));
}

function needsValidation({ wanted, activeOn, resource }: Primitive, node: Node): boolean {
  const isOcf = resource.cls === "ocf" && !resource.isConnection;
  return wanted && isOcf && resource.managed && !activeOn.includes(node);
}

/** The resources that some node cannot validate, because they must run with one that is elsewhere. */
export function dependentResources(primitives: readonly Primitive[]): string[] {
  return primitives
    .filter((primitive) =>
      primitive.possible.some(
        (node) =>
          needsValidation(primitive, node) && missingOn(node, primitive.resource).length > 0,
      ),
    )
    .map(({ id }) => id);
}

/** What a resource needs for its validation, and a node does not run. An address needs only its network. */
function missingOn(node: Node, resource: Resource): Resource[] {
  const needed = allPrimariesOf(resource).filter(
    (each) => !isAnnouncedBy(resource.type) || /^(iface-|Route$)/.test(each.type),
  );
  const isHere = ({ xml }: Resource): boolean =>
    node.active.some((active) => active.xml === xml && active.currentRole !== Role.unpromoted);
  return needed.filter((each) => !isHere(each));
}

/** Agents of clones refuse to work without the meta attributes that the cluster gives them. */
function parametersOf(working: WorkingSet, resource: Resource, node: Node): Record<string, string> {
  const clone = lineage(resource).find(({ isClone }) => isClone);
  const meta: Record<string, string | number | boolean> = { on_node: node.name, timeout: 20_000 };
  if (clone?.clone) {
    const { max, nodeMax, promotedMax, promotedNodeMax } = clone.clone;
    Object.assign(meta, { clone: 0, clone_max: max, clone_node_max: nodeMax });
    Object.assign(meta, { notify: resource.notify, globally_unique: clone.unique });
    if (clone.promotable) {
      Object.assign(meta, { promoted_max: promotedMax, promoted_node_max: promotedNodeMax });
      Object.assign(meta, { master_max: promotedMax, master_node_max: promotedNodeMax });
    }
    for (const [name, value] of resource.meta) meta[name.replaceAll("-", "_")] ??= value;
  }
  return {
    ...Object.fromEntries(resourceParameters(working, resource, node)),
    // Level 10 adds the checks that depend on the host. With it, pgsql also edits postgresql.conf.
    OCF_CHECK_LEVEL: resource.type === "pgsql" ? "0" : "10",
    ...Object.fromEntries(
      Object.entries(meta).map(([name, value]) => [`CRM_meta_${name}`, String(value)]),
    ),
  };
}

/** Each target is asked about by the next few members after it that may use the device. */
function deviceQuestions(working: WorkingSet, node: Node): NodePlan["devices"] {
  if (!working.config.fencingEnabled) return [];
  const members = working.nodes.filter((each) => !each.isRemote && (each.online || each === node));
  const usable = new Map(
    members.map((member) => [
      member,
      readConfiguration(working.cib, member.name, working.now, { watchdogTimeoutMs: null }).devices,
    ]),
  );
  const asks = (device: FenceDevice, target: Node): boolean => {
    const at = members.indexOf(target);
    return [...members.slice(at + 1), ...members.slice(0, Math.max(0, at))]
      .filter((member) => usable.get(member)!.some(({ id }) => id === device.id))
      .slice(0, ASKERS)
      .includes(node);
  };
  return usable
    .get(node)!
    .map((device) => ({
      device,
      targets: working.nodes
        .filter((target) => !target.isGuest && devicesOf([device], target.name).length > 0)
        .filter((target) => asks(device, target))
        .map(({ name }) => name),
    }))
    .filter(({ targets }) => targets.length > 0);
}
