import { Limits } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";

/** The scheduler leaves out a clone or bundle with more instances than the limit. */
export function tooManyInstances(configuration: Element): string[] {
  return [...configuration.walk()].flatMap((element) => {
    const isPair = element.get("name") === "clone-max";
    const count = element.get(isPair ? "value" : "replicas");
    const owner = element.ancestor(isPair ? "clone" : "bundle");
    return owner !== null && Number(count) > Limits.instances
      ? `${owner.id}: ${count} instances are more than the limit of ${Limits.instances}, so none would run; ask for fewer`
      : [];
  });
}
