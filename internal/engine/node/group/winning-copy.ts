import { compareVersions } from "../../../foundations/cib/mod.ts";
import { type Baseline, compareBaselines, epochsOf, offeredVersion } from "./baseline.ts";
import { losesChanges, wasChangedWithQuorum } from "./discarded.ts";
import type { Offer } from "./messages.ts";
import type { MemberKey } from "./replica.ts";

/** The member whose copy of the CIB all take. Every member comes to the same end from the same offers. */
export function winningCopy(offers: ReadonlyMap<MemberKey, Offer>): MemberKey {
  return newest(withoutOutdated(withoutFenced(withoutBlank(offers))));
}

/**
 * The copy of a fenced node loses against that of the side which fenced it (see lineage.ts), unless
 * its admin_epoch is higher. Between sides that have fenced each other, the other rules decide.
 */
function withoutFenced(offers: ReadonlyMap<MemberKey, Offer>): ReadonlyMap<MemberKey, Offer> {
  const all = [...offers.values()];
  // Members of an older version would come to another end.
  if (all.some(({ lineage }) => lineage === undefined)) return offers;
  // The record of a declaration is stored, so the node may have got those changes from a third one since.
  const isSpent = (fencer: Offer, offer: Offer): boolean =>
    all.every(({ wallMs }) => wallMs !== undefined) && !losesChanges(fencer, offer);
  const beats = (fencer: Offer, offer: Offer): boolean =>
    fencer.version[0] >= offer.version[0] &&
    fencer.lineage!.fenced.some(({ name, run, isDeclared }) =>
      run === null
        ? name === offer.name && !(isDeclared && isSpent(fencer, offer))
        : run === offer.lineage!.writer,
    );
  const left = [...offers].filter(
    ([, offer]) => !all.some((other) => beats(other, offer) && !beats(offer, other)),
  );
  return left.length === 0 ? offers : new Map(left);
}

/**
 * A version also counts what jobs and the cluster have written for a moment. So a copy loses against one that has all of its
 * administrators' changes and further ones, whatever their versions are.
 */
function withoutOutdated(offers: ReadonlyMap<MemberKey, Offer>): ReadonlyMap<MemberKey, Offer> {
  const all = [...offers.values()];
  // Members of an older version would come to another end.
  if (all.some(({ wallMs }) => wallMs === undefined)) return offers;
  const beats = (one: Offer, other: Offer): boolean =>
    one.version[0] >= other.version[0] &&
    wasChangedWithQuorum(one) &&
    losesChanges(one, other) &&
    !losesChanges(other, one);
  const left = [...offers].filter(([, offer]) => !all.some((other) => beats(other, offer)));
  return left.length === 0 ? offers : new Map(left);
}

/** A side without resources has acted on nothing: its quorum does not count against a higher version. */
function withoutBlank(offers: ReadonlyMap<MemberKey, Offer>): ReadonlyMap<MemberKey, Offer> {
  const all = [...offers.values()];
  // Members of an older version would come to another end.
  if (all.some(({ blank }) => blank === undefined)) return offers;
  const hasBetterPeer = (offer: Offer): boolean =>
    all.some((other) => !other.blank && compareBaselines(epochsOf(other), epochsOf(offer)) > 0);
  return new Map([...offers].filter(([, offer]) => !(offer.blank && hasBetterPeer(offer))));
}

/**
 * What members changed without quorum while others ran with it counts for nothing: the others' changes
 * were acknowledged for good. Else a raised admin_epoch wins, then the newest baseline, then the newest
 * version; among equals one that was running, then the lowest key.
 */
function newest(offers: ReadonlyMap<MemberKey, Offer>): MemberKey {
  const all = [...offers.values()];
  const quorate = all.some((offer) => offer.live && offer.quorate);
  // All members must come to the same end, those of an older version too, which know no baselines.
  const baselines = all.every((offer) => offer.ground !== undefined);
  let best: [MemberKey, Offer] | null = null;
  for (const entry of offers) {
    const [, offer] = entry;
    if (quorate && !offer.quorate && !isAhead(offer, all)) continue;
    if (best === null || newer(entry, best, baselines)) best = entry;
  }
  return best![0];
}

/**
 * A member without quorum holds more that was changed with quorum than the side that has it now. Rings
 * vote, not copies: that side may be made of new or reinstalled nodes, or of those whose engines were off.
 */
function isAhead(offer: Offer, all: Offer[]): boolean {
  const { asStored, ground: baseline } = offer;
  if (baseline === undefined) return false;
  // Members of an older version would come to another end.
  if (all.some((other) => other.asStored === undefined)) return false;
  const beats = (held: Baseline): boolean => {
    const order = compareBaselines(baseline, held);
    return (
      order > 0 || (order === 0 && asStored === true && compareBaselines(epochsOf(offer), held) > 0)
    );
  };
  return all.filter((other) => other.quorate).every((other) => beats(epochsOf(other)));
}

function newer(
  [keyA, a]: [MemberKey, Offer],
  [keyB, b]: [MemberKey, Offer],
  baselines: boolean,
): boolean {
  const [versionA, versionB] = [offeredVersion(a), offeredVersion(b)];
  const order =
    (baselines && versionA.adminEpoch === versionB.adminEpoch
      ? compareBaselines(a.ground!, b.ground!)
      : 0) || compareVersions(versionA, versionB);
  if (order !== 0) return order > 0;
  if (a.live !== b.live) return a.live;
  return keyA < keyB;
}
