import { schedule, type WorkingSet } from "../../../engine/scheduler/mod.ts";
import { withoutInstance } from "../../../foundations/base/mod.ts";
import { upgradeCib } from "../../../foundations/cib/mod.ts";
import { startedCluster } from "../../../reports/check/mod.ts";
import {
  type Explanation,
  explainResource,
  explanationsText,
  fromPartialView,
} from "../../../reports/explain/mod.ts";
import { primitivesNamed } from "../../../reports/forecast/mod.ts";
import { failuresOf } from "../../../reports/status/mod.ts";
import { findElement, RESOURCE_TAGS } from "../cib/find.ts";
import { resourcesOf } from "../cib/sections.ts";
import { isOnCluster } from "../dry-run/trial.ts";
import type { PcsContext } from "../frame/context.ts";
import { pythonJson } from "../frame/json.ts";
import { localNow } from "../frame/local-time.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, LibraryError } from "../frame/report.ts";
import { missingQuorum } from "../quorum/missing.ts";

/**
 * `resource explain ID [NODE | --node NODE] [--output-format text|json]`: why a resource runs where
 * it runs. The cluster's decision is made again, with every score's reason noted down.
 */
export async function explainVerb(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["-f", "--output-format", "--node"]);
  const format = options.outputFormat(["json", "text"]);
  const [id, word = null, ...more] = argv;
  if (id === undefined || more.length > 0) throw new CommandLineError();
  const node = options.value("--node") ?? word;
  const cib = await context.cib();
  const upgraded = upgradeCib(cib);
  const [current, time] = [upgraded.ok ? upgraded.value : cib, localNow(context.env)];
  // A file without a status is judged as if its nodes had started, as by `muster check --file`.
  const started = context.env.cib.live ? current : startedCluster(current, time);
  const { working } = schedule(started, { ...time, explain: true, rules: "muster" });
  // An instance of a clone (ID:NUMBER) stands in the configuration by its plain id.
  const found = findElement(resourcesOf(cib), RESOURCE_TAGS, withoutInstance(id));
  const isActiveOrphan = primitivesNamed(working, id).some(
    ({ orphan, activeOn }) => orphan && activeOn.length > 0,
  );
  if (found.element === null && !isActiveOrphan) throw new LibraryError(found.reports);
  if (id !== withoutInstance(id) && primitivesNamed(working, id).length === 0)
    throw new LibraryError(error(`'${withoutInstance(id)}' has no instance '${id}'`));
  const only = node === null ? null : working.nodesByName.get(node)?.name;
  if (only === undefined) {
    throw new CommandLineError(`Node '${node}' does not appear to exist in configuration`);
  }
  const missing = isOnCluster(context.env)
    ? await missingQuorum(working, (words) => context.env.tool(words))
    : null;
  const seen = explainResource(working, id, only, missing);
  const explanations = (await context.env.cib.isPartial?.()) ? seen.map(fromPartialView) : seen;
  if (format === "json")
    context.print(pythonJson({ resources: explanations.map(withoutMessages) }));
  else {
    context.print(...explanationsText(explanations));
    if (isOnCluster(context.env)) await printLastLines(context, working, id, only);
  }
}

async function printLastLines(
  context: PcsContext,
  working: WorkingSet,
  id: string,
  only: string | null,
): Promise<void> {
  const ids = primitivesNamed(working, id).map(({ xml }) => xml.id);
  const failures = failuresOf(working).filter(
    ({ resource, node }) => ids.includes(resource) && node === (only ?? node),
  );
  const lines = failures.length > 0 && (await context.env.lastLines?.(failures));
  if (lines) context.print(lines.trimEnd());
}

/** The codes are for the page, which translates them. */
function withoutMessages(explanation: Explanation): Omit<Explanation, "messages"> {
  const { messages: _messages, ...plain } = explanation;
  return plain;
}
