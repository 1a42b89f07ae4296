import type { CibStore } from "../../administration/pcs/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { diffCib, loosenVersion } from "../../foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../foundations/xml/mod.ts";
import { callCib, callEngine, hasPartialView, temporarily } from "../crm/mod.ts";

/**
 * The running cluster's CIB, through the engine of this node. Changes go there as a patch without
 * versions: it fits whatever the CIB has become meanwhile, unless the same thing was changed.
 */
export function liveCib(): CibStore {
  return {
    live: true,
    isPartial: hasPartialView,
    hidesConfiguration: async () => {
      const info = await callEngine("info", {});
      return info.ok && info.value.hiddenConfiguration === true;
    },
    read: () => readCib(),
    write: async (before, after, options) => {
      const patch = diffCib(before, after, { attributeOrder: true });
      if (patch === null) return ok(null);
      loosenVersion(patch, options?.onlyIfUnchanged);
      const store = () => callCib({ operation: "apply_patch", input: printXml(patch) });
      const answer = await (options?.isTemporary ? temporarily(store) : store());
      if (answer.ok) return ok(null);
      return err(`Call failed: ${answer.error.message}\n`);
    },
    upgrade: async () => {
      const answer = await callCib({ operation: "upgrade" });
      return answer.ok ? readCib() : err(answer.error.message);
    },
  };
}

async function readCib(): Promise<Result<Element, string>> {
  const answer = await callCib({ operation: "query" });
  if (!answer.ok || answer.value.output === null) return err("unable to get cib");
  const parsed = parseXml(answer.value.output);
  return parsed.ok ? ok(parsed.value) : err("unable to get cib");
}
