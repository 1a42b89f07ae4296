import { err } from "../../foundations/base/mod.ts";
import { upgradeCib } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { AgentCatalog } from "../pcs/mod.ts";
import { readConfiguration } from "./export.ts";
import { agentNames, secretTest } from "./plan/agents.ts";
import { draftChange } from "./plan/draft.ts";
import { linesOf } from "./plan/text.ts";

/** How two CIBs differ, state included, in the lines of `muster diff`. Empty if the file's format cannot say it. */
export async function differenceLines(
  before: Element,
  after: Element,
  catalog: AgentCatalog,
): Promise<string[]> {
  const [old, next] = [upgradeCib(before), upgradeCib(after)];
  if (!old.ok || !next.ok) return [];
  const { data } = readConfiguration(next.value, { withState: true, isSecret: () => false });
  const { changes } = draftChange(old.value, data, {
    prune: true,
    withState: true,
    isSecret: await secretTest(catalog, agentNames(old.value, data)),
    source: { variable: () => null, file: () => err("a CIB refers to no file") },
    fileOf: () => "",
  });
  return linesOf(changes);
}
