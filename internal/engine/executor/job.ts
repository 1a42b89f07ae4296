import type { Instant } from "../../foundations/base/mod.ts";
import { EarlyRuns } from "./early-runs.ts";
import { agentEnvironment, nativeAction } from "./environment.ts";
import { declaredAction } from "./metadata.ts";
import type { Verdict } from "./outcome.ts";
import type {
  AgentId,
  AgentMetadata,
  ExecutorEffect,
  ExecutorOptions,
  OperationRequest,
  ServiceStep,
} from "./types.ts";

/** One operation on its way. */
export interface Job {
  /** Of this executor; part of its timers' names. */
  serial: number;
  request: OperationRequest;
  /** delayed: before the first run. idle: recurring, between two runs. */
  state: "delayed" | "queued" | "running" | "idle";
  /** When its delay or its interval ends, on the monotonic clock. */
  dueMs: number;
  /** When it was queued, and when the current or last run began. */
  queued: Instant;
  started: Instant;
  /** Id of the current run; empty when there is none. */
  run: string;
  /** told: a result CANCELLED is due when the run ends. silent: nobody wants to know. */
  cancelled: "no" | "told" | "silent";
  /** A newer request for the same recurring operation came while it ran: run again at once. */
  again: boolean;
  early: EarlyRuns;
  /** `service:NAME` turned out to be a systemd unit. */
  asUnit: boolean;
  /** What was last reported, so that a recurring operation speaks only of changes. */
  last: Verdict | null;
  lastRcChangeMs: number;
}

/** A resource's operations: one runs at a time, the others wait their turn. */
export interface ResourceQueue {
  waiting: Job[];
  /** Running, or chosen to run as soon as the node's limit allows. */
  running: Job | null;
  /** By {@link jobKey}: recurring operations in any state. */
  recurring: Map<string, Job>;
  /** Operations in their start delay. */
  delayed: Set<Job>;
}

export type Pool = "once" | "recurring" | "connection";

export function newJob(serial: number, request: OperationRequest, now: Instant): Job {
  return {
    serial,
    request,
    state: "queued",
    dueMs: now.monotonicMs,
    queued: now,
    started: now,
    run: "",
    cancelled: "no",
    again: false,
    early: new EarlyRuns(),
    asUnit: false,
    last: null,
    lastRcChangeMs: now.wallMs,
  };
}

export function newQueue(): ResourceQueue {
  return { waiting: [], running: null, recurring: new Map(), delayed: new Set() };
}

export function isEmpty(queue: ResourceQueue): boolean {
  const { waiting, running, recurring, delayed } = queue;
  return waiting.length === 0 && running === null && recurring.size === 0 && delayed.size === 0;
}

export function jobKey(request: Pick<OperationRequest, "action" | "intervalMs">): string {
  return `${request.action}_${request.intervalMs}`;
}

/** Recurring operations are bounded apart from what the cluster waits for. Connections only wait. */
export function poolOf(job: Job): Pool {
  if (isConnection(job.request.agent)) return "connection";
  return job.request.intervalMs > 0 || job.request.inBackground ? "recurring" : "once";
}

/** Actions that change what a resource is doing: its monitors end before them. */
export function changesState(request: Pick<OperationRequest, "action" | "intervalMs">): boolean {
  return request.intervalMs === 0 && !["monitor", "notify", "meta-data"].includes(request.action);
}

/** The effect that does a job's work; null for a fence device's probe, which needs no work. */
export function effectOf(
  job: Job,
  options: ExecutorOptions,
  metadata: AgentMetadata | null,
): ExecutorEffect | null {
  const { request, run } = job;
  const { agent, timeoutMs } = request;
  const unit = unitOf(job);
  if (unit !== null) {
    return { type: "unit", run, unit, operation: unitOperation(request), timeoutMs };
  }
  if (agent.class === "stonith") {
    const operation = deviceOperation(request);
    if (operation === null) return null;
    const device = request.resource;
    const parameters = deviceParameters(request.parameters);
    return { type: "device", run, device, agent: agent.type, operation, parameters, timeoutMs };
  }
  if (isConnection(agent)) {
    const { parameters, resource } = request;
    const operation = connectionOperation(request);
    return { type: "remote", run, resource, operation, parameters, timeoutMs };
  }
  const action = nativeAction(agent, declaredAction(request.action, metadata));
  const env = agentEnvironment(request, options);
  if (request.seeksLeftovers) env["MUSTER_SEEK_LEFTOVERS"] = "1";
  const effect = {
    type: "run",
    run,
    agent,
    action,
    env,
    timeoutMs,
    ...serviceStep(request),
  } as const;
  // The administrator wants to find the service as it is, not killed in the middle of its work.
  return onFailOf(request) === "block" ? { ...effect, sparesChildren: true } : effect;
}

