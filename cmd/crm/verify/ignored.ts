import {
  type Colocation,
  parseRole,
  type Resource,
  Role,
  type WorkingSet,
} from "../../../internal/engine/scheduler/mod.ts";
import {
  INFINITY_SCORE,
  isTrue,
  NEWEST_KNOWN_FEATURE_SET,
  parseBoolean,
} from "../../../internal/foundations/base/mod.ts";
import { isNewerFeatureSet, resolveReference } from "../../../internal/foundations/cib/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { error, type Finding, warning } from "./finding.ts";

/** Settings that make no sense where they stand, and that the scheduler passes over without a word. */
export function* ignoredSettings(
  working: WorkingSet,
  resources: readonly Resource[],
): Generator<Finding> {
  yield* ofCluster(working);
  for (const resource of resources) yield* ofMeta(resource);
  for (const xml of working.cib.first("configuration")?.walk() ?? []) yield* ofElement(xml);
  for (const colocation of working.colocations) yield* ofColocation(colocation);
}

function* ofCluster({ cib, config, nodes }: WorkingSet): Generator<Finding> {
  if (isNewerFeatureSet(cib, NEWEST_KNOWN_FEATURE_SET)) {
    const featureSet = cib.get("crm_feature_set");
    yield error(
      `Can't process CIB with feature set '${featureSet}' greater than our own '${NEWEST_KNOWN_FEATURE_SET}'`,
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

function* ofMeta(resource: Resource): Generator<Finding> {
  const { id, meta } = resource;
  const top = resource.top();
  const role = meta.get("target-role");
  if (parseRole(role) > Role.started && !top.promotable) {
    yield error(
      `Ignoring 'target-role' for ${id} because '${role}' only makes sense for promotable clones`,
    );
  }
  if (top.promotable && resource.group !== null && parseBoolean(meta.get("collocated")) === false) {
    const nodes = new Set(resource.children.map((member) => member.assignedTo));
    if (nodes.size > 1) yield error(`Cannot promote non-colocated child ${id}`);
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
  const symmetrical = xml.get("symmetrical") ?? xml.parent?.get("symmetrical");
  if (xml.get("kind") === "Serialize" && isTrue(symmetrical)) {
    yield warning(`Ignoring symmetrical for '${id}' because not valid with kind of 'Serialize'`);
  }
  const network =
    name === "bundle" && xml.first("primitive") !== null ? xml.first("network") : null;
  if (network === null || network.has("ip-range-start") || !network.has("control-port")) return;
  if (xml.elements().some((container) => Number(container.get("replicas-per-host")) > 1)) {
    yield error(`Specifying the 'control-port' for ${id} requires 'replicas-per-host=1'`);
  }
}

function* ofColocation({ dependent, primary, score }: Colocation): Generator<Finding> {
  if (primary.group?.colocated === false && score >= INFINITY_SCORE) {
    yield error(
      `${dependent.id}: Cannot perform mandatory colocation with non-colocated group ${primary.id}`,
    );
  }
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
