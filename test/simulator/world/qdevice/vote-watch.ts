import type { SimulatedCluster } from "../cluster.ts";
import type { QuorumDevices } from "./devices.ts";

/** A ring that resumes handles its overdue timers within this. */
const OVERLAP_MS = 1;
/** The longest wait for a ring's vote, a reconnection and slow heuristics. */
const DECISION_MS = 45_000;
/** How long a vote outlasts the last answer of the arbitrator. */
const LEASE_MS = 11_200;

/** With a quorum device: never both sides of a split, and never neither where one could live. */
export class VoteWatch {
  readonly #cluster: SimulatedCluster;
  readonly #devices: QuorumDevices;
  readonly #fail: (text: string) => void;
  #bothSinceMs = Infinity;
  #neitherSinceMs = Infinity;

  constructor(cluster: SimulatedCluster, devices: QuorumDevices, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#devices = devices;
    this.#fail = fail;
  }

  /** To be called after every event. */
  check(): void {
    const { ring, machines, queue } = this.#cluster;
    const running = machines.filter(({ nodeId }) => ring.reaches(nodeId, nodeId));
    const views = running.map(({ nodeId }) => ring.view(nodeId)).filter(({ quorate }) => quorate);
    const both = views.filter(({ members }) => members === 1).length > 1;
    const couldLive = running.some(({ nodeId }) => this.#devices.reaches(nodeId));
    const neither = views.length === 0 && couldLive && !ring.rough;
    this.#bothSinceMs = both ? Math.min(this.#bothSinceMs, queue.nowMs) : Infinity;
    this.#neitherSinceMs = neither ? Math.min(this.#neitherSinceMs, queue.nowMs) : Infinity;
    if (queue.nowMs - this.#bothSinceMs > OVERLAP_MS) {
      this.#bothSinceMs = Infinity;
      const isCutOff = running.some(({ nodeId }) => !this.#devices.reaches(nodeId));
      const limit =
        "L95, the arbitrator restarted while its vote was out of reach: both sides have quorum";
      // The last node's quorum is not the arbitrator's gift, until it has met the other. A second copy still fails.
      if (this.#cluster.hasGoneAlone) this.#cluster.excuseGrave("L140", "both sides have quorum");
      else if (!isCutOff || queue.nowMs - this.#devices.forgotMs > LEASE_MS)
        this.#fail("both sides have quorum");
      else if (!this.#cluster.knownLimits.includes(limit)) this.#cluster.knownLimits.push(limit);
    }
    if (queue.nowMs - Math.max(this.#neitherSinceMs, this.#devices.changedMs) > DECISION_MS) {
      this.#neitherSinceMs = Infinity;
      this.#fail("no side has quorum, although one reaches the arbitrator");
    }
  }
}
