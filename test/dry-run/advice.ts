import type { Explanation } from "../../internal/reports/explain/mod.ts";

/** Commands that are advised together, for a node or for the resource as such. */
export interface Advice {
  node: string | null;
  commands: string[][];
}

/** The advice of an explanation as a user would copy it, each list of commands once. */
export function adviceOf(one: Explanation): Advice[] {
  const all = [{ node: null, to_change: one.to_change }, ...one.nodes].map(
    ({ node, to_change: lines }) => ({
      node,
      commands: lines
        .filter((line) => !line.startsWith("wait:"))
        .map((line) => /'((?:pcs|crm_\w+) [^']*)'/.exec(line)![1]!.split(" ")),
    }),
  );
  const distinct = new Map(all.toReversed().map((advice) => [advice.commands.join(), advice]));
  return [...distinct.values()].filter(({ commands }) => commands.length > 0);
}

/** What advice must change: where the resource is and why, or the verdict on the node. */
export function standing(all: readonly Explanation[], node: string | null): string {
  const of = (one: Explanation) =>
    node === null ? one.why : one.nodes.find((each) => each.node === node)?.verdict;
  return all
    .map((one) => `${one.role} on ${one.runs_on}: ${of(one)}`)
    .sort()
    .join("\n");
}
