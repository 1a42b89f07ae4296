import type { AgentCatalog, PcsEnvironment } from "../../internal/administration/pcs/mod.ts";
import { callersReadAccess } from "../../internal/command-support/cluster/mod.ts";
import { err, ok, type Result } from "../../internal/foundations/base/mod.ts";

const NO_FILES = "A request through the API may not refer to a file on the node";

/** pcs runs as root, for somebody who is not: the only files that it finds are those sent along. */
export function confined(env: PcsEnvironment, sent: ReadonlyMap<string, string>): PcsEnvironment {
  const refuse = async (): Promise<Result<never, string>> => err(NO_FILES);
  const read = async (name: string): Promise<Result<string, string>> =>
    sent.has(name) ? ok(sent.get(name)!) : err(`${NO_FILES}, send its text in 'files'`);
  return {
    ...env,
    agents: onlyAgents(env.agents),
    readFile: read,
    xmlFile: read,
    fileBytes: async (name) => (sent.has(name) ? Buffer.from(sent.get(name)!) : null),
    fileKind: (name) => (sent.has(name) ? "regular" : "none"),
    systemFile: (path) => (path.includes("/../") ? refuse() : env.systemFile(path)),
    writeFile: refuse,
    archive: { pack: refuse, bytes: refuse, unpack: refuse },
    edit: refuse,
    ask: () => null,
  };
}

/** Any program on the PATH would pass for a fence agent, and any path for an init script. */
function isAgent(name: string): boolean {
  return !/\/|(^|:)\.\.(:|$)|^stonith:(?!fence_)/i.test(name);
}

function onlyAgents(agents: AgentCatalog): AgentCatalog {
  return {
    ...agents,
    metadata: async (name) =>
      isAgent(name) ? agents.metadata(name) : err(`'${name}' is not a valid agent name`),
    types: async (place) => (isAgent(place) ? agents.types(place) : []),
    async validate(name, parameters) {
      // The agent would run with the caller's parameters before the ACLs are asked.
      if (isAgent(name) && (await callersReadAccess()) === "unrestricted")
        return agents.validate(name, parameters);
      return {
        code: 1,
        output: "The agent's validation was skipped, because ACLs restrict your user",
      };
    },
  };
}
