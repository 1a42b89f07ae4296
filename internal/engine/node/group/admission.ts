import {
  applyCibRequest,
  type CibFailure,
  mayHoldTooLong,
  refuseLongParameters,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { cibRules } from "./cib-rules.ts";
import { fromWire, type WireRequest } from "./messages.ts";

/**
 * Why a tool's request is not even sent to the members; null when it is. Their own rules cannot say
 * this: members of an older version would apply what the others refuse.
 */
export function refusalBeforeSending(cib: Element, wire: WireRequest): CibFailure | null {
  if (!mayHoldTooLong(wire.input ?? "")) return null;
  const request = fromWire(wire);
  if (request === null) return null;
  let refusal: CibFailure | null = null;
  const validate = (after: Element) => (refusal = refuseLongParameters(after, cib));
  try {
    applyCibRequest(cib, request, { ...cibRules, validate, dryRun: true });
  } catch {
    // The members trip over it alike, and say so.
  }
  return refusal;
}
