/** The nodes that the configuration keeps a clone off altogether. No copy is missing there. */
import {
  applyNodeCriteria,
  Discovery,
  type Resource,
  unpackConstraints,
  unpackStatus,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";

/** What it returns gives the nodes on which a resource is never looked for, as by `nodes=` of `muster example`. */
export function excludedNodes({ cib, options }: WorkingSet): (resource: Resource) => string[] {
  const constraints = cib.first("configuration")?.first("constraints")?.elements() ?? [];
  if (!constraints.some((each) => each.get("resource-discovery") === "never")) return () => [];
  let constrained: WorkingSet | undefined;
  return ({ id }) => {
    if (constrained === undefined) {
      constrained = unpackStatus(cib, options);
      unpackConstraints(constrained);
      applyNodeCriteria(constrained);
    }
    const allowed = constrained.resourcesById.get(id)?.allowed;
    return constrained.nodes.flatMap((node) =>
      allowed?.mode(node) === Discovery.never ? node.name : [],
    );
  };
}
