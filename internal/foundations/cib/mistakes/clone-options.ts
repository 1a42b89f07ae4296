import { shell } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";

/** The cluster reads these from a clone only. */
const CLONE_OPTIONS = new Set([
  "clone-max",
  "clone-min",
  "clone-node-max",
  "interleave",
  "master-max",
  "master-node-max",
  "notify",
  "promotable",
  "promoted-max",
  "promoted-node-max",
]);

/**
 * Options of a clone that stand on the primitive or group inside it. In `pcs resource create`, that is
 * where they land when `meta` comes before `clone` or `promotable`.
 */
export function misplacedCloneOptions(configuration: Element): string[] {
  return [...configuration.walk()]
    .filter(({ name }) => name === "clone" || name === "master")
    .flatMap((clone) => {
      const own = cloneOptionsOf(clone);
      const members = [...clone.descendants("group"), ...clone.descendants("primitive")];
      return members.flatMap((member) =>
        cloneOptionsOf(member)
          .filter((option) => !own.includes(option))
          .map((option) => misplaced(option, member, clone)),
      );
    });
}

/** As `name=value`. */
function cloneOptionsOf(resource: Element): string[] {
  return resource
    .elements("meta_attributes")
    .flatMap((set) => set.elements("nvpair"))
    .filter((pair) => CLONE_OPTIONS.has(pair.get("name") ?? ""))
    .map((pair) => `${pair.get("name")}=${pair.get("value") ?? ""}`);
}

function misplaced(option: string, member: Element, clone: Element): string {
  const command = shell`pcs resource meta ${clone.id} ${option}`;
  return `${member.id}: ${option} is an option of a clone and has no effect here; run '${command}'`;
}
