import type { PcsContext } from "../frame/context.ts";

/** Has the engine drop what it knows of nodes that are no longer there. */
export async function forgetNodes(
  context: PcsContext,
  names: readonly string[],
  severity: "error" | "warning",
): Promise<void> {
  for (const name of names) {
    const done = await context.env.tool(["crm_node", "--force", "--remove", name]);
    if (done.code === 0) continue;
    const why = (done.stderr || done.stdout).trim();
    context.report[severity](`Unable to remove node(s) '${name}' from pacemaker: ${why}`);
  }
}
