/** Operations as the history tells of them. */

import { Ocf } from "../../../foundations/base/mod.ts";
import { type OperationRecord, parseTransitionKey } from "../../controller/mod.ts";
import { type OperationRequest, type OperationResult, OpStatus } from "../../executor/mod.ts";
import type { LocalOrder } from "../group/messages.ts";

export const ORIGIN = "controld_update_resource_history";
/** The transition key of what no DC asked for. */
export const UNASKED = "0:0:0:00000000-0000-0000-0000-000000000000";
/** No exit code yet. */
const NO_RC = 193;

/** The entry that says an operation is under way; its call id is not known yet. */
export function pendingRecord(request: OperationRequest, nowMs: number): OperationRecord {
  const seconds = Math.floor(nowMs / 1000);
  return {
    resource: request.resource,
    agent: request.agent,
    task: request.action,
    intervalMs: request.intervalMs,
    callId: -1,
    status: OpStatus.PENDING,
    rc: NO_RC,
    targetRc: parseTransitionKey(request.userData)?.targetRc ?? 0,
    exitReason: "",
    transitionKey: request.userData,
    parameters: request.parameters,
    lastRun: seconds,
    lastRcChange: seconds,
    execTimeMs: 0,
    queueTimeMs: 0,
    metadata: null,
    origin: ORIGIN,
  };
}

export function resultRecord(result: OperationResult): OperationRecord {
  const { request } = result;
  return {
    resource: request.resource,
    agent: request.agent,
    task: request.action,
    intervalMs: request.intervalMs,
    callId: request.callId,
    status: result.status,
    rc: result.rc,
    targetRc: parseTransitionKey(request.userData)?.targetRc ?? 0,
    exitReason: result.exitReason,
    onFail: result.onFail,
    transitionKey: request.userData,
    parameters: request.parameters,
    lastRun: Math.floor(result.lastRunMs / 1000),
    lastRcChange: Math.floor(result.lastRcChangeMs / 1000),
    execTimeMs: result.execTimeMs,
    queueTimeMs: result.queueTimeMs,
    metadata: result.metadata,
    origin: ORIGIN,
  };
}

/** What `crm_resource --fail` makes up. */
export function simulatedFailure(
  order: Extract<LocalOrder, { order: "fail" }>,
  callId: number,
  nowMs: number,
): OperationRecord {
  const seconds = Math.floor(nowMs / 1000);
  return {
    resource: order.resource,
    agent: order,
    task: "asyncmon",
    intervalMs: 0,
    callId,
    status: OpStatus.DONE,
    rc: 1,
    targetRc: 0,
    exitReason: order.reason ?? "Simulated failure",
    transitionKey: UNASKED,
    parameters: {},
    lastRun: seconds,
    lastRcChange: seconds,
    execTimeMs: 0,
    queueTimeMs: 0,
    metadata: null,
    origin: ORIGIN,
  };
}

export function wentAsHoped({ request, status, rc }: OperationResult): boolean {
  return status === OpStatus.DONE && rc === (parseTransitionKey(request.userData)?.targetRc ?? 0);
}

/** A probe that was not made, since this node knows that the resource runs. */
export function foundRecord(probe: OperationRequest, nowMs: number): OperationRecord {
  return {
    ...pendingRecord(probe, nowMs),
    callId: probe.callId,
    status: OpStatus.DONE,
    rc: Ocf.ok,
  };
}
