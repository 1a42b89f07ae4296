/**
 * Writes what the executable has built in as files, for programs that look for them on disk: the CIB's
 * schemas, which crmsh reads, and the agents. Usage: `bun run packaging/data-files.ts ROOT`.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { builtinAgents } from "../agents/mod.ts";
import { grammarsBetween } from "../internal/foundations/cib/mod.ts";
import { printXml } from "../internal/foundations/xml/mod.ts";

const SCHEMA_FOLDER = "usr/share/muster/schemas";

function put(path: string, text: string, mode: number): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
}

/** Where an agent is installed. Null for those whose file belongs to another package, such as IPaddr2. */
function agentPath(agent: string): string | null {
  const [, provider, type] = agent.split(":");
  if (provider === "pacemaker" || provider === "muster")
    return `usr/lib/ocf/resource.d/${provider}/${type}`;
  return agent === "stonith:fence_watchdog" ? "usr/sbin/fence_watchdog" : null;
}

const [root] = process.argv.slice(2);
if (root === undefined) {
  console.error("usage: bun run packaging/data-files.ts ROOT");
  process.exit(1);
}
for (const [name, grammar] of grammarsBetween(0, Infinity))
  put(join(root, SCHEMA_FOLDER, `${name}.rng`), printXml(grammar, { pretty: true }), 0o644);
for (const [name, agent] of Object.entries(builtinAgents)) {
  const path = agentPath(name);
  if (path !== null && "script" in agent) put(join(root, path), agent.script, 0o755);
}
