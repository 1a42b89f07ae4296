import { isTrue, parseBoolean } from "../../../internal/base/mod.ts";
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
    yield* ofOperations(resource);
  }
  const constraints = working.cib.first("configuration")?.first("constraints")?.elements() ?? [];
  for (const constraint of constraints) yield* ofConstraint(working, constraint);
}

function* ofCluster({ cib, config, nodes }: WorkingSet): Generator<Finding> {
  const properties = cib.first("configuration")?.first("crm_config")?.elements() ?? [];
  if (
    !config.fencingEnabled &&
    /^(fence|suicide)$/i.test(written(properties, "no-quorum-policy"))
  ) {
    yield error("Resetting no-quorum-policy to 'stop' because fencing is disabled");
  }
  for (const node of nodes) {
    if (node.isRemote || parseBoolean(node.attributes.get("resource-discovery-enabled")) !== false)
      continue;
    yield warning(
      `Ignoring resource-discovery-enabled attribute for ${node.name} because disabling resource discovery is not allowed for cluster nodes`,
    );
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
  if (meta.get("requires") === "unfencing" && (resource.fenceDevice || !config.fencingEnabled)) {
    const why = resource.fenceDevice
      ? "fencing devices cannot require unfencing"
      : "fencing is disabled";
    yield warning(`Resetting "requires" for ${id} to "quorum" because ${why}`);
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
function* ofOperations(resource: Resource): Generator<Finding> {
  for (const { xml, name, intervalMs, enabled } of configuredOps(resource)) {
    const onFail = enabled ? xml.get("on-fail") : null;
    const reset = `Resetting 'on-fail' for ${resource.id} ${name} action to default value because '${onFail}' is not allowed for`;
    const watchesPromoted =
      name === "monitor" && intervalMs > 0 && parseRole(xml.get("role")) === Role.promoted;
    if (name === "stop") {
      const senseless = onFail === "standby" || onFail === "stop" || onFail === "demote";
      if (senseless && resource.activeOn.length > 0) yield error(`${reset} stop`);
    } else if (onFail === "demote" && name !== "promote" && !watchesPromoted)
      yield error(`${reset} it`);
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
