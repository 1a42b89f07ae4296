/**
 * Findings that the administrator has accepted. They are cluster properties in sets of their own,
 * where agents keep their data too: every node and every release stores them, and none acts on them.
 */
import { md5 } from "../../foundations/base/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import { COPY } from "../settings/mod.ts";
import type { Facts, Finding } from "./model.ts";

const REASONS = "muster-acknowledged";
/** What each acknowledgement was given for. Release 0.4.0 neither writes nor reads this set. */
const SCOPES = "muster-acknowledged-for";

type Accepted = Pick<Facts, "acknowledged" | "acknowledgedFor">;

/** The reason for each acknowledged id or kind. */
export function acknowledgements(cib: Element, name: string = REASONS): Map<string, string> {
  const set = cib.first("configuration")?.first("crm_config")?.child("cluster_property_set", name);
  return new Map(
    (set?.elements("nvpair") ?? []).map((pair) => [
      (pair.get("name") ?? "").slice(name.length + 1),
      pair.get("value") ?? "",
    ]),
  );
}

export function acknowledgedIn(cib: Element): Accepted {
  const acknowledged = [...acknowledgements(cib).keys()];
  const scopes = [...acknowledgements(cib, SCOPES)].map(([id, scope]) => [id, scope.split(" ")]);
  return {
    ...(acknowledged.length > 0 && { acknowledged }),
    ...(scopes.length > 0 && { acknowledgedFor: Object.fromEntries(scopes) }),
  };
}

function scopeOf({ causes = [], includes = [], nodes, resources }: Finding): string[] {
  return [...causes, ...includes, ...nodes, ...resources].flatMap((each) => each.split(" "));
}

/** The acknowledged id or kind that covers a finding; null if there is none. */
export function acknowledgementOf(found: Finding, accepted: Accepted): string | null {
  const { acknowledged = [], acknowledgedFor = {} } = accepted;
  const scope = acknowledged.includes(found.id) ? acknowledgedFor[found.id] : undefined;
  // Which copies of a file are the odd ones depends on which nodes answer. Release 0.7.0 has noted no copies.
  const causes = scope?.some((each) => each.startsWith(COPY)) ? (found.causes ?? []) : [];
  const judged = found.kind === "service-file-differs" ? { ...found, nodes: [], causes } : found;
  if (scope !== undefined && scopeOf(judged).every((each) => scope.includes(each))) return found.id;
  const nameOf = (id: string): string | undefined =>
    [id, id.split(":")[0]!].find(
      (name) => acknowledged.includes(name) && (name !== found.id || scope === undefined),
    );
  // Without a scope, it was not given for the findings that this one includes.
  return (found.includes ?? []).every(nameOf) ? (nameOf(found.id) ?? null) : null;
}

/** A null reason takes the acknowledgement back. It is limited to what the findings in `present` name. */
export function setAcknowledgement(
  cib: Element,
  id: string,
  reason: string | null,
  present: readonly Finding[] = [],
): void {
  const scope = [...new Set(present.flatMap(scopeOf))].join(" ");
  const properties = cib.ensure("configuration").ensure("crm_config");
  for (const [name, value] of [
    [REASONS, reason],
    [SCOPES, scope || null],
  ] as const) {
    const set =
      properties.child("cluster_property_set", name) ??
      properties.append(new Element("cluster_property_set", { id: name }));
    const pair = { id: `${name}-${md5(id).slice(0, 12)}`, name: `${name}:${id}` };
    set.child("nvpair", pair.id)?.remove();
    if (value !== null) set.append(new Element("nvpair", { ...pair, value }));
    if (set.elements().length === 0) set.remove();
  }
}
