import { execStatusText, exitText, Ocf } from "../../../foundations/base/mod.ts";
import { OnFail } from "../model/constants.ts";
import type { FailedOperation, ScoreReason } from "../model/reason.ts";
import type { Resource } from "../model/resource.ts";
import type { HistoryOp } from "./history-op.ts";

/** How the execution of an operation ended. */
export const Status = {
  pending: -1,
  done: 0,
  cancelled: 1,
  timeout: 2,
  notSupported: 3,
  error: 4,
  errorHard: 5,
  errorFatal: 6,
  notInstalled: 7,
  notConnected: 8,
  invalid: 9,
  noFenceDevice: 10,
  noSecrets: 11,
} as const;

/**
 * Whether a probe, by the result that history has of it, could not tell because the software is
 * absent: as good as "not running".
 */
export function isMaskedProbe(resource: Resource, rc: number, status: number): boolean {
  const absent =
    rc === Ocf.notInstalled || rc === Ocf.invalidParam || status === Status.notInstalled;
  return absent && resource.bundle() === null;
}

const WORDS = Object.fromEntries(Object.entries(OnFail).map(([word, n]) => [n, word]));

export function banForFailure(op: HistoryOp, onFail: OnFail): ScoreReason {
  return { kind: "failed-operation", failed: inWords(op), onFail: WORDS[onFail] ?? "" };
}

/** A ban that comes from the result, whatever on-fail says. */
export function banForResult(op: HistoryOp, everywhere: boolean): ScoreReason {
  return { kind: "final-failure", failed: inWords(op), everywhere };
}

export function banForMaskedProbe(op: HistoryOp): ScoreReason {
  const { cls, provider, type } = op.resource;
  return {
    kind: "masked-probe",
    failed: inWords(op),
    agent: [cls, provider, type].filter(Boolean).join(":"),
    agentMissing: op.xml.get("op-status") === String(Status.notInstalled),
  };
}

/** The result as it was recorded, before any remapping. */
export function inWords(op: HistoryOp): FailedOperation {
  const status = Number(op.xml.get("op-status"));
  const byAgent = status === Status.done || status === Status.error;
  const outcome = byAgent ? exitText(Number(op.xml.get("rc-code"))) : execStatusText(status);
  const result = [outcome, op.xml.get("exit-reason")].filter(Boolean).join(": ");
  const task = op.probe ? "probe" : op.task;
  return { resource: op.resource.xml.id, node: op.node.name, task, result };
}
