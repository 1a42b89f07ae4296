import type { QuorumStatus } from "../../ring/quorum/mod.ts";
import { FrameKind, jsonFrame } from "../clients/mod.ts";

/** The part of the status that group members hear of, as JSON. */
function toWireQuorum(status: QuorumStatus) {
  return {
    quorate: status.quorate,
    members: status.members,
    ringId: status.ring,
    expectedVotes: status.expectedVotes,
    totalVotes: status.totalVotes,
    neededVotes: status.neededVotes,
    isAlone: status.isAlone,
  };
}

export function quorumFrame(status: QuorumStatus): Uint8Array {
  return jsonFrame(FrameKind.quorum, toWireQuorum(status));
}
