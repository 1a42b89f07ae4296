import type { RingOp, RingReply, RingRequest } from "../../host/clients/mod.ts";
import { askRing, type RingAnswer } from "../../host/clients/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";

/** One question to the ring of this node. */
export function ask<Op extends RingOp>(
  op: Op,
  parameters: RingRequest<Op>,
): Promise<RingAnswer<RingReply<Op>>> {
  return askRing(underRoot(Paths.ringSocket), op, parameters);
}

/** The error with which Corosync's libraries would fail to connect. */
export function connectError(answer: RingAnswer<unknown>): { name: string; number: string } {
  return !answer.ok && answer.message === "CS_ERR_ACCESS"
    ? { name: "CS_ERR_ACCESS", number: "11" }
    : { name: "CS_ERR_LIBRARY", number: "2" };
}
