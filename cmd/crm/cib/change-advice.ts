/** What cibadmin has to say about a change beyond its outcome. */

import type { CibSource } from "../../../internal/command-support/crm/mod.ts";
import {
  applyCibRequest,
  type CibRequest,
  likelyMistakes,
  ordersAgainstGroups,
  upgradeCib,
  validateCib,
} from "../../../internal/foundations/cib/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";

const ORDERING = new Set(["rsc_order", "resource_ref", "group"]);

/** Likely mistakes in XML that was just stored. */
export async function mistakesIn(source: CibSource, input: Element): Promise<Set<string>> {
  const mayReorder = [...input.walk()].some(({ name }) => ORDERING.has(name));
  const configuration = mayReorder ? await query(source, { scope: "configuration" }) : null;
  return new Set([
    ...likelyMistakes(input),
    ...(configuration === null ? [] : ordersAgainstGroups(configuration)),
  ]);
}

/** The invalid CIB that a request would make; null when this user may read too little to tell. */
export async function refusedCib(source: CibSource, request: CibRequest): Promise<Element | null> {
  const cib = await query(source);
  if (cib === null || validateCib(cib) !== null) return null;
  const tried = applyCibRequest(cib, request, { upgrade: upgradeCib });
  return tried.ok && validateCib(tried.value.cib) !== null ? tried.value.cib.clone() : null;
}

async function query(
  source: CibSource,
  part: Pick<CibRequest, "scope"> = {},
): Promise<Element | null> {
  const answer = await source.request({ operation: "query", ...part });
  return answer.ok ? answer.value.output : null;
}
