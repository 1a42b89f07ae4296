import { shell } from "../../../foundations/base/mod.ts";
import { exportNvsets } from "../cib/nvset-data.ts";
import { nodesOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import { pythonJson } from "../frame/json.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { statusUnknown } from "../rule/data.ts";

/**
 * `node attribute | utilization --output-format json|cmd`. Returns false, having printed nothing, when
 * the format is text.
 */
export async function exportNodes(
  context: PcsContext,
  argv: readonly string[],
  options: Options,
  verb: "attribute" | "utilization",
): Promise<boolean> {
  if (argv.length > 1 && options.has("--output-format")) throw new CommandLineError();
  const format = options.outputFormat();
  if (format === "text") return false;
  if (argv.length > 0 || options.has("--name")) {
    throw new CommandLineError("filtering is not supported with --output-format=cmd|json");
  }
  const nodes = nodesOf(await context.cib())
    .elements("node")
    .map((node) => ({
      id: node.id,
      uname: node.get("uname") ?? "",
      description: node.get("description"),
      score: node.get("score"),
      type: node.get("type"),
      instance_attributes: exportNvsets(node, "instance_attributes", statusUnknown),
      utilization: exportNvsets(node, "utilization", statusUnknown),
    }));
  if (format === "json") {
    context.print(pythonJson({ nodes }));
    return true;
  }
  const commands = nodes.flatMap((node) => {
    const [set] = verb === "attribute" ? node.instance_attributes : node.utilization;
    const pairs = (set?.nvpairs ?? []).map(({ name, value }) => `${name}=${value}`);
    return pairs.length === 0 ? [] : shell`pcs -- node ${verb} ${node.uname} ${pairs}`;
  });
  if (commands.length > 0) context.print(commands.join(";\n"));
  return true;
}
