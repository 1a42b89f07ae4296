/** Constraints as pcs 0.10 and 0.11 list them. */
import { isTrue } from "../../../../foundations/base/mod.ts";
import type { Element } from "../../../../foundations/xml/mod.ts";
import { isNegative } from "../../constraint/text.ts";
import { typedArgument } from "../../frame/arguments.ts";
import { byCodePoint, indent } from "../../frame/text.ts";
import { type RuleStatusOf, ruleLines, ruleToData } from "../../rule/data.ts";
import { assignments, attributesOf } from "./words.ts";

export const HEADINGS = {
  location: "Location Constraints:",
  order: "Ordering Constraints:",
  colocation: "Colocation Constraints:",
  ticket: "Ticket Constraints:",
};
export type ConstraintKind = keyof typeof HEADINGS;

export interface View {
  withIds: boolean;
  withExpired: boolean;
  statusOf: RuleStatusOf;
  /** For locations: `resources` or `nodes`, and then the ones to show. */
  selection: readonly string[];
}

/** A word that is null or empty is left out. */
type Words = (string | null)[];

export function constraintLines(section: Element, kind: ConstraintKind, view: View): string[] {
  const all = section.elements(`rsc_${kind}`);
  const { plain = [], sets = [] } = Object.groupBy(all, (each) =>
    each.first("resource_set") === null ? "plain" : "sets",
  );
  const lines =
    kind === "location"
      ? locations(plain, view)
      : plain.map((each) => line(each, { order, colocation, ticket }[kind](each), view));
  return [
    HEADINGS[kind],
    ...indent([
      ...lines,
      ...under(
        "Resource Sets:",
        sets.map((each) => setLine(each, view)),
      ),
    ]),
  ];
}

function under(heading: string, lines: string[]): string[] {
  return lines.length === 0 ? [] : [heading, ...indent(lines)];
}

function line({ id }: Element, words: Words, { withIds }: View): string {
  return [...words, withIds ? `(id:${id})` : null].filter(Boolean).join(" ");
}

function note(constraint: Element, name: string, separator = ":"): string | null {
  return constraint.has(name) ? `(${name}${separator}${constraint.get(name)})` : null;
}

function order(constraint: Element): Words {
  const [first, then] = [
    ["first-action", "first"],
    ["then-action", "then"],
  ];
  const others = attributesOf(constraint, ...first, ...then, "kind", "score", "symmetrical");
  return [
    ...first.map((name) => constraint.get(name)),
    "then",
    ...then.map((name) => constraint.get(name)),
    note(constraint, "kind") ?? note(constraint, "score") ?? "(kind:Mandatory)",
    isTrue(constraint.get("symmetrical") ?? "true") ? null : "(non-symmetrical)",
    others.length === 0 ? null : `(Options: ${assignments(others).join(" ")})`,
  ];
}

function colocation(constraint: Element): Words {
  return [
    `${constraint.get("rsc")} with ${constraint.get("with-rsc")}`,
    note(constraint, "score") ?? "(score:INFINITY)",
    ...attributesOf(constraint, "rsc", "with-rsc", "score").map(([name]) => note(constraint, name)),
  ];
}

function ticket(constraint: Element): Words {
  return [
    constraint.get("rsc-role"),
    constraint.get("rsc"),
    ...assignments(attributesOf(constraint, "rsc", "rsc-role")),
  ];
}

function setLine(constraint: Element, view: View): string {
  const sets = constraint.elements("resource_set").map((set) => {
    const members = set.elements("resource_ref").map(({ id }) => id);
    return line(set, ["set", ...members, ...assignments(attributesOf(set))], view);
  });
  const options = assignments(attributesOf(constraint));
  return line(constraint, [...sets, options.length > 0 ? "setoptions" : null, ...options], view);
}

function resourceLabel(location: Element): string {
  return location.has("rsc")
    ? `Resource: ${location.get("rsc")}`
    : `Resource pattern: ${location.get("rsc-pattern")}`;
}

function nodeLabel(location: Element): string {
  return `Node: ${location.get("node")}`;
}

function locations(all: Element[], view: View): string[] {
  const [grouping, ...names] = view.selection;
  if (grouping === "nodes") {
    const shown = all.filter(
      (each) => each.has("node") && (names.length === 0 || names.includes(each.get("node")!)),
    );
    return [
      ...grouped(shown, nodeLabel, (group) =>
        bySign(group, ["Allowed to run:", "Not allowed to run:"], resourceLabel, view),
      ),
      ...grouped(all, resourceLabel, (group) => rules(group, view)),
    ];
  }
  const wanted = names.map((name) => typedArgument(name, ["resource", "regexp"], "resource"));
  const isWanted = (location: Element): boolean =>
    wanted.some(([type, name]) => location.get(type === "regexp" ? "rsc-pattern" : "rsc") === name);
  return grouped(names.length === 0 ? all : all.filter(isWanted), resourceLabel, (group) => [
    ...bySign(group, ["Enabled on:", "Disabled on:"], nodeLabel, view),
    ...rules(group, view),
  ]);
}

function grouped(
  all: Element[],
  label: (location: Element) => string,
  lines: (group: Element[]) => string[],
): string[] {
  return [...Map.groupBy(all, label)]
    .sort(([a], [b]) => byCodePoint(a, b))
    .flatMap(([heading, group]) => under(heading, lines(group)));
}

function bySign(
  group: Element[],
  [preferred, avoided]: [string, string],
  label: (location: Element) => string,
  view: View,
): string[] {
  const lines = (negative: boolean): string[] =>
    group
      .filter((each) => each.has("node") && isNegative(each.get("score") ?? "0") === negative)
      .map((each) =>
        line(
          each,
          [
            label(each),
            note(each, "score"),
            note(each, "role"),
            note(each, "resource-discovery", "="),
          ],
          view,
        ),
      );
  return [...under(preferred, lines(false)), ...under(avoided, lines(true))];
}

function rules(group: Element[], view: View): string[] {
  return group
    .toSorted((a, b) => byCodePoint(a.id, b.id))
    .flatMap((location) => {
      const data = location.elements("rule").map((rule) => ({
        ...ruleToData(rule, view.statusOf),
        options: Object.fromEntries(attributesOf(rule)),
      }));
      const isExpired = data.every((rule) => rule.in_effect === "EXPIRED");
      if (isExpired && !view.withExpired) return [];
      const heading = [
        isExpired ? "Constraint (expired):" : "Constraint:",
        location.id,
        note(location, "resource-discovery", "="),
      ];
      return under(
        heading.filter(Boolean).join(" "),
        data.flatMap((rule) => ruleLines(rule, view.withIds, "id:")),
      );
    });
}
