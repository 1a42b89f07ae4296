import { missingQuorum } from "../../../internal/administration/pcs/mod.ts";
import { hasPartialView } from "../../../internal/command-support/crm/mod.ts";
import { runTool } from "../../../internal/command-support/pcs/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";
import { Element, Text } from "../../../internal/foundations/xml/mod.ts";
import { lastLinesOf } from "../../../internal/operations/service-output/mod.ts";
import {
  type Explanation,
  explainResource,
  explanationsText,
  fromPartialView,
} from "../../../internal/reports/explain/mod.ts";
import { namedNode, type ResourceCall, requireResource, resourceId } from "./context.ts";

/** `--explain`: where a resource runs, why there, why on no other node, what would change that. */
export async function explain(call: ResourceCall): Promise<number> {
  const { output } = call.tool;
  const node = namedNode(call);
  requireResource(call);
  const isLive = call.source.kind === "live";
  const missing = isLive
    ? await missingQuorum(call.working, (argv) => runTool(argv, "", null))
    : null;
  const seen = explainResource(call.working, resourceId(call.tool), node?.name ?? null, missing);
  const isPartial = isLive && (await hasPartialView());
  const all = isPartial ? seen.map(fromPartialView) : seen;
  if (output.isText) {
    output.write(`${explanationsText(all).join("\n")}\n`);
    if (isLive) output.write(await lastLinesOf(resourceId(call.tool)));
  }
  output.add(new Element("explanations", {}, all.map(explanationXml)));
  return ExitCode.OK;
}

function explanationXml(one: Explanation): Element {
  const element = new Element("explanation", { resource: one.resource, role: one.role });
  element.set("runs-on", one.runs_on.join(" "));
  if (one.goes_to !== null) element.set("goes-to", one.goes_to);
  element.set("why", one.why);
  for (const remark of one.remarks) element.append(textElement("remark", remark));
  for (const way of one.to_change) element.append(textElement("to-change", way));
  for (const link of one.chain) {
    const child = element.append(new Element("colocated", { id: link.resource, with: link.with }));
    if (link.constraint !== null) child.set("constraint", link.constraint);
    if (link.on !== null) child.set("on", link.on);
    if (link.because !== null) child.set("because", link.because);
  }
  for (const { task, node, runnable, reason, because } of one.actions) {
    const child = element.append(new Element("action", { task, runnable: String(runnable) }));
    if (node !== null) child.set("node", node);
    if (reason !== null) child.set("kind", reason.kind);
    if (because !== null) child.set("because", because);
  }
  for (const node of one.nodes) {
    const child = element.append(new Element("node", { name: node.node, score: node.score }));
    child.set("verdict", node.verdict);
    if (node.why_not !== null) child.set("why-not", node.why_not);
    for (const way of node.to_change) child.append(textElement("to-change", way));
    for (const { score, because } of node.reasons) {
      child.append(new Element("reason", { score, because }));
    }
  }
  return element;
}

function textElement(name: string, text: string): Element {
  return new Element(name, {}, [new Text(text)]);
}
