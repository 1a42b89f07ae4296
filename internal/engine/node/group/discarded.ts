/** Whether a copy of the CIB that loses has changes which the winner lacks. */
import { type Baseline, compareBaselines, epochsOf } from "./baseline.ts";
import type { Period } from "./lineage.ts";
import type { Offer } from "./messages.ts";

/** What `pcs config checkpoint` calls the discarded copy. */
export function discardedCheckpoint(offer: Offer): string {
  return `discarded-${epochsOf(offer).join(".")}`;
}

/** Changes that the cluster made itself do not count: it makes them again. */
export function losesChanges(offer: Offer, winner: Offer): boolean {
  if (offer.digest === winner.digest) return false;
  const periods = offer.lineage?.periods ?? [];
  const last = periods.findLastIndex(({ members }) => members.length > 0);
  const end = endOf(offer, last);
  if (compareBaselines(end, epochsOf(winner)) > 0) return last >= 0 || offer.blank !== true;
  const period = periods[last];
  if (period === undefined) return false;
  const theirs = winner.lineage?.periods ?? [];
  if (partsWithin(offer, last, winner)) return true;
  // The winner's records do not reach back so far. Only changes without quorum can be missing there.
  if (theirs[0] === undefined || compareBaselines(period.from, theirs[0].from) < 0)
    return compareBaselines(end, offer.ground ?? end) > 0;
  const shared = theirs.findIndex((other) => isSame(other, period));
  return shared < 0 || compareBaselines(end, endOf(winner, shared)) > 0;
}

/** The other copy's records begin in the midst of this period, so that copy was restored from a backup of that time. */
function partsWithin(offer: Offer, index: number, other: Offer): boolean {
  const [period, first] = [offer.lineage?.periods[index], other.lineage?.periods[0]];
  if (period === undefined || first === undefined) return false;
  const isLater = (a: Baseline, b: Baseline): boolean => compareBaselines(a, b) > 0;
  return isLater(first.from, period.from) && isLater(endOf(offer, index), first.from);
}

/** Whether all of its administrators' changes were made with quorum. */
export function wasChangedWithQuorum(offer: Offer): boolean {
  const last = offer.lineage?.periods.findLastIndex(({ members }) => members.length > 0) ?? -1;
  return offer.ground !== undefined && compareBaselines(endOf(offer, last), offer.ground) <= 0;
}

/** The last epoch that both copies have had, as far as their records reach back. */
export function commonEpoch(offer: Offer, other: Offer): number {
  const [own, theirs] = [offer.lineage?.periods ?? [], other.lineage?.periods ?? []];
  const at = own.findLastIndex((period) => theirs.some((each) => isSame(each, period)));
  if (at < 0 && own.some((_, index) => partsWithin(offer, index, other))) return theirs[0]!.from[1];
  const shared = at < 0 ? -1 : theirs.findIndex((each) => isSame(each, own[at]!));
  return Math.min(endOf(offer, at)[1], endOf(other, shared)[1]);
}

/** The version after the last change of a period; for -1, the version before all periods. */
function endOf(offer: Offer, index: number): Baseline {
  return offer.lineage?.periods[index + 1]?.from ?? epochsOf(offer);
}

function isSame(a: Period, b: Period): boolean {
  return compareBaselines(a.from, b.from) === 0 && a.members.join() === b.members.join();
}
