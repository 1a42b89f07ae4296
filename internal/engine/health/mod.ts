/**
 * Health checks and the networks of addresses: what a node reports, and what it does about a
 * failure.
 */
export { AddressQuestions, QUESTION_MS, SILENCE_MS } from "./address-questions.ts";
export { type Circumstances, NetworkJudge, ServiceJudge } from "./judges.ts";
export { Neighbours } from "./neighbours.ts";
export {
  type Answer,
  answerOf,
  bestOf,
  isUnreached,
  parseNote,
  printNote,
  REACH_STATES,
  REACH_TIMEOUT_MS,
  type Reach,
  type ReachNote,
  reachOf,
} from "./reach.ts";
export { parseReport, printReport, type Report, SPARED, STATES } from "./report.ts";
export {
  type Attempt,
  longestWaitMs,
  missedForMs,
  NETWORK_NOTICE_MS,
  type Sample,
  Sampler,
  TICK_MS,
  type Vacancy,
  type Watch,
} from "./sampler.ts";
