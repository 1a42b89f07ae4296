/** `muster export --short`. */
import { err } from "../../../foundations/base/mod.ts";
import { upgradeCib } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { PcsEnvironment } from "../../pcs/mod.ts";
import { printSections } from "../export.ts";
import type { Mapping } from "../format/data.ts";
import { loadFiles } from "../format/merge.ts";
import { addAgentDefaults, agentNames, loadAgents } from "../plan/agents.ts";
import { draftChange } from "../plan/draft.ts";
import type { SecretSource, SecretTest } from "../secrets.ts";
import { expandServices } from "./expand.ts";
import { shortened } from "./read-back.ts";

const NO_SECRETS: SecretSource = { variable: () => null, file: () => err("not read") };

/** A service gets the short form if the file, applied with --prune, would still change nothing. */
export async function inShortForm(
  env: PcsEnvironment,
  stored: Element,
  all: Mapping,
  isSecret: SecretTest,
): Promise<Mapping> {
  const upgraded = upgradeCib(stored);
  if (!upgraded.ok) return all;
  const cib = upgraded.value;
  const agents = await loadAgents(env.agents, agentNames(cib));
  return shortened(cib, all, (candidate) => {
    const loaded = loadFiles([{ name: "", text: printSections(candidate) }]);
    const file = loaded.ok ? expandServices(loaded.value, cib) : loaded;
    if (!file.ok) return false;
    const { data, fileOf } = file.value;
    addAgentDefaults(data, cib, agents, true);
    const draft = draftChange(cib, data, { prune: true, source: NO_SECRETS, isSecret, fileOf });
    return (
      draft.changes.length === 0 && draft.remarks.every(({ severity }) => severity !== "error")
    );
  });
}
