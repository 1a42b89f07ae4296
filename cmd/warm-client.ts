import {
  AGENT_VARIABLES,
  EXIT_CODE_HEADER,
  isWarmQuery,
  type WarmQuery,
  ZONE_VARIABLES,
} from "../internal/command-support/program/mod.ts";
import { Paths, underRoot } from "../internal/host/os/mod.ts";

/** With one of these, a tool means another CIB or acts for another user. */
const CIB_VARIABLES = ["CIB_file", "CIB_shadow", "CIB_server", "CIB_port", "CIB_user"];

/** After this long, the tool no longer waits for a thread that is busy or stands still. */
const PATIENCE_MS = 1000;

/**
 * Has the engine run a query, and prints the result. Gives the exit code, or null if nothing was
 * printed and the tool has to run in this process.
 */
export async function askWarmTool(tool: string, words: string[]): Promise<number | null> {
  if (!isWarmQuery(tool, words) || CIB_VARIABLES.some((name) => process.env[name])) return null;
  const variables: WarmQuery["variables"] = {};
  for (const name of [...AGENT_VARIABLES, ...ZONE_VARIABLES]) {
    const value = process.env[name];
    if (value !== undefined) variables[name] = value;
  }
  // The code for printing is loaded while the engine works.
  const asked = ask({ tool, words, variables }).catch(() => null);
  const { out } = await import("../internal/command-support/program/mod.ts");
  const answer = await asked;
  if (answer === null) return null;
  try {
    out(answer.text);
  } catch (error) {
    return (await import("../internal/command-support/program/mod.ts")).reportDefect(
      tool,
      error,
      true,
    );
  }
  return answer.code;
}

async function ask(query: WarmQuery): Promise<{ code: number; text: string } | null> {
  const response = await fetch("http://engine/", {
    unix: underRoot(Paths.toolSocket),
    method: "POST",
    body: JSON.stringify(query),
    signal: AbortSignal.timeout(PATIENCE_MS),
  });
  const code = response.headers.get(EXIT_CODE_HEADER);
  return code === null ? null : { code: Number(code), text: await response.text() };
}
