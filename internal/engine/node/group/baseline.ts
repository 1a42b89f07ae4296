import { type CibVersion, cibVersion } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { Offer } from "./messages.ts";

/**
 * The baseline of a copy of the CIB is `[admin_epoch, epoch]` of the newest configuration with quorum that it
 * follows from. Messages and the file `cib.grounds` call it `ground`. A copy that was changed with quorum only is its own baseline; one that was changed
 * without quorum keeps, however long that goes on, the one it had when quorum was lost.
 *
 * Why the version is not enough: it counts changes, and two sides that changed apart may count to any
 * number. Those with quorum follow from each other (any two majorities share a node), those without do
 * not. So the copy with the newest baseline has every change that was acknowledged with quorum, and
 * one with an older baseline lacks some. The original knows versions only, and loses such changes when a
 * node that was fenced boots alone, is changed, and then meets the others after all lost power.
 *
 * Why have-quorum is not enough: whoever starts one node of a stopped cluster, changes the
 * configuration there without quorum and then starts the rest wants to see his change, as with
 * the original. With equal baselines nothing was missed, and the version decides. And whoever raises
 * admin_epoch says that this copy is to win whatever the others have, which it does.
 */
export type Baseline = readonly [adminEpoch: number, epoch: number];

export function ownBaseline(cib: Element): Baseline {
  const { adminEpoch, epoch } = cibVersion(cib);
  return [adminEpoch, epoch];
}

export function compareBaselines(a: Baseline, b: Baseline): number {
  return a[0] - b[0] || a[1] - b[1];
}

export function offeredVersion({ version: [adminEpoch, epoch, numUpdates] }: Offer): CibVersion {
  return { adminEpoch, epoch, numUpdates };
}

export function epochsOf({ version }: Offer): Baseline {
  return [version[0], version[1]];
}
