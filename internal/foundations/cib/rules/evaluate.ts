import type { Element } from "../../xml/mod.ts";
import { parseIntervalMs } from "../interval.ts";
import { attributePasses } from "./attribute.ts";
import { datePasses, evaluateDate } from "./date.ts";
import type { RuleInput } from "./input.ts";
import { resolveReference } from "./reference.ts";

/** Rules that one id-ref may lead to; a longer chain could use up the stack. */
const MAX_REFERENCES = 32;

/** True when the rule holds. A rule without id, or a condition that is malformed, does not. */
export function evaluateRule(rule: Element, input: RuleInput): boolean {
  return rulePasses(rule, input, null);
}

/** Outcomes of the rules that an id-ref led to: each is evaluated once, so a ring of them ends. */
type Followed = Map<string, boolean>;

function referencePasses(reference: Element, input: RuleInput, followed: Followed): boolean {
  const id = reference.get("id-ref")!;
  if (!followed.has(id)) {
    followed.set(id, false);
    const rule = followed.size > MAX_REFERENCES ? null : resolveReference(reference);
    if (rule === null) input.onFault?.(`Ignoring rule because id-ref '${id}' cannot be followed`);
    else followed.set(id, rulePasses(rule, input, followed));
  }
  return followed.get(id)!;
}

function rulePasses(rule: Element, input: RuleInput, followed: Followed | null): boolean {
  if (rule.has("id-ref")) return referencePasses(rule, input, followed ?? new Map());
  if (!rule.has("id")) {
    input.onFault?.("Treating rule without id as not passing");
    return false;
  }
  const combined = rule.get("boolean-op")?.toLowerCase() ?? "and";
  if (combined !== "and" && combined !== "or") {
    input.onFault?.(
      `Treating rule ${rule.id} as not passing because '${combined}' is not a valid boolean-op`,
    );
    return false;
  }
  const any = combined === "or";
  let empty = true;
  for (const condition of rule.elements()) {
    empty = false;
    const passes = conditionPasses(condition, input, followed);
    if (passes === any) return any;
  }
  return empty || !any;
}

/** True when `holder` has no rules, or one of them holds. */
export function evaluateRules(holder: Element, input: RuleInput): boolean {
  let any = false;
  for (const rule of holder.elements("rule")) {
    any = true;
    if (evaluateRule(rule, input)) return true;
  }
  return !any;
}

function conditionPasses(condition: Element, input: RuleInput, followed: Followed | null): boolean {
  if (condition.name !== "rule" && !condition.has("id")) {
    input.onFault?.(`Treating ${condition.name} without id as not passing`);
    return false;
  }
  switch (condition.name) {
    case "rule":
      return rulePasses(condition, input, followed);
    case "expression":
      return attributePasses(condition, input);
    case "date_expression":
      return datePasses(evaluateDate(condition, input));
    case "rsc_expression":
      return agentPasses(condition, input);
    case "op_expression":
      return operationPasses(condition, input);
    default:
      input.onFault?.(
        `Treating rule condition ${condition.id} as not passing because ${condition.name} is not a valid condition type`,
      );
      return false;
  }
}

function agentPasses(condition: Element, input: RuleInput): boolean {
  const agent = input.agent;
  if (agent === undefined) return false;
  const matches = (name: string, actual: string | null) => {
    const wanted = condition.get(name);
    return wanted === null || wanted === actual;
  };
  return (
    matches("class", agent.class) &&
    matches("provider", agent.provider) &&
    matches("type", agent.type)
  );
}

function operationPasses(condition: Element, input: RuleInput): boolean {
  const operation = input.operation;
  if (operation === undefined) return false;
  const interval = condition.get("interval");
  const intervalMs = interval === null ? operation.intervalMs : parseIntervalMs(interval);
  if (intervalMs === null) {
    input.onFault?.(
      `Treating op_expression ${condition.id} as not passing because '${interval}' is not a valid interval`,
    );
  }
  return condition.get("name") === operation.name && intervalMs === operation.intervalMs;
}
