import { primaryRole } from "../../pcs/mod.ts";
import type { Data, Mapping } from "../format/data.ts";
import {
  attribute,
  attributes,
  flag,
  list,
  references,
  rule,
  ruleOf,
  setAttribute,
  single,
} from "./attributes.ts";
import { listed, optionalId } from "./entries.ts";
import { type Field, type Fields, nested } from "./field.ts";

const id = optionalId(/^(location|colocation|order|ticket)[-_]/);

const sets = list("resource_set", "set", {
  resources: references("resource_ref"),
  sequential: flag("sequential"),
  "require-all": flag("require-all"),
  ...attributes("ordering", "action", "role", "score", "kind"),
});

/** The name of an entry: the words that it has, joined. */
export function words(...parts: (Data | undefined)[]): string {
  return parts.filter((part) => part !== undefined && part !== "").join(" ");
}

/** A role as part of a name. Started is the same as none. */
export function roleWord(role: Data | undefined): string {
  return role === undefined || role === "Started" ? "" : primaryRole(String(role));
}

export function role(name: string): Field {
  return attribute(name, { same: (a, b) => primaryRole(a) === primaryRole(b) });
}

function setNames({ sets = [] }: Mapping): string {
  return (sets as Mapping[]).map(({ resources }) => `(${resources})`).join(" ");
}

function idOf(kind: string, ...parts: (Data | undefined)[]): string {
  return `${kind}-${words(...parts).replaceAll(" ", "-") || "set"}`;
}

/** With a rule, a location constraint has these attributes in the rule. */
function onRule(name: string): Field {
  return single({
    covers: [`@${name}`],
    read: (location) => ruleOf(location)?.get(name) ?? location.get(name) ?? undefined,
    write(location, value) {
      location.unset(name);
      setAttribute(ruleOf(location) ?? location, name, value);
    },
    same: (a, b) => primaryRole(a) === primaryRole(b),
  });
}

const location = listed({
  tag: "rsc_location",
  fields: {
    id,
    resource: attribute("rsc"),
    "resource-pattern": attribute("rsc-pattern"),
    sets,
    node: attribute("node"),
    rule,
    score: onRule("score"),
    "score-attribute": onRule("score-attribute"),
    role: onRule("role"),
    ...attributes("resource-discovery"),
  },
  name: (entry) =>
    words(
      roleWord(entry["role"]),
      entry["resource"] ?? entry["resource-pattern"] ?? setNames(entry),
      entry["node"] === undefined ? `where ${entry["rule"]}` : `on ${entry["node"]}`,
    ),
  id: ({ resource, node }) => idOf("location", resource, node),
});

const colocation = listed({
  tag: "rsc_colocation",
  fields: {
    id,
    resource: attribute("rsc"),
    role: role("rsc-role"),
    with: attribute("with-rsc"),
    "with-role": role("with-rsc-role"),
    sets,
    // The file's default is that of pcs. The CIB's default is 0.
    score: attribute("score", {
      read: (element) => element.get("score") ?? "0",
      fallback: () => "INFINITY",
    }),
    ...attributes("node-attribute"),
    influence: flag("influence"),
  },
  name: (entry) =>
    setNames(entry) ||
    words(
      roleWord(entry["role"]),
      entry["resource"],
      "with",
      roleWord(entry["with-role"]),
      entry["with"],
    ),
  id: (entry) => idOf("colocation", entry["resource"], entry["with"]),
});

const order = listed({
  tag: "rsc_order",
  fields: {
    id,
    ...attributes("first", "first-action", "then", "then-action"),
    sets,
    ...attributes("kind", "score"),
    symmetrical: flag("symmetrical"),
    "require-all": flag("require-all"),
  },
  name(entry) {
    const action = entry["first-action"] ?? "start";
    return (
      setNames(entry) ||
      words(action, entry["first"], "then", entry["then-action"] ?? action, entry["then"])
    );
  },
  id: ({ first, then }) => idOf("order", first, then),
});

const ticket = listed({
  tag: "rsc_ticket",
  fields: {
    id,
    ticket: attribute("ticket"),
    resource: attribute("rsc"),
    role: role("rsc-role"),
    sets,
    ...attributes("loss-policy"),
  },
  name: (entry) =>
    words(roleWord(entry["role"]), entry["resource"] ?? setNames(entry), "needs", entry["ticket"]),
  id: ({ ticket, resource }) => idOf("ticket", ticket, resource),
});

const kinds: Fields = { location, colocation, order, ticket };

export const constraints: Field = nested(kinds);
