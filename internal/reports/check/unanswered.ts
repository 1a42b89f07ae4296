/** No answer is not "no finding": what keeps planned work from doing harm stays known until its node says otherwise. */
import type { Finding } from "../status/mod.ts";
import type { Cluster } from "./cluster.ts";

/** Adds those findings of the `last` check to the `fresh` ones that the nodes could not look at this time. */
export function withUnanswered(
  { silent, reports, state }: Cluster,
  fresh: readonly Finding[],
  last: readonly Finding[],
): Finding[] {
  const isOpen = (node: string, id: string): boolean =>
    silent.some((each) => each.node === node) ||
    reports.some((each) => each.node === node && each.unvalidated.includes(id));
  const all = [...fresh];
  for (const old of last) {
    const resources = state.resources.filter(({ id }) => old.resources.includes(id));
    const nodes = old.nodes.filter((node) => resources.some(({ id }) => isOpen(node, id)));
    const isKept =
      old.kind === "data-stays-behind"
        ? resources.some(({ instances }) => instances.some(({ node }) => isOpen(node, old.subject)))
        : old.trait === "cannot-run" && nodes.length > 0;
    if (!isKept) continue;
    const at = all.findIndex(({ id }) => id === old.id);
    if (at < 0) all.push({ ...old, nodes });
    else all[at] = { ...old, nodes: [...new Set([...all[at]!.nodes, ...nodes])] };
  }
  return all;
}
