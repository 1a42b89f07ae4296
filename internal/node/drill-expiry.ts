import { DRILL_CONSTRAINT, drillExpiryMs } from "../cib/mod.ts";
import { Element } from "../xml/mod.ts";
import type { Parts } from "./parts.ts";

const CHECK_MS = 2_000;

/** After a change of the configuration: every member watches a drill's constraint, since any may become DC. */
export function watchDrill({ cib, effects }: Parts): void {
  if (drillExpiryMs(cib) !== null) effects.setTimer("node:drill", CHECK_MS);
}

/** The DC deletes the constraint of a drill that was killed, or whose node was lost. */
export function deleteExpiredDrill(parts: Parts): void {
  const { changes, cib, effects, leadership, membership, nowMs } = parts;
  const hasExpired = (drillExpiryMs(cib) ?? Infinity) <= nowMs;
  if (hasExpired && leadership.isDc && membership.quorum?.quorate === true) {
    effects.log("notice", `Deleting constraint ${DRILL_CONSTRAINT}: its drill no longer runs`);
    const input = new Element("rsc_location", { id: DRILL_CONSTRAINT });
    changes.own("client", [{ operation: "delete", scope: "constraints", input }], null, null);
  }
  watchDrill(parts);
}
