import { xpathLiteral } from "../../../foundations/xml/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { joinLines } from "../frame/text.ts";
import { forgetNodes } from "./forget.ts";
import { SAVED_CIB } from "./key-files.ts";

/** `cluster remove_nodes_from_cib NODE...`. Where the cluster is stopped, its file is edited. */
export async function removeNodesFromCib(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([]);
  if (argv.length === 0) throw new CommandLineError("No nodes specified");
  const { env } = context;
  if ((await env.service("pacemaker")).running || (await env.cib.read()).ok) {
    await forgetNodes(context, argv, "error");
    return context.report.stopOnErrors();
  }
  const saved = await env.systemFile(SAVED_CIB);
  if (!saved.ok) context.die(`Unable to read ${SAVED_CIB}: ${saved.error}`);
  const names = argv.map((name) => `@uname=${xpathLiteral(name)}`).join(" or ");
  const xpath = `--xpath=/cib/configuration/nodes/node[${names}]`;
  const run = await env.toolOnCopy(saved.value, ["cibadmin", "--delete-all", "--force", xpath]);
  if (run.code !== 0) {
    context.die(`Unable to remove nodes from the CIB: ${joinLines([run.stderr, run.stdout])}`);
  }
  // Beside the old digest the changed file would count as damaged.
  for (const suffix of [".sig", ".sig.next"]) await env.removeAll(SAVED_CIB + suffix);
  const written = await env.writeSystemFile(SAVED_CIB, run.cib);
  if (!written.ok) context.die(`Unable to write ${SAVED_CIB}: ${written.error}`);
}
