import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { EngineStandIn, Simulation, ToolResult } from "../../administration/pcs/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { parseXml } from "../../foundations/xml/mod.ts";
import { standIn } from "../crm/mod.ts";
import { capturing, commandNamed, runCommand } from "../program/mod.ts";

/**
 * Commands that only ask the engine and print: they need no process of their own. All that change the
 * live configuration are among them, so that pcs learns of a change that was made without quorum.
 */
const INSIDE = new Set([
  "cibadmin",
  "crm_attribute",
  "crm_mon",
  "crm_node",
  "crm_resource",
  "crm_ticket",
]);

/** The start of a process costs more than all that these have to do. */
async function runInside(argv: readonly string[], stdin = ""): Promise<ToolResult> {
  const [name = "", ...words] = argv;
  const captured = { stdout: "", stderr: "", stdin };
  const code = await capturing(captured, () => runCommand(name, words));
  return { code, stdout: captured.stdout, stderr: captured.stderr };
}

export function runToolAgainst(
  engine: EngineStandIn,
  argv: readonly string[],
  stdin: string,
): Promise<ToolResult> {
  return standIn.run(engine, () => runInside(argv, stdin));
}

export async function isInstalled(name: string): Promise<boolean> {
  return commandNamed(name) !== undefined || Bun.which(name) !== null;
}

/**
 * Runs a tool, most often one of our own commands, on the CIB file of this call if there is one. From source, the first
 * word of the command is the interpreter.
 */
export async function runTool(
  argv: readonly string[],
  stdin: string,
  cibFile: string | null,
): Promise<ToolResult> {
  const [name = ""] = argv;
  if (cibFile === null && INSIDE.has(name)) return runInside(argv, stdin);
  const ours = commandNamed(name) !== undefined;
  if (!(await isInstalled(name))) {
    return { code: 127, stdout: "", stderr: `${name} is not installed` };
  }
  const script = process.argv[1];
  const fromSource = script?.endsWith(".ts") === true && !script.startsWith("/$bunfs/");
  const self = fromSource ? [process.execPath, script] : [process.execPath];
  // What another package brings is run as it is.
  const env: Record<string, string | undefined> = { ...process.env };
  if (cibFile !== null) Object.assign(env, { CIB_file: cibFile, CIB_shadow: "" });
  const child = Bun.spawn([...(ours ? self : []), ...argv], {
    env,
    stdin: new Blob([stdin]),
    stdout: "pipe",
    stderr: "pipe",
  });
  const [stdout, stderr, code] = await Promise.all([
    new Response(child.stdout).text(),
    new Response(child.stderr).text(),
    child.exited,
  ]);
  return { code, stdout, stderr };
}

/** Runs a tool on a CIB of its own in a temporary file. */
export async function runToolOnCopy(
  cib: string,
  argv: readonly string[],
  stdin = "",
): Promise<ToolResult & { cib: string }> {
  return inScratch(async (folder) => {
    const file = join(folder, "cib.xml");
    writeFileSync(file, cib, { mode: 0o600 });
    const result = await runTool(argv, stdin, file);
    return { ...result, cib: readFileSync(file, "utf8") };
  });
}

/** Has crm_simulate work out what the cluster would do with a CIB. */
export async function simulateCib(cib: string): Promise<Result<Simulation, string>> {
  return inScratch(async (folder) => {
    const [output, graph] = [join(folder, "after.xml"), join(folder, "graph.xml")];
    const argv = ["crm_simulate", "--simulate", "--save-output", output, "--save-graph", graph];
    const run = await runTool([...argv, "--xml-pipe"], cib, null);
    if (run.code !== 0) return err(run.stderr.trim());
    const parsed = parseXml(readFileSync(graph, "utf8"));
    if (!parsed.ok) return err(parsed.error.message);
    return ok({ text: run.stdout.trim(), graph: parsed.value, cib: readFileSync(output, "utf8") });
  });
}

async function inScratch<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "muster-pcs-"));
  try {
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
