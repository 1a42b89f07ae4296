import type { Element } from "../xml/mod.ts";
import { propertiesAt } from "./options/mod.ts";
import { type RuleInput, unpackNvpairs } from "./rules/mod.ts";

/** What rules see of a member without the scheduler. Its `transient` attributes count on request. */
export function memberRuleInput(
  cib: Element,
  name: string,
  now: RuleInput["now"],
  { transient = false } = {},
): RuleInput {
  const nodes = cib.first("configuration")?.first("nodes")?.elements("node");
  const node = nodes?.find((each) => each.get("uname") === name);
  const state = transient && node ? cib.first("status")?.child("node_state", node.id) : null;
  const own = new Map(
    [node, state?.first("transient_attributes")].flatMap((holder) =>
      holder ? [...unpackNvpairs(holder, "instance_attributes", { now })] : [],
    ),
  );
  const cluster = propertiesAt(cib, now).configured("cluster-name");
  const builtIn = new Map([
    ["#uname", name],
    ["#id", node?.id],
    ["#kind", "cluster"],
    ["#cluster-name", cluster],
    ["#site-name", own.get("site-name") ?? cluster],
  ]);
  return { now, nodeAttribute: (attribute) => builtIn.get(attribute) ?? own.get(attribute) };
}