function serviceStep(request: OperationRequest): { service?: ServiceStep } {
  const { resource, action, intervalMs } = request;
  if (intervalMs > 0) return { service: { resource, kind: "monitors" } };
  if (!changesState(request)) return {};
  const ends = action === "stop" || action === "migrate_to";
  return { service: { resource, kind: ends ? "ends" : "changes" } };
}

/** The most frequent monitor that may run early. */
export function mainMonitor({ recurring }: ResourceQueue): Job | undefined {
  return [...recurring.values()]
    .filter(mayRunEarly)
    .sort((a, b) => a.request.intervalMs - b.request.intervalMs)[0];
}

/**
 * A monitor with `interval-origin` runs at fixed times of day, which an early run would shift. One
 * whose failure costs the whole node runs early only for a unit, because only systemd knows for
 * certain that the service has crashed and is not being restarted.
 */
function mayRunEarly(job: Job): boolean {
  const { request } = job;
  if (request.action !== "monitor" || INTERVAL_ORIGIN in request.parameters) return false;
  return unitOf(job) !== null || !["fence", "standby"].includes(onFailOf(request));
}

/** The systemd unit that a job works on, if any. */
export function unitOf({ request: { agent }, asUnit }: Job): string | null {
  return agent.class === "systemd" || asUnit ? unitName(agent.type) : null;
}

export function onFailOf({ parameters }: OperationRequest): string {
  return parameters["CRM_meta_on_fail"]?.toLowerCase() ?? "";
}

/** A name without one of systemd's suffixes means a service; a template with one, our instance of it. */
export function unitName(type: string): string {
  const known = /\.(service|socket|device|mount|automount|swap|target|path|timer|snapshot|scope)$/;
  return known.test(type) ? type.replace(/@(?=\.[a-z]+$)/, "@pacemaker") : `${type}.service`;
}

/** Whether a unit only starts another one, its job, at certain times or events. */
export function isTrigger(unit: string): boolean {
  return /\.(timer|socket|path)$/.test(unit);
}

function unitOperation({
  action,
  seeksLeftovers,
}: OperationRequest): Extract<ExecutorEffect, { type: "unit" }>["operation"] {
  if (seeksLeftovers) return "inspect";
  if (action === "start" || action === "stop") return action;
  return action === "reload" || action === "reload-agent" ? "reload" : "status";
}

function deviceOperation(request: OperationRequest): "register" | "remove" | "monitor" | null {
  if (request.action === "start") return "register";
  if (request.action === "stop") return "remove";
  return request.intervalMs > 0 ? "monitor" : null;
}

/** The agent that stands for this cluster's connection to a remote node: no program does its work. */
export function isConnection(agent: AgentId): boolean {
  return agent.class === "ocf" && agent.provider === "pacemaker" && agent.type === "remote";
}

/** Fence devices and connections are no services, and end with their engine. */
export function isService(agent: AgentId): boolean {
  return agent.class !== "stonith" && !isConnection(agent);
}

function connectionOperation(
  request: OperationRequest,
): Extract<ExecutorEffect, { type: "remote" }>["operation"] {
  switch (request.action) {
    case "start":
    case "stop":
    case "migrate_to":
    case "migrate_from":
      return request.action;
    case "reload":
    case "reload-agent":
      return "reload";
    default:
      return request.intervalMs === 0 ? "probe" : "monitor";
  }
}

/** What the device is configured with, without what the cluster added. */
function deviceParameters(parameters: Record<string, string>): Record<string, string> {
  return Object.fromEntries(Object.entries(parameters).filter(([name]) => !isAddedByCluster(name)));
}

/** Whether a parameter of an operation comes from the cluster, and not from the resource's configuration. */
export function isAddedByCluster(name: string): boolean {
  return name.startsWith("CRM_meta_") || name === "crm_feature_set";
}

const INTERVAL_ORIGIN = "CRM_meta_interval_origin";

/** Its delay is to keep a recurring operation to a time of day. */
export function awaitsOrigin({ startDelayMs, parameters }: OperationRequest): boolean {
  return startDelayMs > 0 && INTERVAL_ORIGIN in parameters;
}

/**
 * Each transition asks again for a monitor that is in its delay. It keeps its time unless that was edited:
 * the DC waits no longer than the new delay.
 */
export function keepsItsTime(
  waiting: Pick<Job, "request" | "dueMs">,
  request: OperationRequest,
  nowMs: number,
): boolean {
  const origin = waiting.request.parameters[INTERVAL_ORIGIN];
  return (
    origin === request.parameters[INTERVAL_ORIGIN] && waiting.dueMs <= nowMs + request.startDelayMs
  );
}
