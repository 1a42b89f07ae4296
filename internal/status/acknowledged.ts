/**
 * Findings that the administrator has accepted. They are cluster properties in a set of their own,
 * where agents keep their data too: every node and every release stores them, and none acts on them.
 */
import { md5 } from "../base/mod.ts";
import { Element } from "../xml/mod.ts";
import type { Finding } from "./model.ts";

const SET = "muster-acknowledged";
const PREFIX = `${SET}:`;

/** The reason for each acknowledged id or kind. */
export function acknowledgements(cib: Element): Map<string, string> {
  const set = cib.first("configuration")?.first("crm_config")?.child("cluster_property_set", SET);
  return new Map(
    (set?.elements("nvpair") ?? []).map((pair) => [
      (pair.get("name") ?? "").slice(PREFIX.length),
      pair.get("value") ?? "",
    ]),
  );
}

export function isAcknowledged({ id, kind }: Finding, accepted: readonly string[] = []): boolean {
  return accepted.includes(id) || accepted.includes(kind);
}

/** The pair that stores an acknowledgement, inside its set. */
export function acknowledgementPair(id: string, reason: string): Element {
  const pair = new Element("nvpair", {
    id: `${SET}-${md5(id).slice(0, 12)}`,
    name: PREFIX + id,
    value: reason,
  });
  new Element("cluster_property_set", { id: SET }).append(pair);
  return pair;
}
