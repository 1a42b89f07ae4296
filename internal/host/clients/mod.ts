/** How commands talk to the engine and the ring on this machine. */

export { askDcTime, dcNowMs, noteDcTime } from "./dc-time.ts";
export { callEngine, shutOut, watchEngine } from "./local-client.ts";
export type {
  CmapEntry,
  LinkStatus,
  MapName,
  QuorumAnswer,
  RingOp,
  RingReply,
  RingRequest,
  StatusAnswer,
} from "./ring-calls.ts";
export { askRing, type RingAnswer, watchQuorum } from "./ring-control.ts";
export {
  FRAME_HEADER,
  FRAME_MAX,
  FrameKind,
  FrameReader,
  frameHeader,
  jsonBody,
  jsonFrame,
} from "./ring-frames.ts";
