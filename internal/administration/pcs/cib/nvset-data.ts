import type { Element } from "../../../foundations/xml/mod.ts";
import { byCodePoint, formatOptional, formatPair, indent } from "../frame/text.ts";
import {
  type RuleData,
  type RuleStatusOf,
  ruleInEffectLabel,
  ruleLines,
  ruleToData,
} from "../rule/data.ts";
import { exportAttributes } from "./attributes.ts";
import type { NvsetName } from "./nvset.ts";

/** A set of name-value pairs as the JSON output writes it; names are the interface. */
export interface NvsetData {
  id: string;
  options: Record<string, string>;
  rule: RuleData | null;
  /** `secret` is the value that the CIB does not hold; only `--show-secrets` sets it. */
  nvpairs: { id: string; name: string; value: string; secret?: string }[];
}

/** All sets of a kind directly below an element. */
export function exportNvsets(
  parent: Element,
  kind: NvsetName,
  statusOf: RuleStatusOf,
): NvsetData[] {
  return parent.elements(kind).map((set) => exportNvset(set, statusOf));
}

/** One set, its pairs in order of their ids. */
export function exportNvset(set: Element, statusOf: RuleStatusOf): NvsetData {
  const rule = set.first("rule");
  return {
    id: set.id,
    options: exportAttributes(set),
    rule: rule === null ? null : ruleToData(rule, statusOf),
    nvpairs: set
      .elements("nvpair")
      .map((pair) => ({
        id: pair.id,
        name: pair.get("name") ?? "",
        value: pair.get("value") ?? "",
      }))
      .sort((a, b) => byCodePoint(a.id, b.id)),
  };
}

/** A set as text: a heading with its options, then the pairs by name and the rule. */
export function nvsetLines(set: NvsetData, label: string, withIds = false): string[] {
  const inEffect = set.rule === null ? null : ruleInEffectLabel(set.rule);
  const heading = [`${label}${formatOptional(inEffect, " ({})")}:${formatOptional(set.id, " {}")}`];
  const options = Object.entries(set.options).sort(([a], [b]) => byCodePoint(a, b));
  if (options.length > 0) {
    heading.push(options.map(([name, value]) => formatPair(name, value)).join(" "));
  }
  const pairs = [...set.nvpairs].sort(
    (a, b) => byCodePoint(a.name, b.name) || byCodePoint(a.value, b.value),
  );
  const line = ({ id, name, value, secret }: NvsetData["nvpairs"][number]): string =>
    formatPair(name, secret ?? value) + (withIds ? ` (id: ${id})` : "");
  const lines = pairs.filter(({ secret }) => secret === undefined).map(line);
  const secrets = pairs.filter(({ secret }) => secret !== undefined).map(line);
  if (secrets.length > 0) lines.push(`Secret ${label}:`, ...indent(secrets));
  if (set.rule !== null) lines.push(...ruleLines(set.rule, withIds));
  return [heading.join(" "), ...indent(lines)];
}
