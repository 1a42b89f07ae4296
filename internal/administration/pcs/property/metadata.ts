import { UNLISTED_OPTIONS } from "../../../foundations/cib/mod.ts";
import { parseXml, printXml } from "../../../foundations/xml/mod.ts";
import type { AgentParameter } from "../agent/model.ts";
import { parseAgentMetadata } from "../agent/parse.ts";
import type { PcsContext } from "../frame/context.ts";
import { error, LibraryError } from "../frame/report.ts";

/** Properties that the cluster sets itself. */
export const READ_ONLY: readonly string[] = [
  "cluster-infrastructure",
  "cluster-name",
  "dc-version",
  "have-watchdog",
];

/**
 * All cluster properties that Pacemaker knows, in its order. Each is listed once: the second name of
 * a renamed property, like one of muster's own, is included only if it is among `named`.
 */
export async function propertyMetadata(
  context: PcsContext,
  named: readonly string[] = [],
): Promise<AgentParameter[]> {
  const result = await context.env.tool([
    "crm_attribute",
    "--list-options=cluster",
    "--all",
    "--output-as",
    "xml",
  ]);
  const parsed = parseXml(result.stdout);
  const agent = parsed.ok ? parsed.value.first("resource-agent") : null;
  const name = { standard: "__pcmk_internal", provider: null, type: "cluster-options" };
  const metadata = agent === null ? null : parseAgentMetadata(name, printXml(agent));
  if (metadata?.ok === true) {
    const hidden = UNLISTED_OPTIONS.map(({ name }) => name).filter((each) => !named.includes(each));
    return metadata.value.parameters.filter((parameter) => !hidden.includes(parameter.name));
  }
  throw new LibraryError(
    error(`Unable to get crm_attribute metadata: ${(result.stderr || "no valid metadata").trim()}`),
  );
}
