/** The decisions of ocf:muster:postgresql. `cmd/postgresql` gathers their facts and carries them out. */
export { type Election, elect, recordOfPromotion, type Situation } from "./election.ts";
export { acknowledgers, mayNarrow, narrowed, type Standby, widened } from "./holders.ts";
export { beginOf, forkOf, lsnNumber, lsnText, recordEnd, segmentOf } from "./log.ts";
export { type Mark, markAtStart, mayResume, originOf } from "./origin.ts";
export { type Position, parsePosition, positionText, withoutData } from "./position.ts";
export { listOf, type Promotion, parsePromotion, promotionText } from "./record.ts";
export { type Return, stepOfReturn } from "./return.ts";
export {
  awaitedSlots,
  followingSlots,
  isOurs,
  missingSlots,
  type Slot,
  slotName,
  stayingSlots,
  surplusOnStandby,
  unusedSlots,
} from "./slots.ts";
