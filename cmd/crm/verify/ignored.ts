import { CRM_FEATURE_SET, isTrue, parseBoolean } from "../../../internal/base/mod.ts";
import { resolveReference } from "../../../internal/cib/mod.ts";
import {
  configuredOps,
  parseRole,
  type Resource,
  Role,
  type WorkingSet,
} from "../../../internal/scheduler/mod.ts";
import type { Element } from "../../../internal/xml/mod.ts";

type Finding = WorkingSet["messages"][number];

const error = (text: string): Finding => ({ level: "error", text });
const warning = (text: string): Finding => ({ level: "warning", text });

/** Settings that make no sense where they stand, and that the scheduler passes over without a word. */
export function* ignoredSettings(
  working: WorkingSet,
  resources: readonly Resource[],
): Generator<Finding> {
  yield* ofCluster(working);
  for (const resource of resources) {
    yield* ofMeta(working, resource);
    yield* ofStop(resource);
  }
  for (const xml of working.cib.first("configuration")?.walk() ?? []) yield* ofElement(xml);
  const constraints = working.cib.first("configuration")?.first("constraints")?.elements() ?? [];
  for (const constraint of constraints) yield* ofConstraint(working, constraint);
}

function* ofCluster({ cib, config, nodes }: WorkingSet): Generator<Finding> {
  const featureSet = cib.get("crm_feature_set") ?? "";
  if (featureSet.localeCompare(CRM_FEATURE_SET, "en", { numeric: true }) > 0) {
    yield error(
      `Can't process CIB with feature set '${featureSet}' greater than our own '${CRM_FEATURE_SET}'`,
    );
  }
  const properties = cib.first("configuration")?.first("crm_config")?.elements() ?? [];
  if (
    !config.fencingEnabled &&
    /^(fence|suicide)$/i.test(written(properties, "no-quorum-policy"))
  ) {
    yield error("Resetting no-quorum-policy to 'stop' because fencing is disabled");
  }
  for (const node of nodes) {
    if (parseBoolean(node.attributes.get("resource-discovery-enabled")) !== false) continue;
    const ignoring = "Ignoring resource-discovery-enabled attribute";
    if (!node.isRemote) {
      yield warning(
        `${ignoring} for ${node.name} because disabling resource discovery is not allowed for cluster nodes`,
      );
    } else if (node.online && !node.isGuest && !config.fencingEnabled) {
      yield warning(
        `${ignoring} on Pacemaker Remote node ${node.name} because fencing is disabled`,
      );
    }
  }
}

function* ofMeta({ config }: WorkingSet, resource: Resource): Generator<Finding> {
  const { id, meta, cls } = resource;
  const top = resource.top();
  const role = meta.get("target-role");
  if (parseRole(role) > Role.started && !top.promotable && !top.isBundle) {
    yield error(
      `Ignoring 'target-role' for ${id} because '${role}' only makes sense for promotable clones`,
    );
  }
  if (
    meta.get("requires")?.toLowerCase() === "unfencing" &&
    (resource.fenceDevice || !config.fencingEnabled)
  ) {
    const why = resource.fenceDevice
      ? "fencing devices cannot require unfencing"
      : "fencing is disabled";
    yield warning(`Resetting "requires" for ${id} to "quorum" because ${why}`);
  }
  if (top.promotable && resource.group !== null && parseBoolean(meta.get("collocated")) === false) {
    const nodes = new Set(resource.children.map((member) => member.assignedTo));
    if (nodes.size > 1) yield error(`Cannot promote non-colocated child ${id}`);
  }
  if (!top.isClone || top.unique) return;
  const uniqueWanted = isTrue(written(top.xml.elements("meta_attributes"), "globally-unique"));
  if (uniqueWanted && resource.isPrimitive && cls !== "ocf" && cls !== "stonith") {
    yield warning(
      `Ignoring globally-unique for ${top.id} because ${cls} resources such as ${id} can be used only as anonymous clones`,
    );
  }
  const nodeMax = Number(meta.get("clone-node-max"));
  if (resource === top && !uniqueWanted && nodeMax > 1) {
    yield error(
      `Ignoring clone-node-max of ${nodeMax} for ${id} because anonymous clones support only one instance per node`,
    );
  }
}

/** As the original, this finds no fault with the stop of a resource that does not run. */
function* ofStop(resource: Resource): Generator<Finding> {
  if (resource.activeOn.length === 0) return;
  for (const { xml, name, enabled } of configuredOps(resource)) {
    const onFail = enabled && name === "stop" ? xml.get("on-fail") : null;
    if (onFail !== "standby" && onFail !== "stop" && onFail !== "demote") continue;
    yield error(
      `Resetting 'on-fail' for ${resource.id} stop action to default value because '${onFail}' is not allowed for stop`,
    );
  }
}

function* ofElement(xml: Element): Generator<Finding> {
  const { name, id } = xml;
  if (resolveReference(xml) === null) {
    const reference = xml.get("id-ref");
    yield error(
      `Ignoring invalid ${name} configuration: id-ref '${reference}' does not reference a valid object  xpath=//${name}[@id='${reference}']`,
    );
  }
  const network =
    name === "bundle" && xml.first("primitive") !== null ? xml.first("network") : null;
  if (network === null || network.has("ip-range-start") || !network.has("control-port")) return;
  if (xml.elements().some((container) => Number(container.get("replicas-per-host")) > 1)) {
    yield error(`Specifying the 'control-port' for ${id} requires 'replicas-per-host=1'`);
  }
}

function* ofConstraint({ resourcesById }: WorkingSet, xml: Element): Generator<Finding> {
  if (xml.get("kind") === "Serialize" && isTrue(xml.get("symmetrical"))) {
    yield warning(
      `Ignoring symmetrical for '${xml.id}' because not valid with kind of 'Serialize'`,
    );
  }
  const [dependent, primary] = ["rsc", "with-rsc"].map((side) =>
    resourcesById.get(xml.get(side) ?? ""),
  );
  if (dependent === undefined || primary === undefined) return;
  const scattered = ({ group, meta }: Resource): boolean =>
    group !== null &&
    parseBoolean(meta.get("collocated")) === false &&
    /^\+?INFINITY$/.test(xml.get("score") ?? "");
  const cannot = `${dependent.id}: Cannot perform mandatory colocation`;
  if (scattered(dependent)) yield error(`${cannot} between non-colocated group and ${primary.id}`);
  else if (scattered(primary)) yield error(`${cannot} with non-colocated group ${primary.id}`);
  if (
    dependent.clone?.interleave === true &&
    primary.clone !== null &&
    dependent.clone.nodeMax !== primary.clone.nodeMax
  ) {
    yield error(
      `Cannot interleave ${dependent.id} and ${primary.id} because they do not support the same number of instances per node`,
    );
  }
}

/** The value as the user wrote it, where the scheduler has put its own in that place. */
function written(sets: readonly Element[], name: string): string {
  const pairs = sets.flatMap((set) => set.elements("nvpair"));
  return pairs.find((pair) => pair.get("name") === name)?.get("value") ?? "";
}
