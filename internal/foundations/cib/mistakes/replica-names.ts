import type { Element } from "../../xml/mod.ts";
import { bundleSize, containerOf, takenNames } from "../bundle-parts.ts";

/** Nodes and resources that have the name which a bundle gives to a replica's node and connection. */
export function takenReplicaNames(configuration: Element): string[] {
  const resources = configuration.first("resources");
  const bundles = resources?.elements("bundle").filter((each) => each.first("primitive")) ?? [];
  if (bundles.length === 0) return [];
  const names = [...takenNames(configuration)];
  return bundles.flatMap((bundle) =>
    names
      .filter((name) => isReplicaOf(bundle, name))
      .map(
        (name) =>
          `'${name}' is also the name of a replica of bundle '${bundle.id}', so either of them may fail: rename the bundle`,
      ),
  );
}

function isReplicaOf(bundle: Element, name: string): boolean {
  const [, prefix, index] = /^(.+)-(0|[1-9]\d*)$/.exec(name) ?? [];
  const container = containerOf(bundle);
  return (
    prefix === bundle.id && container !== null && Number(index) < bundleSize(container).replicas
  );
}
