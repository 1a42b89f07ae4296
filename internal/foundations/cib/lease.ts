/** What a job puts into the CIB ends at a date unless it is renewed. The date stands in the element's rule, if it has one. */
import type { Element } from "../xml/mod.ts";
import { formatDate, fromEpoch, parseDate, toEpoch } from "./dates/mod.ts";

export const LEASE_MS = 30_000;
/** A job on an overloaded node lengthens its leases up to this. */
export const LONGEST_LEASE_MS = 300_000;

function dated(element: Element): Element {
  return element.first("rule")?.first("date_expression") ?? element;
}

export function leaseEndMs(element: Element): number {
  const end = parseDate(dated(element).get("end") ?? "", { now: 0, localOffset: 0 });
  return end === null ? 0 : toEpoch(end) * 1000;
}

export function leaseUntil(endMs: number, element: Element): Element {
  dated(element).set("end", formatDate(fromEpoch(Math.ceil(endMs / 1000))));
  return element;
}
