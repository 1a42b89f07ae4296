import { shell } from "../../../foundations/base/mod.ts";
import { primaryRole } from "../cib/attributes.ts";
import { IdProvider } from "../cib/ids.ts";
import { constraintsOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { withTodaysRole } from "../older/form.ts";
import { createWithRule, isRuleOption, RULE_SCHEMA } from "./location-rule.ts";

/**
 * `constraint rule add CONSTRAINT [options] RULE` of pcs 0.11 and earlier. The rule replaces the node
 * and score of a plain constraint. Pacemaker 3 allows one rule in a constraint, so a further rule gets
 * a constraint of its own, which scores the same.
 */
export async function ruleAdd(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["-f", "--force"]);
  const [id, ...words] = argv;
  if (id === undefined || words.length === 0) throw new CommandLineError();
  const cib = await context.cib(RULE_SCHEMA);
  const constraint = constraintsOf(cib).child("rsc_location", id);
  if (constraint === null) context.die(`Unable to find constraint: ${id}`);
  const pattern = constraint.get("rsc-pattern") ?? null;
  const resource = pattern === null ? (constraint.get("rsc") ?? null) : `regexp%${pattern}`;
  if (resource === null) context.die(`Unable to add a rule to '${id}', which has resource sets`);
  const hasRule = constraint.first("rule") !== null;
  const newId = hasRule ? new IdProvider(cib).allocate(id) : id;
  if (!hasRule) constraint.remove();
  const inherited = ["resource-discovery", "role"].flatMap((name) => {
    const value = constraint.get(name) ?? "Started";
    return value === "Started" ? [] : `${name}=${name === "role" ? primaryRole(value) : value}`;
  });
  const firstOfRule = words.findIndex((word) => !isRuleOption(word));
  const given = words.slice(0, firstOfRule < 0 ? words.length : firstOfRule).map(withTodaysRole);
  const rule = words.slice(given.length).join(" ");
  const today = [resource, "rule", `constraint-id=${newId}`, ...inherited, ...given, rule];
  const cause = hasRule
    ? `A constraint has only one rule now, so this rule becomes the constraint '${newId}'.`
    : `The constraint '${id}' is replaced.`;
  context.report.deprecation(
    `This is the syntax of an older pcs. ${cause} Running: ${shell`pcs constraint location ${today}`}`,
  );
  await createWithRule(context, today, options);
}
