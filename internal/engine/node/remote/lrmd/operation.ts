/** Operations and their results in Pacemaker's words. */
import { plainText } from "../../../../foundations/base/mod.ts";
import type { Element } from "../../../../foundations/xml/mod.ts";
import type {
  AgentId,
  OperationRequest,
  OperationResult,
  OpStatus,
} from "../../../executor/mod.ts";
import type { LrmdNews, OperationFields } from "./messages.ts";
import { type Attributes, attributesOf, tag } from "./xml.ts";

/** Enough for any agent's meta-data. */
const OUTPUT_CHARACTERS = 1024 * 1024;
const REASON_CHARACTERS = 256;

/** What the protocol leaves out of an operation. */
export type Origin = Pick<OperationRequest, "agent" | "callId">;
export type Recurring = Pick<OperationRequest, "resource" | "action" | "intervalMs">;

export function sameOperation(a: Recurring, b: Recurring): boolean {
  return a.resource === b.resource && a.action === b.action && a.intervalMs === b.intervalMs;
}

/** Of an operation for which no agent has run. */
export function unrunResult(
  request: OperationRequest,
  status: OpStatus,
  exitReason: string,
  nowMs: number,
): OperationResult {
  const times = { queueTimeMs: 0, execTimeMs: 0, lastRunMs: nowMs, lastRcChangeMs: nowMs };
  return { request, status, rc: 1, exitReason, output: "", metadata: null, ...times };
}

export function agentFields(resource: string, agent: AgentId): Attributes {
  return {
    lrmd_rsc_id: resource,
    lrmd_class: agent.class,
    lrmd_provider: agent.provider,
    lrmd_type: agent.type,
  };
}

export function recurringFields({ resource, action, intervalMs }: Recurring): Attributes {
  return { lrmd_rsc_id: resource, lrmd_rsc_action: action, lrmd_rsc_interval: whole(intervalMs) };
}

export function operationFields(request: OperationRequest): Attributes {
  return {
    ...recurringFields(request),
    lrmd_timeout: whole(request.timeoutMs),
    lrmd_rsc_start_delay: whole(request.startDelayMs),
    lrmd_rsc_userdata_str: request.userData,
  };
}

/** A parameter whose name no attribute can have is an element. */
export function parametersXml({ parameters }: OperationRequest): string {
  const { plain = [], odd = [] } = Object.groupBy(Object.entries(parameters), ([name]) =>
    /^[A-Za-z_][\w.-]*$/.test(name) ? "plain" : "odd",
  );
  const elements = odd.map(([name, value]) => tag("param", { name, value }));
  return tag("attributes", Object.fromEntries(plain), elements.join(""));
}

export function readOperation(
  fields: OperationFields,
  holder: Element | null,
  { agent, callId }: Origin,
): OperationRequest {
  const list = holder?.first("attributes");
  const parameters = attributesOf(list);
  for (const odd of list?.elements("param") ?? [])
    parameters[odd.get("name") ?? ""] = odd.get("value") ?? "";
  return {
    callId,
    resource: fields.lrmd_rsc_id,
    agent,
    action: fields.lrmd_rsc_action,
    intervalMs: fields.lrmd_rsc_interval,
    timeoutMs: fields.lrmd_timeout,
    startDelayMs: fields.lrmd_rsc_start_delay,
    parameters,
    userData: fields.lrmd_rsc_userdata_str,
  };
}

export function resultFields(result: OperationResult): Attributes {
  return {
    lrmd_op: "lrmd_rsc_exec",
    ...operationFields(result.request),
    lrmd_callid: result.request.callId,
    lrmd_exec_rc: result.rc,
    lrmd_exec_op_status: result.status,
    lrmd_rsc_exit_reason: result.exitReason || null,
    lrmd_rsc_output: result.output.slice(0, OUTPUT_CHARACTERS) || null,
    lrmd_run_time: whole(result.lastRunMs / 1000),
    lrmd_rcchange_time: whole(result.lastRcChangeMs / 1000),
    lrmd_exec_time: whole(result.execTimeMs),
    lrmd_queue_time: whole(result.queueTimeMs),
  };
}

/** Pacemaker's daemon leaves out one date or both. */
export function readResult(
  news: LrmdNews<"lrmd_rsc_exec">,
  request: OperationRequest,
  nowMs: number,
): OperationResult {
  const lastRunMs = (news.lrmd_run_time || news.lrmd_rcchange_time) * 1000 || nowMs;
  return {
    request,
    status: news.lrmd_exec_op_status,
    rc: news.lrmd_exec_rc,
    exitReason: plainText(news.lrmd_rsc_exit_reason.slice(0, REASON_CHARACTERS)),
    output: news.lrmd_rsc_output,
    queueTimeMs: news.lrmd_queue_time,
    execTimeMs: news.lrmd_exec_time,
    lastRunMs,
    lastRcChangeMs: news.lrmd_rcchange_time * 1000 || lastRunMs,
    metadata: null,
  };
}

function whole(number: number): number {
  return Math.floor(number) || 0;
}
