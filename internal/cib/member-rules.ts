import type { Element } from "../xml/mod.ts";
import { propertiesAt } from "./options/mod.ts";
import { type RuleInput, unpackNvpairs } from "./rules/mod.ts";

/** What rules see of a member without the scheduler: its built-in and its permanent attributes. */
export function memberRuleInput(cib: Element, name: string, now: RuleInput["now"]): RuleInput {
  const nodes = cib.first("configuration")?.first("nodes")?.elements("node");
  const node = nodes?.find((each) => each.get("uname") === name);
  const own = node && unpackNvpairs(node, "instance_attributes", { now });
  const cluster = propertiesAt(cib, now).configured("cluster-name");
  const builtIn = new Map([
    ["#uname", name],
    ["#id", node?.id],
    ["#kind", "cluster"],
    ["#cluster-name", cluster],
    ["#site-name", own?.get("site-name") ?? cluster],
  ]);
  return { now, nodeAttribute: (attribute) => builtIn.get(attribute) ?? own?.get(attribute) };
}
