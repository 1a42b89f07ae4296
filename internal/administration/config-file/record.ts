/**
 * What files have put into the cluster, where a program might have written the same. The record is
 * one cluster property in a set of its own, which every release stores and none acts on.
 */
import { md5 } from "../../foundations/base/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";

export const RECORD = "muster-applied";

/** How a thing with these parts stands in the record. */
export function markOf(...parts: string[]): string {
  return md5(JSON.stringify(parts)).slice(0, 12);
}

function setIn(cib: Element): Element | null {
  return (
    cib.first("configuration")?.first("crm_config")?.child("cluster_property_set", RECORD) ?? null
  );
}

export function readRecord(cib: Element): Set<string> {
  return new Set(setIn(cib)?.first("nvpair")?.get("value")?.split(" "));
}

/** A copy of the CIB with this record; null if it has that record already. */
export function withRecord(cib: Element, marks: ReadonlySet<string>): Element | null {
  if (readRecord(cib).symmetricDifference(marks).size === 0) return null;
  const copy = cib.clone();
  setIn(copy)?.remove();
  if (marks.size === 0) return copy;
  const value = [...marks].sort().join(" ");
  const pair = new Element("nvpair", { id: `${RECORD}-marks`, name: RECORD, value });
  copy
    .ensure("configuration")
    .ensure("crm_config")
    .append(new Element("cluster_property_set", { id: RECORD }, [pair]));
  return copy;
}
