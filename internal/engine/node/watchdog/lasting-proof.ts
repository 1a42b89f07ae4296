/**
 * A watchdog that is worse than its timeout says must stay known while its node is away, so the
 * configuration records it.
 */

import type { Element } from "../../../foundations/xml/mod.ts";
import { PROOF_ATTRIBUTE, proofIn, type WatchdogProof } from "../../sbd/mod.ts";
import type { Parts } from "../parts.ts";
import { lastingChange, lastingValue } from "./lasting-attribute.ts";

/** A device that takes more than so many timeouts needs a second period. */
const SLOW = 1.5;

export function lastingProof(cib: Element, nodeId: number): WatchdogProof | null {
  return proofIn(lastingValue(cib, nodeId, PROOF_ATTRIBUTE));
}

/**
 * Records a watchdog that is slow or has failed its test. A good proof needs no record, because the
 * wait for an unproven watchdog covers it.
 */
export function recordLastingProof({ changes, cib, names, options }: Parts): void {
  const { nodeId, watchdog, watchdogProof: proof = null } = options;
  const isBad = proof === "failed" || Number(proof) > SLOW * (watchdog?.timeoutMs ?? Infinity);
  if (lastingProof(cib, nodeId) === (isBad ? proof : null)) return;
  const change = lastingChange(cib, names.byId(nodeId), PROOF_ATTRIBUTE, isBad ? `${proof}` : null);
  changes.own("client", [change], null, null);
}
